import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input } from "../components/forms";
import { usePermission } from "../components/permission";
import { announceOutcome } from "../components/states";
import { DestinationExists, move } from "../lib/move";
import { navigate, type Params } from "../lib/route";
import { ConflictNotice, useConflict } from "./secret-conflict";
import type { SecretDialogProps } from "./secret-context";

export function MoveDialog(props: SecretDialogProps) {
  const { details, capabilities, onClose } = props;
  const { path, versions, nonSecretKeys = [] } = details;
  const conflict = useConflict(props);
  const [target, setTarget] = useState(path);
  const [exists, setExists] = useState(false);
  const permission = usePermission(
    target,
    details.attributes ? "secret terms" : "secret put",
    details.attributes
      ? "Moving a secret's metadata there requires the level 'owner'."
      : "You may not write to this path.",
  );
  const run = async ({ overwrite }: Params) => {
    try {
      navigate("secret", { path: await conflict.write((cas) => move(path, cas, target, Boolean(overwrite))) });
      announceOutcome({ title: `Moved from ${path}` });
    } catch (error) {
      if (error instanceof DestinationExists) setExists(true);
      throw error;
    }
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
          setExists(false);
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
      {exists && <Checkbox label="Write a new version there, and replace its metadata" name="overwrite" />}
      <ConflictNotice conflict={conflict} />
    </ActionDialog>
  );
}
