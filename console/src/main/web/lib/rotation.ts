import { api, type Schema } from "./api";

const POLL_MILLIS = 500;
const MAX_WAIT_MILLIS = 120_000;

/** Requests a rotation, and resolves to the published version. Rejects if it fails or takes too long. */
export async function rotate(path: string, revoke: boolean): Promise<number> {
  const request = (await api.rotate({ path, revoke })).rotation;
  const deadline = Date.now() + MAX_WAIT_MILLIS;
  while (Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    const { rotation } = await api.metadata({ path });
    if (!request || !rotation) throw new Error("its rotation rule was removed");
    if (rotation.completed >= request.requested) return rotation.version;
    if (rotation.failures > request.failures) throw new Error(`${rotation.error}; the controller will retry`);
  }
  throw new Error("no result yet; the request stays open, so check that the rotation controller is running");
}

export function needsAttention({ state }: Schema["Rotation"]): boolean {
  return state === "failed" || state === "overdue";
}
