/** Lets a call that is repeated after a failure find out whether an earlier try has reached the vault. */
import type { Session } from "./session.js";

const failedCalls = new WeakMap<Session, Map<string, unknown[]>>();

/**
 * Runs one try of a call. Only failed tries are remembered, so each call that succeeds has an effect of its own.
 * @param call The call's name and arguments. Two tries belong to one call if these are equal as JSON.
 * @param work Gets the notes of the earlier tries, and adds its own before it sends a Change. If there are any, the state is fresh.
 */
// eslint-disable-next-line @typescript-eslint/no-unnecessary-type-parameters -- Each kind of call has its own type of notes.
export async function withTries<Note, T>(session: Session, call: readonly unknown[], work: (tries: Note[]) => Promise<T>): Promise<T> {
  const failed = failedCalls.get(session) ?? new Map<string, unknown[]>();
  failedCalls.set(session, failed);
  const name = JSON.stringify(call);
  const tries = (failed.get(name) ?? []) as Note[];
  failed.delete(name);
  try {
    if (tries.length > 0) {
      await session.refresh();
    }
    return await work(tries);
  } catch (thrown) {
    if (tries.length > 0) {
      failed.set(name, [...(failed.get(name) ?? []), ...tries]);
    }
    throw thrown;
  }
}
