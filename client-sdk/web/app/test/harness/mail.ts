import { ScriptedNotices } from "../../../sdk/test/harness/scripted-notices.js";
import { APP } from "../../../sdk/test/harness/servers.js";
import { isCall } from "./calls.js";
import type { Tab } from "./tab.js";

/** A script answers this browser's calls of notices, as if all servers sent mail. */
export async function scriptMail(tab: Tab): Promise<ScriptedNotices> {
  const scripted = new ScriptedNotices();
  await tab.page.context().route(/\/(GetNotices|SetAddresses|SendTestMail)$/, async (route) => {
    const call = route.request();
    if (!isCall(call)) {
      return route.fallback();
    }
    const sending = scripted.fetch(call.url(), { method: "POST", headers: call.headers(), body: new Uint8Array(call.postDataBuffer()!) });
    const answer = await sending.catch(() => undefined);
    const headers = { ...Object.fromEntries(answer?.headers ?? []), "access-control-allow-origin": APP };
    await (answer ? route.fulfill({ headers, body: Buffer.from(await answer.arrayBuffer()) }) : route.abort());
  });
  return scripted;
}
