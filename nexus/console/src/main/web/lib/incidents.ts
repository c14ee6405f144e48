import { api, type Schema } from "./api";
import type { Options } from "./http";

export type Incident = Schema["Incident"];
export type Item = Schema["IncidentItem"];
export type Scan = Schema["IncidentResponse"] & { incident: Incident };

/** Repeats a request until its scan has finished. The server holds each one for a few seconds. */
export async function awaitScan<Q extends { after?: string }, R extends { next?: string }>(
  send: (request: Q, options: Options) => Promise<R>,
  request: NoInfer<Q>,
  signal?: AbortSignal,
): Promise<R> {
  let response = await send(request, { signal });
  while (response.next) response = await send({ ...request, after: response.next }, { signal });
  return response;
}

export async function scanIncident(id: string, signal: AbortSignal): Promise<Scan> {
  const { incident, ...rest } = await awaitScan(api.incident, { id }, signal);
  if (!incident) throw new Error("the scan returned no result; retry");
  return { ...rest, incident };
}

/** Whether its name is the path of a secret. An item that is hidden from the caller names only its tenant. */
export function isSecret({ kind, version }: Item): boolean {
  return (kind === "secret" || kind === "copy") && Boolean(version);
}

export function isUnknownSubject(item: Item): boolean {
  return item.kind === "gap" && item.name.startsWith("identity_unknown") && isUnresolved(item);
}

export function isUnresolved(item: Item): boolean {
  return item.state !== "resolved";
}
