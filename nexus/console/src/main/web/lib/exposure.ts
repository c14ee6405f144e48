import { api, type Schema } from "./api";
import { awaitScan } from "./incidents";
import type { Loader } from "./load";
import type { Page } from "./pages";
import { loadUses, type Use } from "./reports";

/** Each costs a request. The readers of further sources count as having lost access. */
const MAX_SOURCES = 20;

/** `isExposed`: the identity knows a current value, and should not. */
export type CheckedUse = Use & { isExposed: boolean };
export type SecretItems = Schema["ListIncidentsResponse"];

function knowsWithoutAccess(use: Use): boolean {
  return use.state === "current" && !use.allowed;
}

/**
 * Who knows the values of a secret. `allowed` of a copy is about the copy, so its source is looked up too: as in the
 * rotation debt, a copy is not exposed by someone who can still read the original.
 */
export function loadSecretUses(path: string, asCurrent?: number): Loader<Page<CheckedUse>> {
  return async (signal) => {
    const load = (request: Schema["SecretUsesRequest"]) => loadUses({ ...request, hint: true })(signal, () => {});
    const page = await load({ path, copies: true, asCurrent });
    const sources = new Set(page.items.filter(knowsWithoutAccess).flatMap((use) => use.source?.path ?? []));
    const readers = new Map<string | undefined, Set<string>>();
    for (const source of [...sources].slice(0, MAX_SOURCES)) {
      const uses = (source === path ? page : await load({ path: source })).items.filter((use) => !use.source);
      const actors = new Set(uses.filter((use) => use.state !== "gone").map((use) => use.actor));
      for (const use of uses) if (!use.allowed) actors.delete(use.actor);
      readers.set(source, actors);
    }
    const isExposed = (use: Use) => knowsWithoutAccess(use) && !readers.get(use.source?.path)?.has(use.actor);
    return { ...page, items: page.items.map((use) => ({ ...use, isExposed: isExposed(use) })) };
  };
}

export function loadSecretItems(path: string): Loader<SecretItems> {
  return (signal) => awaitScan(api.incidents, { path }, signal);
}
