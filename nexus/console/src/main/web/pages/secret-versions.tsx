import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { Table } from "../components/tables";
import { Identity, RowButton, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { expiry, invalidity } from "../lib/validity";
import { ConflictNotice, useConflict } from "./secret-conflict";
import { type SecretDialogProps, type SecretProps, saved } from "./secret-context";
import { DeleteVersion, UndeleteVersion } from "./secret-delete";
import { DiffDialog } from "./secret-diff";
import { RollbackExposure } from "./secret-exposure";

type VersionDialog = ComponentType<SecretDialogProps & { version: number }>;

export function Versions(props: SecretProps & { shown: number; onSelect(version: number): void }) {
  const { details, shown } = props;
  const { may } = props.capabilities;
  const [open, setOpen] = useState<{ Dialog: VersionDialog; version: number }>();
  const invalid = invalidity(details.attributes, props.asOf);
  const mayRead = may("secret get") && !invalid;
  const actions = ({ version, state, restorable }: Schema["SecretDetailsVersion"]) => {
    const isLive = state === "live";
    const isEarlier = isLive && version !== details.currentVersion;
    const opener = (label: string, Dialog: VersionDialog, of = `version ${version}`) => (
      <RowButton label={label} of={of} onClick={() => setOpen({ Dialog, version })} />
    );
    return (
      <div class="row">
        {mayRead && isLive && version !== shown && (
          <RowButton label="Select" of={`version ${version}`} onClick={() => props.onSelect(version)} />
        )}
        {mayRead && isEarlier && details.currentVersion > 0 && opener("Compare", DiffDialog)}
        {mayRead && isEarlier && may("secret put") && opener("Roll back", Rollback, `to version ${version}`)}
        {isLive && may("secret delete") && opener("Delete", DeleteVersion)}
        {restorable && may("secret undelete") && opener("Undelete", UndeleteVersion)}
      </div>
    );
  };
  return (
    <Panel title="Versions">
      <Table
        rows={details.versions}
        empty="This secret has no versions."
        columns={{
          Version: ({ version }) => version,
          State: ({ version, state, expiryTime, endedTime }) => {
            // The API reports a version whose lifetime has ended as deleted at that time.
            if (expiryTime && expiryTime === endedTime) return <Badge tone="warning">expired</Badge>;
            if (state !== "live") return <Badge tone="warning">{state}</Badge>;
            if (invalid) return <Badge tone="warning">{invalid}</Badge>;
            return version === details.currentVersion ? <Badge tone="good">current</Badge> : <Badge>live</Badge>;
          },
          "Written (UTC)": (row) => <Time value={row.createdTime} />,
          By: (row) => <Identity id={row.writtenBy} />,
          "Expires (UTC)": (row) => {
            const time = expiry(details, row);
            return time ? <Time value={time} /> : row.state === "live" && "Never";
          },
          ...((mayRead || may("secret delete")) && { Actions: actions }),
        }}
      />
      {open && <open.Dialog {...props} version={open.version} onClose={() => setOpen(undefined)} />}
    </Panel>
  );
}

function Rollback(props: SecretDialogProps & { version: number }) {
  const { details, version, onChanged, onClose } = props;
  const { path } = details;
  const conflict = useConflict(props);
  const run = async () =>
    onChanged(saved(await conflict.write(async (cas) => api.write(path, await api.read(path, version), cas))));
  return (
    <ActionDialog title={`Roll back to version ${version}?`} submit="Roll back" run={run} onClose={onClose}>
      <p>This writes its values as a new version. They are not shown, but the audit log records that you read them.</p>
      <RollbackExposure path={path} version={version} />
      <ConfirmManagedKeys keys={details.managedKeys} />
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}
