import { Panel } from "../components/layout";
import { RoleGrants } from "../components/role-grants";
import { Gaps, Loaded, Notice } from "../components/states";
import { Report, Table } from "../components/tables";
import { identityColumn, newestFirst, secretColumn, useColumns } from "../components/uses";
import { Identity, Time } from "../components/values";
import { api } from "../lib/api";
import { useLoad } from "../lib/load";
import { loadUses } from "../lib/reports";
import { sentence } from "../lib/text";
import { asOfHeader } from "../lib/time";

/** Reloads for a new `version`, which may have rotated what the readers know. */
export function Readers({ path, version }: { path: string; version: number }) {
  const load = useLoad([path, version], loadUses({ path, copies: true }));
  return (
    <Panel title="Who read it">
      <Report
        load={load}
        select={(uses) => newestFirst(uses.filter((use) => use.read))}
        empty="No reads are recorded."
        columns={{
          ...identityColumn,
          ...useColumns,
          ...(load.data?.items.some((use) => use.read && use.path !== path) && secretColumn),
        }}
      />
    </Panel>
  );
}

export function WhoCan({ path, asOf }: { path: string; asOf?: string }) {
  const load = useLoad([path, asOf], async (signal) => api.whoCan({ path }, { signal, asOf: asOfHeader(asOf) }));
  return (
    <Panel title={asOf ? "Who could read it" : "Who can read it"}>
      <Loaded load={load}>
        {({ identities, patterns, gaps, roles, unavailable }) => (
          <>
            <Gaps gaps={gaps} />
            {unavailable && (
              <Notice tone="warning" title="Even these reads fail">
                {sentence(unavailable)}
              </Notice>
            )}
            <Table
              rows={patterns}
              empty="No policy grants access."
              columns={{
                "Any identity that matches": (row) => (
                  <code>{row.condition ? `${row.pattern} where ${row.condition}` : row.pattern}</code>
                ),
                Policy: (row) => row.policy,
              }}
            />
            <RoleGrants roles={roles} />
            <Table
              rows={identities}
              empty="No identity with access appears in the audit log."
              columns={{
                "Known identity": (row) => <Identity id={row.actor} />,
                "Allowed by": (row) => row.policy,
                [asOf ? "Last seen, up to now (UTC)" : "Last seen (UTC)"]: (row) => <Time value={row.seen} />,
              }}
            />
          </>
        )}
      </Loaded>
    </Panel>
  );
}
