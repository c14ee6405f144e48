import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { ApiError } from "./http";
import { REFRESH } from "./route";

const RETRY_MILLIS = 5000;

export interface Load<T> {
  /** While loading, a partial or an earlier result for the same input. */
  data?: T;
  /** The last complete result for the same input, even if loading it again has failed. */
  last?: T;
  error?: unknown;
  loading: boolean;
  reload(): void;
}

export type Loader<T> = (signal: AbortSignal, publish: (partial: T) => void) => Promise<T>;

/** Runs `loader` whenever `input` changes as JSON, and aborts the previous run. Repeats it during an outage. */
export function useLoad<T>(input: unknown, loader: Loader<T>, refreshMillis?: number): Load<T> {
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
  const { data, error } = current ?? {};
  const loading = !current?.done || current.attempt !== attempt;
  const last = useRef<typeof state>();
  if (current?.done && !error) last.current = current;
  const delay = error instanceof ApiError && error.isOutage ? RETRY_MILLIS : refreshMillis;
  useEffect(() => {
    if (loading || !delay) return;
    const timer = setInterval(() => document.hidden || reload(), delay);
    return () => clearInterval(timer);
  }, [loading, delay, reload]);
  return { data, last: last.current?.key === key ? last.current.data : undefined, error, loading, reload };
}
