// Follows FolderComparison.java.
import { api, type Schema } from "./api";
import { ApiError } from "./http";
import { canonical, members } from "./json";
import { type ChangedLines, changedLines } from "./line-diff";
import { tenantRoot } from "./paths";

type SecretKeys = Schema["ListKeysResponse"]["secrets"][number];

/** The secrets that have the same name on both sides. An undefined one does not exist. */
export interface Pair {
  name: string;
  destination: string;
  from?: SecretKeys;
  to?: SecretKeys;
}

export interface KeyRow {
  pair: Pair;
  /** Undefined if a secret that has no visible keys is missing from the other side. */
  key?: string;
  state: "only in source" | "only in destination" | "differs" | "same" | "not compared";
  lines?: ChangedLines;
}

export interface Comparison {
  source: string;
  destination: string;
  rows: KeyRow[];
  /** What could not be compared, and why. */
  gaps: string[];
}

interface Listing {
  path: string;
  secrets: Map<string, SecretKeys>;
  /** Whether a secret that is not listed is known not to exist. */
  isComplete: boolean;
}

/** Omits the rotation controller's pending values. */
async function listFolder(prefix: string, signal: AbortSignal): Promise<Listing> {
  const listing: Listing = { path: prefix, secrets: new Map(), isComplete: true };
  let after = "";
  do {
    const page = await api.keys({ prefix, after }, { signal });
    for (const secret of page.secrets) {
      const pending = `${tenantRoot(secret.path)}spike-rotator/`;
      if (prefix.startsWith(pending) || !secret.path.startsWith(pending)) {
        listing.secrets.set(secret.path.slice(prefix.length), secret);
      }
    }
    listing.isComplete &&= page.coversFolder;
    after = page.next;
  } while (after);
  return listing;
}

async function listSecret(path: string, signal: AbortSignal): Promise<Listing> {
  const [first] = (await api.keys({ prefix: path, limit: 1 }, { signal })).secrets;
  if (first?.path === path) return { path, secrets: new Map([["", first]]), isComplete: true };
  const { operations } = await api.capabilities({ path }, { signal });
  return { path, secrets: new Map(), isComplete: operations.includes("secret metadata") };
}

/** Compares two folders if `source` ends with a slash, and otherwise two secrets. Values are read only if requested. */
export async function compare(
  source: string,
  target: string,
  readsValues: boolean,
  signal: AbortSignal,
  onProgress: (done: number, total: number) => void,
): Promise<Comparison> {
  const isFolder = source.endsWith("/");
  const destination = destinationOf(source, target);
  const list = isFolder ? listFolder : listSecret;
  const [left, right] = await Promise.all([list(source, signal), list(destination, signal)]);
  const names = [...new Set([...left.secrets.keys(), ...right.secrets.keys()])].sort();
  if (names.length === 0) throw new Error(`no secrets that you may list were found at ${source} or ${destination}`);
  const gaps = [left, right]
    .filter((side) => isFolder && !side.isComplete)
    .map((side) => `${side.path} may have secrets that you may not list`);
  const rows: KeyRow[][] = [];
  for (const [index, name] of names.entries()) {
    if (readsValues) onProgress(index, names.length);
    const pair = { name, destination: destination + name, from: left.secrets.get(name), to: right.secrets.get(name) };
    const unknown = [left, right].find((side) => !side.isComplete && !side.secrets.has(name));
    const hidden = pair.from && pair.to && [pair.from, pair.to].find((secret) => secret.keysHidden);
    for (const secret of [pair.from, pair.to]) {
      if (!secret?.newestDeleted) continue;
      gaps.push(`the newest version of ${secret.path} is deleted, so version ${secret.version} was compared`);
    }
    if (unknown) gaps.push(`${unknown.path}${name} is missing or hidden from you`);
    else if (hidden)
      gaps.push(`you may not see the keys of ${hidden.path}; check its validity period, its binding and your access`);
    else rows.push(readsValues ? await compareValues(pair, gaps, signal) : compareKeys(pair));
  }
  return { source, destination, rows: rows.flat(), gaps };
}

function destinationOf(source: string, target: string): string {
  if (source.endsWith("/")) {
    const folder = target.replace(/\/?$/, "/");
    if (folder.startsWith(source) || source.startsWith(folder)) {
      throw new Error("name two folders of which neither contains the other");
    }
    return folder;
  }
  const path = target.endsWith("/") ? target + source.slice(source.lastIndexOf("/") + 1) : target;
  if (path === source) throw new Error("name another secret");
  return path;
}

function compareKeys(pair: Pair): KeyRow[] {
  const [left, right] = [new Set(pair.from?.keys), new Set(pair.to?.keys)];
  const keys = [...new Set([...left, ...right])].sort();
  if (keys.length === 0 && !(pair.from && pair.to)) {
    return [{ pair, state: pair.from ? "only in source" : "only in destination" }];
  }
  return keys.map((key) => {
    if (left.has(key) && right.has(key)) return { pair, key, state: "not compared" };
    return { pair, key, state: left.has(key) ? "only in source" : "only in destination" };
  });
}

/** Reads both secrets only if they share a key, and keeps no value. */
async function compareValues(pair: Pair, gaps: string[], signal: AbortSignal): Promise<KeyRow[]> {
  const { from, to } = pair;
  const rows = compareKeys(pair);
  if (!from || !to || !rows.some((row) => row.state === "not compared")) return rows;
  if (!from.readable || !to.readable) {
    gaps.push(`you may not read the values of ${(from.readable ? to : from).path}`);
    return rows;
  }
  try {
    const read = async ({ path, version }: SecretKeys) => new Map(members(await api.read(path, version, { signal })));
    const values = await Promise.all([from, to].map(read));
    return rows.map((row) => {
      const [a, b] = values.map((each) => each.get(row.key ?? ""));
      if (a === undefined || b === undefined) return row;
      return { ...row, state: canonical(a) === canonical(b) ? "same" : "differs", lines: changedLines(a, b) };
    });
  } catch (error) {
    if (!(error instanceof ApiError && [401, 403, 404].includes(error.status)) || error.isInvalidToken) throw error;
    gaps.push(`${from.path} and ${to.path}: ${error.message}`);
    return rows;
  }
}
