import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { api, type Schema } from "../lib/api";
import { ConflictNotice, useConflict } from "./secret-conflict";
import { type SecretDialogProps, withWarning } from "./secret-context";
import { DeleteExposure, RollbackExposure } from "./secret-exposure";

/** The versions of the latest deletion, newest first. Those that were deleted before it were meant to be gone. */
export function lastDeleted({ versions }: Schema["SecretDetails"]): number[] {
  const deleted = versions.filter((each) => each.restorable);
  const ended = (version: Schema["SecretDetailsVersion"]) => Date.parse(version.endedTime ?? "");
  const latest = Math.max(...deleted.map(ended));
  return deleted.filter((each) => ended(each) === latest).map((each) => each.version);
}

export function DeleteSecret(props: SecretDialogProps) {
  const { details, onChanged, onClose } = props;
  const conflict = useConflict(props);
  const run = async () => {
    const response = await conflict.write((cas) => api.deleteVersions({ path: details.path, all: true, cas }));
    onChanged(withWarning("Deleted all versions", response));
  };
  return (
    <ActionDialog title="Delete this secret?" submit="Delete secret" danger run={run} onClose={onClose}>
      <p>Clients can no longer read any of its versions. You can undelete them for 30 days.</p>
      <DeleteExposure path={details.path} />
      <ConfirmManagedKeys keys={details.managedKeys} />
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}

export function DeleteVersion(props: SecretDialogProps & { version: number }) {
  const { details, version, onChanged, onClose } = props;
  const conflict = useConflict(props);
  const { path, currentVersion } = conflict.found?.details ?? conflict.base;
  const run = async () => {
    const response = await conflict.write((cas) => api.deleteVersions({ path, versions: [version], cas }));
    onChanged(withWarning(`Deleted version ${version}`, response));
  };
  return (
    <ActionDialog title={`Delete version ${version}?`} submit="Delete version" danger run={run} onClose={onClose}>
      <p>
        {version === currentVersion &&
          "Clients then no longer find the secret. To undo a write, roll back instead. " +
            "Go SPIKE's clients get the previous version, and so do all SPIKE clients below feature level 8. "}
        You can undelete it for 30 days.
      </p>
      {version === currentVersion && <DeleteExposure path={path} />}
      {version === currentVersion && <ConfirmManagedKeys keys={details.managedKeys} />}
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}

export function UndeleteSecret(props: SecretDialogProps) {
  const [versions] = useState(() => lastDeleted(props.details));
  return <Undelete {...props} versions={versions} />;
}

export function UndeleteVersion(props: SecretDialogProps & { version: number }) {
  return <Undelete {...props} versions={[props.version]} />;
}

function Undelete(props: SecretDialogProps & { versions: number[] }) {
  const { versions, onChanged, onClose } = props;
  const conflict = useConflict(props);
  const details = conflict.found?.details ?? conflict.base;
  const { path, currentVersion } = details;
  const newest = Math.max(...versions);
  const becomesCurrent = newest === details.versions[0]?.version;
  const named = `version${versions.length > 1 ? "s" : ""} ${versions.join(", ")}`;
  const run = async () => {
    const response = await conflict.write((cas) => api.undeleteVersions({ path, versions, cas }));
    onChanged(withWarning(`Undeleted ${named}`, response));
  };
  return (
    <ActionDialog title={`Undelete ${named}?`} submit="Undelete" run={run} onClose={onClose}>
      <p>
        {becomesCurrent || currentVersion > 0
          ? `Version ${becomesCurrent ? `${newest} becomes` : `${currentVersion} stays`} current.`
          : "The newest version stays deleted. To make an older one current, roll back to it afterwards."}
      </p>
      {newest > currentVersion && <RollbackExposure path={path} version={newest} />}
      {becomesCurrent && <ConfirmManagedKeys keys={details.managedKeys} />}
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}
