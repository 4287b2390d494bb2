/** Hooks that run calls of the worker, and keep their state for a screen. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { type Problem, problemOf } from "../bridge/problem.js";
import { useTopic } from "./engine.js";

export interface Query<T> {
  /** Undefined until the first answer. While a later one is on its way, or has failed, it is the last one. */
  readonly data: T | undefined;
  readonly problem: Problem | undefined;
  readonly retry: () => void;
}

/**
 * Reads something, and reads it again when the vault may have changed.
 * @param subject Names what is read, such as an item's id. With another subject, the former answer is gone at once.
 */
export function useQuery<T>(read: () => Promise<T>, subject = ""): Query<T> {
  return useReading(read, subject, useTopic("revision"));
}

/** The same for something that does not change with the vault, or is costly to read. */
export function useOnce<T>(read: () => Promise<T>, subject = ""): Query<T> {
  return useReading(read, subject, 0);
}

/**
 * Reads something. After a failure, it reads again as soon as the device is back online.
 * @param revision It also reads again when this changes. The last answer stays meanwhile.
 */
export function useReading<T>(read: () => Promise<T>, subject: string, revision: number | string): Query<T> {
  const [tries, setTries] = useState(0);
  const [last, setLast] = useState<{ subject: string; tries: number; data?: T; problem?: Problem }>();
  const readNow = useEffectEvent(read);
  useEffect(() => {
    let isWanted = true;
    readNow().then(
      (data) => isWanted && setLast({ subject, tries, data }),
      (thrown: unknown) =>
        isWanted &&
        setLast((was) => ({ subject, tries, data: was?.subject === subject ? was.data : undefined, problem: problemOf(thrown) })),
    );
    return () => {
      isWanted = false;
    };
  }, [subject, revision, tries]);
  const present = last?.subject === subject ? last : undefined;
  const failure = present?.problem;
  useEffect(() => {
    if (!failure) {
      return undefined;
    }
    const retry = (): void => setTries((count) => count + 1);
    addEventListener("online", retry);
    // The device may have come back while the failure was on its way.
    const timer = failure.kind === "offline" && navigator.onLine ? setTimeout(retry, 1000) : undefined;
    return () => {
      removeEventListener("online", retry);
      clearTimeout(timer);
    };
  }, [failure]);
  return { data: present?.data, problem: present?.tries === tries ? present.problem : undefined, retry: () => setTries(tries + 1) };
}

export interface Action {
  /** Does nothing while the last work is running. A failure becomes {@link problem}. */
  readonly run: (work: () => Promise<unknown>) => void;
  readonly isRunning: boolean;
  readonly problem: Problem | undefined;
  readonly clear: () => void;
}

/** Work that the user starts. */
export function useAction(): Action {
  const [state, setState] = useState<{ isRunning: boolean; problem?: Problem }>({ isRunning: false });
  // A double click comes before the next drawing, and must not cost two attempts.
  const isRunning = useRef(false);
  function end(problem?: Problem): void {
    isRunning.current = false;
    setState({ isRunning: false, problem: problem?.kind === "cancelled" ? undefined : problem });
  }
  function run(work: () => Promise<unknown>): void {
    if (!isRunning.current) {
      isRunning.current = true;
      setState({ isRunning: true });
      work().then(
        () => end(),
        (thrown: unknown) => end(problemOf(thrown)),
      );
    }
  }
  return { run, isRunning: state.isRunning, problem: state.problem, clear: () => setState({ isRunning: isRunning.current }) };
}
