// An incident's to-do list. It follows IncidentChecklist in the api module.
import type { Schema } from "./api";
import { toReadable } from "./ids";
import type { Incident, Item, Scan } from "./incidents";
import { sentence } from "./text";

type Counts = Schema["IncidentCounts"];

export interface Checklist {
  access: Item[];
  replacements: Item[];
  reviews: Item[];
}

const ACCESS_KINDS = ["login", "svid", "secret-ids", "tokens"];

/** The credentials, and the items that they do not cover. A credential can be in both lists. */
export function rowsOf({ items, credentials = [] }: Scan): Item[] {
  const ids = new Set(credentials.map(({ id }) => id));
  return [...credentials, ...items.filter(({ id, covered }) => !covered && !ids.has(id))];
}

export function checklistOf(scan: Scan): Checklist {
  const checklist: Checklist = { access: [], replacements: [], reviews: [] };
  for (const row of rowsOf(scan)) {
    // Auditors list secrets instead of credentials.
    const isWholeSecret = ["secret", "copy"].includes(row.kind) && !scan.credentials?.length && !row.places?.length;
    if (ACCESS_KINDS.includes(row.kind)) checklist.access.push(row);
    else if (row.kind === "credential" || isWholeSecret) checklist.replacements.push(row);
    else checklist.reviews.push(row);
  }
  return checklist;
}

export function countRows(rows: Item[]): Counts {
  const counts = { exposed: 0, replaced: 0, unknown: 0, resolved: 0, accepted: 0 };
  for (const { state, basis } of rows) counts[basis === "accepted" ? basis : state]++;
  return counts;
}

/** Older nodes count only items. */
export function countsOf({ tasks, exposed, replaced, unknown, resolved, accepted = 0 }: Incident): Counts {
  return tasks ?? { exposed, replaced, unknown, resolved, accepted };
}

export function labelOf({ kind, name }: Item): string {
  return `${kind} ${toReadable(name)}`;
}

/** An address, a login or a path at the start keeps its case. */
export function detailOf({ detail }: Item): string {
  return /^\S*[@/:]/.test(detail) ? `${detail}.` : sentence(detail);
}
