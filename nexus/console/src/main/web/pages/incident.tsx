import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Input } from "../components/forms";
import { IncidentEvent, IncidentState } from "../components/incidents";
import { Facts, Heading, Panel, Tile } from "../components/layout";
import { ActionFailure, announceOutcome, Loading, Notes, Notice, ReloadFailure } from "../components/states";
import { Time, wrappable } from "../components/values";
import { useAction } from "../lib/action";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { download } from "../lib/download";
import { toReadable } from "../lib/ids";
import { awaitScan, isUnknownSubject, isUnresolved, type Scan, scanIncident } from "../lib/incidents";
import { useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { count, number } from "../lib/text";
import { IncidentTasks } from "./incident-items";

export function IncidentChecklist({ id, wasOpen }: { id: string; wasOpen: boolean }) {
  const { isAdministrator } = useCaller();
  const load = useLoad(id, (signal) => scanIncident(id, signal));
  const { last: scan, loading, reload } = load;
  const [isClosing, setClosing] = useState(false);
  const [isDiscarding, setDiscarding] = useState(false);
  const [report, setReport] = useState<{ file: string; closed?: boolean }>();
  const reporting = useAction();
  const downloadReport = async () => {
    setReport(undefined);
    const { html, closed } = await awaitScan(api.incidentReport, { id });
    if (!html) throw new Error("the scan returned no report; retry");
    const file = `incident-${id.replace("/", "-")}.html`;
    download(file, html);
    setReport({ file, closed });
  };
  const close = async ({ reason }: Params) => {
    await awaitScan(api.closeIncident, { id, reason }).finally(reload);
    announceOutcome({ title: `Closed incident ${id}` });
  };
  const discard = async ({ reason }: Params) => {
    await awaitScan(api.discardIncident, { id, reason }).finally(reload);
    announceOutcome({ title: `Discarded incident ${id}` });
  };
  const actions = scan && (
    <>
      <button type="button" aria-disabled={loading} aria-busy={loading} onClick={loading ? undefined : reload}>
        {loading ? "Scanning…" : "Scan again"}
      </button>
      <button type="button" aria-disabled={reporting.busy} onClick={() => reporting.run(downloadReport)}>
        {reporting.busy ? "Preparing the report…" : "Download report"}
      </button>
      {scan.discardable && (
        <button type="button" onClick={() => setDiscarding(true)}>
          Discard incident
        </button>
      )}
      {isAdministrator && !scan.incident.closed && !scan.items.some(isUnresolved) && (
        <button type="button" class="primary" onClick={() => setClosing(true)}>
          Close incident
        </button>
      )}
    </>
  );
  return (
    <>
      <Heading title={`Incident ${id}`} actions={actions} />
      {wasOpen && <Notice tone="info">This subject already had an incident, so no other was opened.</Notice>}
      <ReloadFailure load={load} />
      <ActionFailure error={reporting.error} />
      {report && (
        <Notice tone={report.closed ? "good" : "warning"} title={`Downloaded ${report.file}`}>
          {!report.closed && "It shows the incident as still open. "}
          To verify it, run <code>spike audit verify {report.file} --log-key @log.key</code> with the key from{" "}
          <code>spike audit key</code>.
        </Notice>
      )}
      {!scan && loading && <Loading>Scanning the audit records and the secrets…</Loading>}
      {scan && (
        <>
          <Summary scan={scan} />
          <IncidentTasks scan={scan} reload={reload} />
          <Notes notes={scan.notes} />
        </>
      )}
      {isClosing && (
        <ActionDialog title={`Close incident ${id}?`} submit="Close" run={close} onClose={() => setClosing(false)}>
          <p>It is scanned once more first. Serving an exposed value again, or unblocking the login, reopens it.</p>
          <Notes notes={scan?.notes ?? []} />
          <Input label="Conclusion (optional)" name="reason" />
        </ActionDialog>
      )}
      {isDiscarding && (
        <ActionDialog
          title={`Discard incident ${id}?`}
          submit="Discard"
          run={discard}
          onClose={() => setDiscarding(false)}
        >
          <p>
            No record names its subject. Discarding blocks nobody and resolves nothing. The incident stays in the list
            and in the log, and reopens if the subject logs in.
          </p>
          <Input label="Reason" name="reason" placeholder="such as a misspelled address" required />
        </ActionDialog>
      )}
    </>
  );
}

function Summary({ scan }: { scan: Scan }) {
  const { incident, items } = scan;
  const { since, until, opened, closed, discarded, lastClosed, reopened, tasks: counts } = incident;
  const gaps = items.filter((item) => item.kind === "gap" && isUnresolved(item));
  return (
    <>
      {counts && !discarded && (
        <dl class="tiles">
          <Tile label="Exposed" bad={counts.exposed > 0}>
            {number(counts.exposed)}
          </Tile>
          <Tile label="Replaced">{number(counts.replaced)}</Tile>
          <Tile label="Unknown">{number(counts.unknown)}</Tile>
          <Tile label="Resolved">{number(counts.resolved)}</Tile>
          <Tile label="Accepted risks">{number(counts.accepted)}</Tile>
        </dl>
      )}
      <Panel title="Summary" actions={<IncidentState incident={incident} />}>
        <Facts
          facts={{
            Subject: <code>{wrappable(toReadable(incident.subject))}</code>,
            "Since (UTC)": since && <Time value={since} />,
            "Until (UTC)": until && <Time value={until} />,
            Opened: opened && <IncidentEvent event={opened} />,
            [discarded ? "Discarded" : "Closed"]: closed && <IncidentEvent event={closed} />,
            "Closed before": lastClosed && <IncidentEvent event={lastClosed} />,
            Reopened: reopened && <IncidentEvent event={reopened} />,
          }}
        />
      </Panel>
      {gaps.length > 0 && (
        <Notice tone="warning" title="This checklist may be incomplete">
          The scan has {count(gaps.length, "gap")}, listed last.{" "}
          {gaps.some(isUnknownSubject) && "No record names the subject: check its spelling."}
        </Notice>
      )}
    </>
  );
}
