import { Panel } from "../components/layout";
import { Gaps, Loaded } from "../components/states";
import { Report, Table } from "../components/tables";
import { identityColumn, newestFirst, useColumns } from "../components/uses";
import { Identity, Time } from "../components/values";
import { api } from "../lib/api";
import { useLoad } from "../lib/load";
import { loadUses } from "../lib/reports";
import { asOfHeader } from "../lib/time";

/** Reloads for a new `version`, which may have rotated what the readers know. */
export function Readers({ path, version }: { path: string; version: number }) {
  const load = useLoad([path, version], loadUses({ path }));
  return (
    <Panel title="Who read it">
      <Report
        load={load}
        select={(uses) => newestFirst(uses.filter((use) => use.read))}
        empty="No reads are recorded."
        columns={{ ...identityColumn, ...useColumns }}
      />
    </Panel>
  );
}

export function WhoCan({ path, asOf }: { path: string; asOf?: string }) {
  const load = useLoad([path, asOf], async (signal) => api.whoCan({ path }, { signal, asOf: asOfHeader(asOf) }));
  return (
    <Panel title={asOf ? "Who could read it" : "Who can read it"}>
      <Loaded load={load}>
        {({ identities, patterns, gaps }) => (
          <>
            <Gaps gaps={gaps} />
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
