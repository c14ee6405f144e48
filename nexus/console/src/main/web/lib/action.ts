import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { announce } from "./announce";
import { number } from "./text";

export interface Progress {
  done: number;
  total: number;
}

export interface Work {
  /** Aborted when the user stops the work or leaves. A request that was sent cannot be recalled, so it must not get this. */
  signal: AbortSignal;
  /** Shows progress, starts no item after a stop, and skips the items that a failed attempt has finished. */
  each<T>(items: T[], step: (item: T) => Promise<unknown>, concurrency?: number): Promise<void>;
}

export interface Action {
  error?: unknown;
  busy: boolean;
  /** Also after a failure. */
  progress?: Progress;
  isStopping?: boolean;
  /** Does nothing while an earlier run is in progress. */
  run(task: (work: Work) => Promise<unknown>): void;
  stop(): void;
}

export class Stopped extends Error {}

export async function forEachConcurrently<T>(
  items: T[],
  step: (item: T) => Promise<unknown>,
  concurrency: number,
  signal?: AbortSignal,
): Promise<void> {
  const queue = items.values();
  const work = async () => {
    for (const item of queue) if (!signal?.aborted) await step(item);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}

/** The state of something that the user starts. */
export function useAction(): Action {
  const [state, setState] = useState<Omit<Action, "run" | "stop">>({ busy: false });
  const running = useRef<AbortController>();
  const finished = useRef(new Set<unknown>()).current;
  useLayoutEffect(() => () => running.current?.abort(), []);
  const update = (changes: Partial<typeof state>) => setState((before) => ({ ...before, ...changes }));
  const run: Action["run"] = async (task) => {
    if (running.current) return;
    running.current = new AbortController();
    const { signal } = running.current;
    const each: Work["each"] = async (items, step, concurrency = 1) => {
      const left = items.filter((item) => !finished.has(item));
      const total = items.length;
      let done = total - left.length;
      update({ progress: { done, total } });
      const counted = async (item: (typeof items)[number]) => {
        await step(item);
        finished.add(item);
        update({ progress: { done: ++done, total } });
      };
      await forEachConcurrently(left, counted, concurrency, signal);
      if (done < total)
        throw new Stopped(`stopped after ${number(done)} of ${number(total)}; the rest was not started`);
    };
    announce(undefined);
    setState({ busy: true });
    try {
      await task({ signal, each });
      finished.clear();
      setState({ busy: false });
    } catch (error) {
      update({ busy: false, isStopping: false, error });
    } finally {
      running.current = undefined;
    }
  };
  const stop = () => {
    running.current?.abort();
    update({ isStopping: true });
  };
  return { ...state, run, stop };
}
