/** The SDK's stretching with Node's own Argon2id, against its WebAssembly in the same process. */
import { join } from "node:path";
import { test } from "vitest";
import { compare } from "../../../app/test/speed/rows.js";
import { ROOT } from "../harness/repository.js";
import { run } from "../harness/servers.js";

const PROGRAM = `
import { stretch } from "./stretching.js";
import { stretchInWebAssembly } from "./webassembly.js";

async function measure(work) {
  const began = performance.now();
  let last = began, pause = 0;
  const tick = () => { pause = Math.max(pause, performance.now() - last); last = performance.now(); };
  const timer = setInterval(tick, 1);
  await work(new Uint8Array(20).fill(1));
  tick();
  clearInterval(timer);
  return { time: last - began, pause };
}

const kdf = { salt: new Uint8Array(16), memoryKib: 65536, iterations: 3, parallelism: 4 };
const rounds = [];
for (let round = 0; round < 11; round++) {
  rounds.push([await measure((secret) => stretch(secret, kdf)), await measure((secret) => stretchInWebAssembly({ ...kdf, secret }))]);
}
console.log(JSON.stringify(rounds));
`;

test("Argon2id in Node.js", async () => {
  const cwd = join(ROOT, "client-sdk/web/sdk/dist/custody/secrets");
  const rounds: any[][] = JSON.parse((await run(process.execPath, ["--input-type=module", "--eval", PROGRAM], { cwd })).stdout);
  const pairs = (name: string) => rounds.map(([ours, theirs]): [number, number] => [ours[name], theirs[name]]);
  const row = { unit: "ms", against: "the SDK's WebAssembly" };

  compare({ ...row, name: "Node.js: Argon2id", ours: "64 MiB, 3 passes, 4 lanes", reach: 0.5 }, ...pairs("time"));
  compare({ ...row, name: "Node.js: event loop", ours: "its longest pause during Argon2id" }, ...pairs("pause"));
});
