/** A browser gives a page no reason for a request that failed. These look for the two reasons that are not the person's connection. */
import { useEffect, useState } from "react";
import type { Problem, ProblemKind } from "../bridge/problem.js";
import { engine } from "./engine.js";

const UNREACHED: readonly ProblemKind[] = [
  "custody.tooFew",
  "custody.tooFewForChange",
  "custody.notStored",
  "serviceFails",
  "vault.unavailable",
];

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
  if (problem.kind === "unexpected") {
    return (await isReplaced()) ? { ...problem, kind: "newVersion" } : undefined;
  }
  const closed = UNREACHED.includes(problem.kind) ? await engine().servers.findClosed() : [];
  return closed.length > 0 ? { ...problem, isServersFault: true, detail: closed.join(" ") } : undefined;
}

/** Whether the site no longer has this script. A new version has other names, so this tab cannot load its further parts. */
async function isReplaced(): Promise<boolean> {
  const { status, headers } = await fetch(import.meta.url, { method: "HEAD", cache: "no-store" });
  // Some web servers answer every unknown path with the first page.
  return status === 404 || (status === 200 && headers.get("content-type")?.includes("html") === true);
}
