/** The last step of deploy/demo.sh: runs the servers that the script has set up, until a signal comes. */
import { renameSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { readJsonFile } from "./site/files.js";
import { type Addresses, Trial } from "./trial.js";

const text = { type: "string", default: "" } as const;
const { values } = parseArgs({
  options: {
    folder: text,
    app: text,
    sources: text,
    node: text,
    vault: text,
    bank: text,
    port: text,
    origin: text,
    "shortest-wait": text,
    "merge-mails": text,
    settings: text,
    "ready-file": text,
  },
});

function adviceForDeveloper({ developer }: Addresses): string {
  if (!developer) {
    return "";
  }
  const files = Object.entries(developer).map(([name, content]) => `  ${name}\n${JSON.stringify(content)}\n\n`);
  return `Your own app at ${values.origin} may sign in, and call the custodians and the vault. Give it these files:\n\n${files.join("")}`;
}

function announce(addresses: Addresses): void {
  const { app, bank, guide, inbox } = addresses;
  process.stdout.write(`
  The app:       ${app}
  A bank:        ${bank}
  What to try:   ${guide}
  The inbox:     ${inbox}

  1. Open the app, sign in with a trial account, let Acme Vault keep your key, and store any picture as your passport.
  2. Under "Protection", hand your key to the custodians, and add a passkey.
  3. Open an account at the bank. You answer from the app, with one consent.
  4. Stop two custodians on the page "What to try". Then get everything back in a private window.
  5. Give the app any email address, and type a wrong secret four times. The custodians' warnings arrive in the inbox.
  6. Under "Protection", make a recovery sheet with the shortest wait. Then use its code in a private window, without signing in.

${adviceForDeveloper(addresses)}Ctrl-C ends the demo, and deletes all that you stored.
`);
  const file = values["ready-file"];
  if (file) {
    writeFileSync(`${file}.new`, `${JSON.stringify(addresses)}\n`, { mode: 0o600 });
    renameSync(`${file}.new`, file);
  }
}

function complain(error: unknown): void {
  process.stderr.write(`demo: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}

// The listeners stay: Ctrl-C brings one signal from the terminal, and another from the script.
const signalled = new Promise<undefined>((resolve) => {
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.on(signal, () => resolve(undefined));
  }
  // Node would exit at once, for example on a closed output, and leave the servers running.
  process.on("uncaughtException", (error) => {
    complain(error);
    resolve(undefined);
  });
});

let trial: Trial | undefined;
try {
  const settings = values.settings ? readJsonFile(values.settings) : {};
  const times = { shortestWaitS: Number(values["shortest-wait"]), mergeS: Number(values["merge-mails"]) };
  trial = new Trial({ ...values, ...times, port: Number(values.port) || undefined, settings });
  const addresses = await Promise.race([trial.start(), signalled]);
  if (addresses) {
    announce(addresses);
    await signalled;
  }
} catch (error) {
  complain(error);
}
await trial?.stop();
process.exit();
