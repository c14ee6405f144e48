import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input } from "../components/forms";
import { usePermission } from "../components/permission";
import { announceOutcome } from "../components/states";
import { api, type Schema } from "../lib/api";
import { destinationOf, planCopy, runCopy, withOutcome } from "../lib/copy";
import { navigate, type Params } from "../lib/route";
import { count } from "../lib/text";
import { ConflictNotice, useConflict } from "./secret-conflict";
import type { SecretDialogProps } from "./secret-context";

function describeLoss({ destination: { path }, keys: { dropped, managed } }: Schema["CopyStep"]): string {
  const cause = managed
    ? `a rotation rule manages ${managed.join(", ")} in ${path}, and applications may fail to log in if you replace that`
    : `${path} exists and differs`;
  return dropped ? `${cause}; it would lose ${count(dropped.length, "key")}: ${dropped.join(", ")}` : cause;
}

export function MoveDialog(props: SecretDialogProps) {
  const { details, capabilities, onClose } = props;
  const { path, versions, nonSecretKeys = [] } = details;
  const conflict = useConflict(props);
  const [target, setTarget] = useState(path);
  /** The revision of the destination that the user has been warned about. */
  const [warned, setWarned] = useState<string>();
  const permission = usePermission(
    target,
    details.attributes ? "secret terms" : "secret put",
    details.attributes
      ? "Moving a secret's metadata there requires the level 'owner'."
      : "You may not write to this path.",
  );
  const move = async (cas: number, overwrite: boolean) => {
    const destination = destinationOf(path, target);
    const step = await planCopy({ source: path, destination }, cas, true);
    if ((step.overwrites || step.keys.managed) && !(overwrite && warned === step.destination.revision)) {
      setWarned(step.destination.revision);
      throw new Error(`nothing was changed: ${describeLoss(step)}`);
    }
    await runCopy(step);
    await withOutcome(
      `version ${cas} was copied to ${destination}, but deleting ${path} failed`,
      api.deleteVersions({ path, all: true, cas }),
    );
    return destination;
  };
  const run = async ({ overwrite }: Params) => {
    navigate("secret", { path: await conflict.write((cas) => move(cas, Boolean(overwrite))) });
    announceOutcome({ title: `Moved from ${path}` });
  };
  return (
    <ActionDialog
      title="Move this secret"
      submit="Move secret"
      disabled={permission.isRefused || conflict.cas === 0}
      run={run}
      onClose={onClose}
    >
      <Input
        label="New path"
        class="mono"
        required
        value={target}
        onInput={(event) => {
          setTarget(event.currentTarget.value);
          setWarned(undefined);
        }}
      />
      {permission.notice}
      <p>
        This copies version {conflict.cas || conflict.base.currentVersion} and the metadata, and deletes the secret
        here. Clients must use the new path, and the policies for that path apply. Exposed values stay exposed.
      </p>
      {versions.length > 1 && <p>Other versions are not moved. You can undelete them here for 30 days.</p>}
      {nonSecretKeys.length > 0 && !capabilities.isAdministrator && (
        <p>Keys are not marked as not secret at the new path: only a superuser or the tenant's pilot may do that.</p>
      )}
      <p class="muted">The values are not shown, but the audit log records that you read them.</p>
      {warned && <Checkbox key={warned} label="Write a new version there, and replace its metadata" name="overwrite" />}
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}
