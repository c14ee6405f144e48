import { Stopped } from "./action";
import { api, type Schema } from "./api";

const POLL_MILLIS = 500;
const MAX_WAIT_MILLIS = 120_000;

/** Requests a rotation, and resolves to the status after it. Rejects if it fails or takes too long. `signal` ends only the wait. */
export async function rotate(
  path: string,
  revoke: boolean,
  signal: AbortSignal,
  ignoreWindow = false,
): Promise<Schema["Rotation"]> {
  const request = (await api.rotate({ path, revoke, ignoreWindow })).rotation;
  const deadline = Date.now() + MAX_WAIT_MILLIS;
  while (Date.now() < deadline && !signal.aborted) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    const { rotation } = await api.metadata({ path }).catch((error: Error) => {
      throw new Stopped(`the rotation was requested, but its result is unknown: ${error.message}`);
    });
    if (!request || !rotation) throw new Error("its rotation rule was removed");
    if (rotation.completed >= request.requested) return rotation;
    if (rotation.failures > request.failures) throw new Error(`${rotation.error}; the controller will retry`);
  }
  throw new Stopped("no result yet; the request stays open, and a running rotation controller will carry it out");
}

/** What a finished rotation has left undone. */
export function leftUndone({ verification, error, oldestValidVersion }: Schema["Rotation"], revoke: boolean): string[] {
  const earlier = revoke && oldestValidVersion > 0 && "an earlier credential may still work";
  const unverified =
    revoke &&
    verification?.credentials.some(({ state }) => state === "revoked-unverified") &&
    "the revocation is unverified";
  return [
    ...new Set([error, earlier, unverified, verification?.derivedError, ...(verification?.warnings ?? [])]),
  ].flatMap((text) => text || []);
}

/** As Rotation.displayState, but a rule with a target is also untested where the server records no tests. */
export function displayState({ state, waiting, verification, rule }: Schema["Rotation"]): string {
  const isUntested = verification ? !verification.login : Boolean(rule.target);
  if (isUntested && (state === "ok" || state === "due")) return "untested";
  return waiting && state === "overdue" ? "waiting" : state;
}

export function needsAttention(rotation: Schema["Rotation"]): boolean {
  return ["failed", "overdue", "waiting", "untested"].includes(displayState(rotation));
}
