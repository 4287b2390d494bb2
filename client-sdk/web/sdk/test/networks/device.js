// A person's program on the built SDK, with its default timeouts. tests/stages/networks runs it, and names its steps as arguments.
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { argv, env, exit, stdin, stdout } from "node:process";

const { CustodianClient, CustodianSet } = await import(`${env.SDK}/dist/entries/custody.js`);
const { VaultClient, VaultPlace } = await import(`${env.SDK}/dist/entries/vault.js`);

const say = (line) => stdout.write(`${line}\n`);
const json = async (file) => JSON.parse(await readFile(file, "utf8"));
const token = async (server) => (await readFile(`tokens/${server}.jwt`, "utf8")).trim();
const custodians = new CustodianClient(CustodianSet.parse(await json("custodians.json")), { token, fetch: send });
const open = async (root) => VaultClient.open(await readFile(root), { vault: VaultPlace.parse(await json("vault.json")), token });

async function ask(question) {
  say(question);
  return String((await once(stdin, "data"))[0]).trim();
}

// A recovery begins with another Describe. So a test can hold the first Evaluate, and break the network exactly there.
let holding;
async function send(address, request) {
  if (env.HOLDS && address.endsWith("/Evaluate")) {
    await (holding ??= ask("evaluate?"));
  }
  return globalThis.fetch(address, request);
}

const steps = {
  enrol: async () => custodians.enroll(await readFile("key"), env.SECRET),
  attempts: async () => say(`attempts left: ${(await custodians.describe()).attemptsLeft}`),
  async recover() {
    const session = await custodians.prepareRecovery();
    const result = await session.recover(await ask("secret?"), { progress: ({ isResend }) => isResend && say("asking again") });
    await writeFile("recovered", result.privateKey);
    await result.settlement;
  },
  store: async () => (await open("key")).put(await readFile("file"), { name: "file" }),
  async fetch() {
    const vault = await open("recovered");
    await writeFile("fetched", (await vault.get(vault.list()[0].id)).data.stream());
  },
  async fill() {
    const vault = await open("key");
    const left = Array.from({ length: 1200 }, (_, at) => ({ data: `text ${at}`, card: { name: `item-${at}` } }));
    while (left.length > 0) {
      left.splice(0, (await vault.putBatch(left)).length);
    }
    say(`${vault.list().length} items`);
  },
  async replaceKeys() {
    const vault = await open("key");
    await ask("replace?");
    await vault.replaceKeys();
  },
};

for (const step of argv.slice(2)) {
  await steps[step]();
}
exit(0);
