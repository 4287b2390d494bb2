/** One user's life without a vault. Each runtime runs it on the packed package. */
import { CustodianAccount, WrongSecretError } from "@custodian/client";

/** @param launch Opens the account anew, on the same storage. */
export async function story(launch: () => Promise<CustodianAccount>) {
  const { status } = await (await launch()).look();
  const created = await (await launch()).create("four words make sense");
  const key = String(created.key);
  await created.idle();
  created.dispose();

  const wrong = await (await launch()).unlock("a wrong secret").catch((thrown) => thrown);
  const account = await launch();
  await account.prepare();
  const unlocked = await account.unlock("four words make sense");
  const warnings = (await unlocked.attention()).map(({ kind }) => kind);
  await unlocked.changeSecret("soon to be forgotten");

  let sealed = "";
  const withStore = new CustodianAccount(account.servers, { ownerKeyStore: { load: () => sealed, save: (text) => (sealed = text) } });
  await (await withStore.unlock("soon to be forgotten")).changeForgottenSecret("cafe\u0301 by the \uFB01eld");

  const draft = await unlocked.sheets.begin({ kind: "drawer" });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  const bySheet = await (await launch()).unlockWithSheet(code);
  const { events } = await account.servers.custodians!.history();
  await Promise.all([unlocked.idle(), bySheet.idle()]);

  const attemptsLeft = wrong instanceof WrongSecretError ? wrong.attemptsLeft : String(wrong);
  return { status, attemptsLeft, warnings, hasHistory: events.length > 0, keys: [key, String(unlocked.key), String(bySheet.key)] };
}
