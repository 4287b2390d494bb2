/** Keeps the Deletes of recovery sheets that nodes have missed in the device's notes, until those nodes have accepted them. */
import { sendLateDelete } from "../sheets/late-deletes.js";
import type { LateDelete, SheetList } from "../sheets/results.js";
import type { Context } from "./context.js";

/**
 * The noted Deletes. It never rejects, because a broken storage must not hide the list of recovery sheets.
 * @internal
 */
export async function lateDeletesOf({ notes }: Context): Promise<readonly LateDelete[]> {
  return (await notes.read().catch(() => undefined))?.lateDeletes ?? [];
}

/** @internal */
export async function keepLateDeletes(context: Context, deletes: readonly LateDelete[]): Promise<void> {
  if (deletes.length > 0) {
    await context.note({ lateDeletes: [...(await lateDeletesOf(context)), ...deletes] });
  }
}

/**
 * Sends the noted Deletes to the nodes that have answered for this list, and returns whether the list is outdated by that. A Delete can be
 * repeated, so a crash before the note changes does no harm.
 * @internal
 */
export async function sendLateDeletes(context: Context, { silent }: SheetList): Promise<boolean> {
  const custodians = context.custodians(0);
  const answering = custodians.custodians.nodes.map(({ id }) => id).filter((node) => !silent.includes(node));
  const due = (await lateDeletesOf(context)).filter(({ node }) => answering.includes(node));
  const done = await Promise.all(due.map(async (late) => ((await sendLateDelete(custodians, late)) ? late.signature : undefined)));
  if (!done.some(Boolean)) {
    return false;
  }
  await context.note({ lateDeletes: (await lateDeletesOf(context)).filter(({ signature }) => !done.includes(signature)) });
  return true;
}
