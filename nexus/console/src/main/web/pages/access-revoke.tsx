import { useState } from "preact/hooks";
import { type AccessEntry, AccessGaps, ENTRY_COLUMNS } from "../components/access-entries";
import { ActionDialog } from "../components/action-dialog";
import { CheckFailure, Loading, Notice } from "../components/states";
import { Subject } from "../components/subject";
import { Table } from "../components/tables";
import { SecretLink, Time, wrappable } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useLoad } from "../lib/load";

const REMAINING = {
  yes: { tone: "bad", title: "Access remains" },
  unknown: { tone: "warning", title: "SPIKE cannot tell whether access remains" },
  no: { tone: "good", title: "No access remains" },
} as const;

/** Removes a grant, and stays open to show whether that ended the subject's access. */
export function RevokeDialog(props: {
  grant: AccessEntry;
  /** The path of the page, which can be inside the granted folder. */
  shownPath: string;
  onChanged(): void;
  onClose(isRemoved: boolean): void;
}) {
  const { subject, path, level } = props.grant;
  const [result, setResult] = useState<Schema["RevokeAccessResponse"]>();
  const revoke = async () => {
    setResult(await api.revokeAccess({ subject, path }));
    props.onChanged();
  };
  const close = () => props.onClose(Boolean(result));
  const verb = !result ? "This removes" : result.removed.length > 0 ? "Removed" : "Could not find";
  return (
    <ActionDialog
      title="Remove access"
      submit={!result && "Remove access"}
      danger
      staysOpen
      run={revoke}
      onClose={close}
    >
      <p>
        {verb} the {level} grant of <Subject subject={subject} /> on <code>{wrappable(path)}</code>.
      </p>
      {!result && path.length < props.shownPath.length && (
        <Notice tone="warning" title="The grant is on a folder above this path">
          Removing it affects everything in that folder.
        </Notice>
      )}
      {result && <RemainingAccess subject={subject} path={path} />}
    </ActionDialog>
  );
}

function RemainingAccess({ subject, path }: Schema["RevokeAccessRequest"]) {
  const load = useLoad([subject, path], (signal) => api.listAccess({ subject, path }, { signal }));
  if (load.error) return <CheckFailure title={REMAINING.unknown.title} load={load} />;
  if (!load.data) return <Loading>Checking for other access…</Loading>;
  const { access, entries, gaps, reads = [], auditGaps } = load.data;
  return (
    <>
      <Notice {...REMAINING[access]} />
      <AccessGaps title="There may be other ways to access" gaps={gaps} />
      {entries.length > 0 && <Table rows={entries} columns={ENTRY_COLUMNS} empty="" />}
      <h3>Secrets read</h3>
      <AccessGaps title="Reads may be missing" gaps={auditGaps} />
      {reads.length > 0 && <p>Values that were read stay known until you change them.</p>}
      <Table
        rows={reads}
        empty={auditGaps?.length ? "It is unknown what was read." : "No reads are recorded."}
        columns={{
          Secret: (read) => <SecretLink path={read.path} />,
          "Last read (UTC)": (read) => <Time value={read.last} />,
        }}
      />
    </>
  );
}
