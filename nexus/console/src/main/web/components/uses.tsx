import { nonSecretItem, type Use } from "../lib/reports";
import { count, number } from "../lib/text";
import { IncidentLink } from "./incidents";
import { Badge } from "./layout";
import type { Columns } from "./tables";
import { Identity, SecretLink, Time, wrappable } from "./values";

export function newestFirst<T extends Use>(uses: T[]): T[] {
  const timed = uses.map((use) => ({ use, time: Date.parse(use.last) }));
  return timed.sort((a, b) => b.time - a.time).map(({ use }) => use);
}

export function valueNote({ carried, version, tokenOf, source }: Use): string {
  const token = tokenOf ? `With the token of ${tokenOf}. ` : "";
  if (!carried) return token;
  if (source && carried.assumed) return `${token}Assumed: it was moved here, and the original is gone.`;
  if (carried.assumed) return `${token}Assumed: version ${version} is gone, so its values cannot be compared.`;
  return `${token}Still in version ${carried.version}: ${carried.keys?.join(", ") || count(carried.keyCount, "key")}`;
}

export function OfflineCopy({ until }: { until: Use["keptUntil"] }) {
  return until ? (
    <div class="muted">
      Offline copy until <Time value={until} />
    </div>
  ) : null;
}

export function usedVersion({ source, version }: Use): string {
  if (source) return `v${source.version} of ${source.path}`;
  return version ? `v${version}` : "the tenant";
}

export const STATES = {
  current: { tone: "bad", label: "still current" },
  live: { tone: "warning", label: "old, or marked as not secret" },
  gone: { tone: undefined, label: "gone from this path" },
} as const;

export const secretColumn: Columns<Use> = {
  Secret: (use) => (use.version === 0 ? <code>{wrappable(use.path)}*</code> : <SecretLink path={use.path} />),
};

export const identityColumn: Columns<Use> = {
  Identity: (use) => (use.actor ? <Identity id={use.actor} login={use.login} /> : <span class="muted">Unknown</span>),
};

export const itemColumns: Columns<Use> = {
  Item: (use) => <code>{wrappable(nonSecretItem(use) ?? "")}</code>,
  Incident: (use) => <IncidentLink id={use.incident ?? ""} />,
};

/** A row that only an incident contributes does not say which version was used, or who has access. */
export const useColumns: Columns<Use> = {
  Access: (use) =>
    use.incident ? (
      <IncidentLink id={use.incident} />
    ) : (
      `${use.exported ? "Exported" : use.read ? "Read" : "Wrote"} ${usedVersion(use)}`
    ),
  Times: (use) => use.count > 0 && number(use.count),
  "Last (UTC)": (use) => use.count > 0 && <Time value={use.last} />,
  "Allowed by": (use) => use.policy,
  "May read it now": (use) => !use.incident && (use.allowed ? "Yes" : "No"),
  Values: (use) => (
    <>
      <Badge tone={STATES[use.state].tone}>{STATES[use.state].label}</Badge> <span class="muted">{valueNote(use)}</span>
      <OfflineCopy until={use.keptUntil} />
    </>
  ),
};
