/** Chooses the step that the page shows. Pure. */
import type { Step } from "./topics.js";

const OF_VAULT: readonly Step["name"][] = ["opening", "downloading", "decrypting"];
const OF_RECOVERY: readonly Step["name"][] = ["describing", "stretching", "evaluating", "confirming"];
const IN_BACKGROUND: readonly Step["name"][] = ["confirming", "retiring", "describing"];
const CHECKING: Step = { name: "checking", done: 0, total: 1 };

/**
 * Returns the step to show after a report of the SDK. Reports overlap, because slow custodians answer a step that is over, and the attempt
 * is confirmed while the vault opens. The person should see only what they are waiting for.
 */
export function stepAfter(shown: Step | undefined, report: Step): Step | undefined {
  const vaultStep = shown ? OF_VAULT.indexOf(shown.name) : -1;
  if (report.name === "downloading" || report.name === "decrypting") {
    // The SDK also reads the list while the person types, and at each refresh.
    const isAwaited = vaultStep >= 0 && vaultStep <= OF_VAULT.indexOf(report.name) && report.total > 1;
    const percent = Math.floor((100 * report.done) / report.total);
    const isNews = shown?.name !== report.name || percent > shown.done;
    return isAwaited && isNews ? { name: report.name, done: percent, total: 100 } : shown;
  }
  const isLate = report.done > 0 && report.name !== shown?.name;
  const isInBackground = vaultStep >= 0 && IN_BACKGROUND.includes(report.name);
  if (isLate || isInBackground) {
    return shown;
  }
  const isTrial = (shown?.name === "activating" || shown?.name === "checking") && OF_RECOVERY.includes(report.name);
  return isTrial ? CHECKING : report;
}
