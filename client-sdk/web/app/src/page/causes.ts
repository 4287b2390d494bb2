/** A browser gives a page no reason for a request that failed. These look for a portal, a new version, and a server's fault. */
import { useEffect, useState } from "react";
import { isNoPage } from "../bridge/loading.js";
import type { Problem, ProblemKind } from "../bridge/problem.js";
import { engine } from "./engine.js";

const UNREACHED: readonly ProblemKind[] = [
  "custody.tooFew",
  "custody.tooFewForChange",
  "custody.notStored",
  "serviceFails",
  "vault.unavailable",
];
const MAY_LACK_FILE: readonly ProblemKind[] = ["unexpected", "notLoaded"];
const MAY_BE_PORTAL: readonly ProblemKind[] = [...UNREACHED, ...MAY_LACK_FILE, "login.unavailable", "vault.refused"];

/** The same problem at first, and then one with its cause, if there is one to find. */
export function useCause(problem: Problem | undefined): Problem | undefined {
  const [found, setFound] = useState<{ of: Problem; cause: Problem | undefined }>();
  useEffect(() => {
    if (problem) {
      findCause(problem).then(
        (cause) => setFound({ of: problem, cause }),
        () => undefined,
      );
    }
  }, [problem]);
  return (found?.of === problem ? found?.cause : undefined) ?? problem;
}

async function findCause(problem: Problem): Promise<Problem | undefined> {
  if (!MAY_BE_PORTAL.includes(problem.kind)) {
    return undefined;
  }
  // Every version of the app has this file. If the site is out of reach too, this throws, and nobody is blamed.
  const settings = await fetch("settings.json", { cache: "no-store", redirect: "manual" });
  if (!isNoPage(settings)) {
    const isPortal = settings.ok || settings.type === "opaqueredirect" || settings.status === 511;
    return isPortal ? { ...problem, kind: "portal" } : undefined;
  }
  if (MAY_LACK_FILE.includes(problem.kind)) {
    return (await isReplaced()) ? { ...problem, kind: "newVersion" } : undefined;
  }
  const closed = UNREACHED.includes(problem.kind) ? await engine().servers.findClosed() : [];
  return closed.length > 0 ? { ...problem, isServersFault: true, detail: closed.join(" ") } : undefined;
}

/** Whether the site no longer has this script. A new version has other names, so this tab cannot load its further parts. */
async function isReplaced(): Promise<boolean> {
  const answer = await fetch(import.meta.url, { method: "HEAD", cache: "no-store" });
  // Some web servers answer every unknown path with the first page.
  return answer.status === 404 || (answer.ok && !isNoPage(answer));
}
