import { loadCapabilities, type Operation } from "../lib/caller";
import { ApiError } from "../lib/http";
import { useLoad } from "../lib/load";
import { CheckFailure, Notice } from "./states";

const TYPING_PAUSE_MILLIS = 200;

/** Checks a path while it is typed. A folder or an invalid path is left to the form's own validation. */
export function usePermission(path: string, operation: Operation, refusal: string) {
  const load = useLoad([path, operation], async (signal) => {
    await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MILLIS));
    return !path || path.endsWith("/") || (await loadCapabilities(path, signal)).may(operation);
  });
  const hasFailed = Boolean(load.error) && !(load.error instanceof ApiError && load.error.status === 400);
  const notice = hasFailed ? (
    <CheckFailure title="Your permissions for this path could not be checked" load={load} />
  ) : (
    load.data === false && <Notice tone="warning">{refusal}</Notice>
  );
  return { isRefused: hasFailed || load.data === false, notice };
}
