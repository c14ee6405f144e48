import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { REFRESH } from "./route";

export interface Load<T> {
  /** While loading, a partial or an earlier result for the same input. */
  data?: T;
  error?: unknown;
  loading: boolean;
  reload(): void;
}

export type Loader<T> = (signal: AbortSignal, publish: (partial: T) => void) => Promise<T>;

/** Runs `loader` whenever `input` changes as JSON, and aborts the previous run. */
export function useLoad<T>(input: unknown, loader: Loader<T>): Load<T> {
  const key = JSON.stringify(input) ?? "";
  const latest = useRef(loader);
  latest.current = loader;
  const [attempt, setAttempt] = useState(0);
  const [state, setState] = useState<{ key: string; attempt: number; data?: T; error?: unknown; done: boolean }>();
  useEffect(() => {
    const controller = new AbortController();
    const update = (result: { data?: T; error?: unknown; done: boolean }) => {
      if (!controller.signal.aborted) setState({ key, attempt, ...result });
    };
    latest
      .current(controller.signal, (data) => update({ data, done: false }))
      .then(
        (data) => update({ data, done: true }),
        (error) => update({ error, done: true }),
      );
    return () => controller.abort();
  }, [key, attempt]);
  const reload = useCallback(() => setAttempt((count) => count + 1), []);
  useEffect(() => {
    addEventListener(REFRESH, reload);
    return () => removeEventListener(REFRESH, reload);
  }, [reload]);
  const current = state?.key === key ? state : undefined;
  return { data: current?.data, error: current?.error, loading: !current?.done || current.attempt !== attempt, reload };
}

export interface Action {
  error?: unknown;
  busy: boolean;
  /** Does nothing while an earlier run is in progress. */
  run(work: () => Promise<void>): void;
}

/** The state of something that the user starts. */
export function useAction(): Action {
  const [state, setState] = useState<{ error?: unknown; busy: boolean }>({ busy: false });
  const run = (work: () => Promise<void>) => {
    if (state.busy) return;
    setState({ busy: true });
    work().then(
      () => setState({ busy: false }),
      (error) => setState({ busy: false, error }),
    );
  };
  return { ...state, run };
}
