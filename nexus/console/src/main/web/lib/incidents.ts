import { api, type Schema } from "./api";
import type { Options } from "./http";
import { toReadable } from "./ids";
import { sentence } from "./text";

export type Incident = Schema["Incident"];
export type Item = Schema["IncidentItem"];
export type Section = Omit<Schema["IncidentSection"], "rows"> & { rows: Item[] };
export type Scan = Omit<Schema["IncidentResponse"], "sections"> & { incident: Incident; sections: Section[] };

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
  const { incident, sections = [], ...rest } = await awaitScan(api.incident, { id }, signal);
  if (!incident) throw new Error("the scan returned no result; retry");
  if (sections.length === 0 && rest.items.length > 0) throw new Error("this node has an older release; use the CLI");
  const byId = new Map([...rest.items, ...(rest.credentials ?? [])].map((item) => [item.id, item]));
  const withRows = sections.map((each) => ({ ...each, rows: each.rows.flatMap((row) => byId.get(row) ?? []) }));
  return { ...rest, incident, sections: withRows };
}

export function rowsOf({ sections }: Scan): Item[] {
  return sections.flatMap(({ rows }) => rows);
}

export function labelOf({ kind, name }: Item): string {
  return `${kind} ${toReadable(name)}`;
}

/** An address, a login or a path at the start keeps its case. */
export function detailOf({ detail }: Item): string {
  return /^\S*[@/:]/.test(detail) ? `${detail}.` : sentence(detail);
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
