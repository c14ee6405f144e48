import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Input } from "../components/forms";
import { Panel } from "../components/layout";
import { announceOutcome, Failure } from "../components/states";
import { Table } from "../components/tables";
import { RowButton, Time, wrappable } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useLoad } from "../lib/load";
import { href, type Params, refresh } from "../lib/route";
import { showSpaces } from "../lib/text";
import { duration, toSeconds } from "../lib/time";

type Grant = Schema["OnDemandGrantsResponseOnDemandGrant"];

/** The caller's own on-demand grants; nothing if there are none. */
export function OnDemandGrants() {
  const load = useLoad("on-demand", (signal) => api.ownOnDemandGrants({}, { signal }));
  const [starting, setStarting] = useState<Grant>();
  const grants = load.data?.grants ?? [];
  return (
    <>
      <Failure error={load.error} retry={load.reload} />
      {grants.length > 0 && (
        <Panel title="Your access on demand">
          <Table
            rows={grants}
            empty=""
            columns={{
              Path: ({ path, startedUntil }) =>
                startedUntil && path.endsWith("/") ? (
                  <a class="mono" href={href("secrets", { prefix: path })}>
                    {wrappable(path)}
                  </a>
                ) : (
                  <code>{wrappable(path)}</code>
                ),
              Level: ({ level }) => level,
              "Started until (UTC)": ({ startedUntil }) =>
                startedUntil ? <Time value={startedUntil} /> : <span class="muted">Not started</span>,
              Actions: (grant) => (
                <RowButton label="Start" of={`${grant.level} of ${grant.path}`} onClick={() => setStarting(grant)} />
              ),
            }}
          />
        </Panel>
      )}
      {starting && <StartDialog grant={starting} onClose={() => setStarting(undefined)} />}
    </>
  );
}

function StartDialog({ grant: { path, level, maxSeconds }, onClose }: { grant: Grant; onClose(): void }) {
  const start = async ({ reason = "", duration: text = "" }: Params) => {
    await api.startAccess({ path, level, reason, forSeconds: text.trim() ? toSeconds(text.trim()) : 0 });
    announceOutcome({ title: `You are ${level} of ${showSpaces(path)}` });
    refresh();
  };
  return (
    <ActionDialog title={`Become ${level} of ${showSpaces(path)}`} submit="Start access" run={start} onClose={onClose}>
      <p>The audit log records your name and your reason.</p>
      <Input label="Reason" name="reason" required wide />
      <Input label="Duration (optional)" name="duration" placeholder={duration(maxSeconds)} />
    </ActionDialog>
  );
}
