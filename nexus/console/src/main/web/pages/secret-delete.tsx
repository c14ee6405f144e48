import { ActionDialog } from "../components/action-dialog";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { api, type Schema } from "../lib/api";
import { type SecretDialogProps, withWarning } from "./secret-context";
import { DeleteExposure, RollbackExposure } from "./secret-exposure";

/** The versions of the latest deletion, newest first. Those that were deleted before it were meant to be gone. */
export function lastDeleted({ versions }: Schema["SecretDetails"]): number[] {
  const deleted = versions.filter((each) => each.restorable);
  const ended = (version: Schema["SecretDetailsVersion"]) => Date.parse(version.endedTime ?? "");
  const latest = Math.max(...deleted.map(ended));
  return deleted.filter((each) => ended(each) === latest).map((each) => each.version);
}

export function DeleteSecret({ details, onChanged, onClose }: SecretDialogProps) {
  const run = async () => {
    const response = await api.deleteVersions({ path: details.path, all: true, cas: details.currentVersion });
    onChanged(withWarning("Deleted all versions", response));
  };
  return (
    <ActionDialog title="Delete this secret?" submit="Delete secret" danger run={run} onClose={onClose}>
      <p>Clients can no longer read any of its versions. You can undelete them for 30 days.</p>
      <DeleteExposure path={details.path} />
      <ConfirmManagedKeys keys={details.managedKeys} />
    </ActionDialog>
  );
}

export function DeleteVersion({ details, version, onChanged, onClose }: SecretDialogProps & { version: number }) {
  const { path, currentVersion } = details;
  const run = async () => {
    const response = await api.deleteVersions({ path, versions: [version], cas: currentVersion });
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
    </ActionDialog>
  );
}

export function UndeleteSecret(props: SecretDialogProps) {
  return <Undelete {...props} versions={lastDeleted(props.details)} />;
}

export function UndeleteVersion(props: SecretDialogProps & { version: number }) {
  return <Undelete {...props} versions={[props.version]} />;
}

function Undelete({ details, versions, onChanged, onClose }: SecretDialogProps & { versions: number[] }) {
  const { path, currentVersion } = details;
  const newest = Math.max(...versions);
  const becomesCurrent = newest === details.versions[0]?.version;
  const named = `version${versions.length > 1 ? "s" : ""} ${versions.join(", ")}`;
  const run = async () => {
    const response = await api.undeleteVersions({ path, versions, cas: currentVersion });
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
    </ActionDialog>
  );
}
