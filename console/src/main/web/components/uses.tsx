import type { Use } from "../lib/reports";
import { count, number } from "../lib/text";
import { Badge } from "./layout";
import type { Columns } from "./tables";
import { Identity, SecretLink, Time, wrappable } from "./values";

export function newestFirst(uses: Use[]): Use[] {
  const timed = uses.map((use) => ({ use, time: Date.parse(use.last) }));
  return timed.sort((a, b) => b.time - a.time).map(({ use }) => use);
}

function note({ carried, version, tokenOf, source }: Use): string {
  const token = tokenOf ? `With the token of ${tokenOf}. ` : "";
  if (!carried) return token;
  if (source && carried.assumed) return `${token}Assumed: it was moved here, and the original is gone.`;
  if (carried.assumed) return `${token}Assumed: version ${version} is gone, so its values cannot be compared.`;
  return `${token}Still in version ${carried.version}: ${carried.keys?.join(", ") || count(carried.keyCount, "key")}`;
}

function usedVersion({ source, version }: Use): string {
  if (source) return `v${source.version} of ${source.path}`;
  return version ? `v${version}` : "the tenant";
}

const STATES = {
  current: <Badge tone="bad">still current</Badge>,
  live: <Badge tone="warning">in an old version</Badge>,
  gone: <Badge>gone from this path</Badge>,
};

export const secretColumn: Columns<Use> = {
  Secret: (use) => (use.version === 0 ? <code>{wrappable(use.path)}*</code> : <SecretLink path={use.path} />),
};

export const identityColumn: Columns<Use> = { Identity: (use) => <Identity id={use.actor} /> };

export const useColumns: Columns<Use> = {
  Access: (use) => `${use.exported ? "Exported" : use.read ? "Read" : "Wrote"} ${usedVersion(use)}`,
  Times: (use) => number(use.count),
  "Last (UTC)": (use) => <Time value={use.last} />,
  "Allowed by": (use) => (
    <>
      {use.policy} {!use.allowed && <Badge>no longer has access</Badge>}
    </>
  ),
  Values: (use) => (
    <>
      {STATES[use.state]} <span class="muted">{note(use)}</span>
    </>
  ),
};
