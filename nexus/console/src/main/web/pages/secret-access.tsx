import { Panel } from "../components/layout";
import { RoleGrants } from "../components/role-grants";
import { Gaps, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { Identity, Time } from "../components/values";
import { api } from "../lib/api";
import { useLoad } from "../lib/load";
import { sentence } from "../lib/text";
import { asOfHeader } from "../lib/time";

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
                "Known identity": (row) => <Identity id={row.actor} login={row.login} />,
                "Allowed by": (row) => row.policy,
                [asOf ? "Last seen, up to now (UTC)" : "Last seen (UTC)"]: (row) => <Time value={row.seen} />,
              }}
            />
            {identities.length > 0 && <p class="muted">Repeated reads can take ten minutes to appear here.</p>}
          </>
        )}
      </Loaded>
    </Panel>
  );
}
