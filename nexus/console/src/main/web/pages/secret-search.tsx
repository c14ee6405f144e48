import { Badge } from "../components/layout";
import { CursorTable } from "../components/tables";
import { SecretLink } from "../components/values";
import { api, type Gap, type Schema } from "../lib/api";
import type { Options } from "../lib/http";
import type { Page } from "../lib/pages";
import type { Params } from "../lib/route";
import { asOfHeader, iso, period } from "../lib/time";

type Match = { path: string; deleted?: boolean; keys?: string[] };

export function toGaps(skippedTenants: string[] = []): Gap[] {
  return skippedTenants.map((tenant) => ({
    reason: "tenant_unavailable",
    tenant,
    message: `tenant ${tenant} is sealed or suspended`,
  }));
}

function keysGap(message: string): Gap {
  return { reason: "values_not_compared", tenant: "", message };
}

async function search(request: Schema["ListKeysRequest"], options: Options): Promise<Page<Match>> {
  const { secrets, next, skippedTenants, unsearched } = await api.keys(request, options);
  const hidden = unsearched > 0 ? [keysGap("key names that you may not see were not searched")] : [];
  return { items: secrets, next, gaps: [...toGaps(skippedTenants), ...hidden] };
}

/** The secrets that have every word in their path or in a key name. */
export function WordMatches({ params }: { params: Params }) {
  const { prefix, contains: words, selector, expires, deleted, asOf } = params;
  return (
    <CursorTable
      input={params}
      fetch={(after, limit, signal) => {
        const expiresBefore = expires ? iso(Date.now() + period(expires)) : undefined;
        const request = { prefix, words, selector, expiresBefore, withDeleted: Boolean(deleted), after, limit };
        return search(request, { signal, asOf: asOfHeader(asOf) });
      }}
      empty={`No path or key name that you may see matches${prefix ? ` in ${prefix}` : ""}.`}
      columns={{
        Secret: (match) => (
          <>
            <SecretLink path={match.path} asOf={asOf} /> {match.deleted && <Badge tone="warning">deleted</Badge>}
          </>
        ),
        "Matching keys": ({ keys = [] }) => keys.length > 0 && <code>{keys.join(", ")}</code>,
      }}
    />
  );
}
