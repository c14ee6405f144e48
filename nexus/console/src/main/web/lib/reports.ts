import { api, type Schema } from "./api";
import type { Loader } from "./load";
import { mergePages, type Page } from "./pages";

export type Use = Schema["SecretUse"];
export type Group = Schema["AuditPageGroup"];
export type Effect = Schema["SimulateAnswerEffect"];

export interface UsesReport extends Page<Use> {
  notes: string[];
  openIncidents: string[];
  /** A lower bound, because several pages may count the same secret. */
  settingMatches: number;
}

/** The kind and name of an incident's item that is not a secret; otherwise undefined. */
export function nonSecretItem({ incident, path, version }: Use): string | undefined {
  const prefix = `incident:${incident}/`;
  return incident && version === 0 && path.startsWith(prefix) ? path.slice(prefix.length).replace("/", " ") : undefined;
}

export function loadUses(request: Schema["SecretUsesRequest"]): Loader<UsesReport> {
  return async (signal, publish) => {
    const extra: Omit<UsesReport, "items"> = { notes: [], openIncidents: [], settingMatches: 0 };
    const load = mergeUses(request, ({ notes = [], openIncidents = [], settingMatches = 0 }) => {
      extra.notes = [...new Set([...extra.notes, ...notes])];
      extra.openIncidents = [...new Set([...extra.openIncidents, ...openIncidents])];
      extra.settingMatches = Math.max(extra.settingMatches, settingMatches);
    });
    const page = await load(signal, (partial) => publish({ ...partial, ...extra }));
    return { ...page, ...extra };
  };
}

function mergeUses(
  request: Schema["SecretUsesRequest"],
  onPage: (page: Schema["SecretUsesAnswer"]) => void,
): Loader<Page<Use>> {
  return mergePages(
    async (after, signal) => {
      const page = await api.uses({ ...request, after }, { signal });
      const { uses, next, gaps = [] } = page;
      onPage(page);
      return { items: uses, next, gaps };
    },
    (use) => [
      use.path,
      use.actor,
      use.version,
      use.read,
      use.exported,
      use.tokenOf,
      use.source,
      use.allowed,
      use.incident,
    ],
    (a, b) => ({
      ...(Date.parse(b.last) > Date.parse(a.last) ? b : a),
      first: Date.parse(b.first) < Date.parse(a.first) ? b.first : a.first,
      count: a.count + b.count,
      keptUntil: lastCopyEnd([a, b]),
    }),
  );
}

/** When the last offline copy of these uses ends. */
export function lastCopyEnd(uses: Use[]): string | undefined {
  return uses.flatMap((use) => use.keptUntil ?? []).sort((a, b) => Date.parse(b) - Date.parse(a))[0];
}

export function loadCounts(query: Schema["AuditQuery"]): Loader<Page<Group>> {
  return mergePages(
    async (after, signal) => {
      const { groups = [], next, gaps, notes } = await api.query({ ...query, after }, { signal });
      return { items: groups, next, gaps, notes };
    },
    (group) => group.key,
    (a, b) => ({ key: a.key, count: a.count + b.count }),
  );
}

export function loadEffects(
  request: Schema["SimulateRequest"],
  onMatches: (matches: Schema["PolicyMatches"][]) => void,
): Loader<Page<Effect>> {
  return mergePages(
    async (after, signal) => {
      const { effects, next, gaps, matches = [] } = await api.simulate({ ...request, after }, { signal });
      if (!after) onMatches(matches);
      return { items: effects, next, gaps };
    },
    (effect) => [effect.actor, effect.operation, effect.path],
    (newer, older) => ({ ...newer, count: newer.count + older.count }),
  );
}
