import { IncidentEvent, IncidentLink, IncidentState } from "../components/incidents";
import { Heading, Panel } from "../components/layout";
import { CheckFailure, Gaps, Loaded, Loading } from "../components/states";
import { type Columns, Table } from "../components/tables";
import { Time, wrappable } from "../components/values";
import { api } from "../lib/api";
import { toReadable } from "../lib/ids";
import { awaitScan, type Incident } from "../lib/incidents";
import { useLoad } from "../lib/load";
import { href, type Route } from "../lib/route";
import { count, number } from "../lib/text";
import { IncidentChecklist } from "./incident";
import { OpenIncident } from "./incident-open";

const MAX_ON_START_PAGE = 5;
const NONE_VISIBLE = "None was found in the tenants that could be searched.";

const COLUMNS: Columns<Incident> = {
  Incident: ({ id }) => <IncidentLink id={id} />,
  State: (incident) => <IncidentState incident={incident} />,
  Subject: ({ subject, opened, reopened }) => (
    <div class="prose">
      <code>{wrappable(toReadable(subject))}</code>
      <div>{opened?.reason}</div>
      {reopened && (
        <div>
          <strong>Reopened:</strong> <IncidentEvent event={reopened} />
        </div>
      )}
    </div>
  ),
  Exposed: ({ tasks }) => tasks && number(tasks.exposed),
  Replaced: ({ tasks }) => tasks && number(tasks.replaced),
  Unknown: ({ tasks }) => tasks && number(tasks.unknown),
  Resolved: ({ tasks }) => tasks && number(tasks.resolved),
  Accepted: ({ tasks }) => tasks && number(tasks.accepted),
  "Opened (UTC)": ({ opened }) => opened && <Time value={opened.time} />,
};

function useIncidents() {
  return useLoad("incidents", async (signal) => {
    const { incidents, gaps = [] } = await awaitScan(api.incidents, {}, signal);
    const openedAt = ({ opened }: Incident) => Date.parse(opened?.time ?? "");
    const all = incidents.toSorted((a, b) => openedAt(b) - openedAt(a));
    return { open: all.filter((each) => !each.closed), closed: all.filter((each) => each.closed), gaps };
  });
}

export function IncidentsPage({ route }: { route: Route }) {
  const { id, existing } = route.params;
  return id ? <IncidentChecklist key={id} id={id} wasOpen={Boolean(existing)} /> : <IncidentList />;
}

function IncidentList() {
  const load = useIncidents();
  return (
    <>
      <Heading title="Incidents" actions={<OpenIncident />} />
      <Loaded load={load}>
        {({ open, closed, gaps }) => (
          <>
            <Gaps gaps={gaps} />
            <Panel title="Open incidents">
              <Table rows={open} columns={COLUMNS} empty={gaps.length > 0 ? NONE_VISIBLE : "No incident is open."} />
            </Panel>
            {closed.length > 0 && (
              <Panel title="Closed incidents">
                <Table rows={closed} columns={COLUMNS} empty="" />
              </Panel>
            )}
          </>
        )}
      </Loaded>
      <p class="muted">
        Secrets can also be exposed without an incident: see the <a href={href("incident")}>rotation debt</a>.
      </p>
    </>
  );
}

/** For the start page. */
export function OpenIncidents() {
  const load = useIncidents();
  if (load.error) return <CheckFailure title="Open incidents could not be listed" load={load} />;
  if (!load.data) return <Loading>Looking for open incidents…</Loading>;
  const { open, gaps } = load.data;
  if (open.length === 0 && gaps.length === 0) return <p class="muted">No incident is open.</p>;
  const showAll = <a href={href("incidents")}>All {count(open.length, "open incident")}</a>;
  return (
    <Panel title="Open incidents" actions={open.length > MAX_ON_START_PAGE && showAll}>
      <Gaps gaps={gaps} />
      <Table rows={open.slice(0, MAX_ON_START_PAGE)} columns={COLUMNS} empty={NONE_VISIBLE} />
    </Panel>
  );
}
