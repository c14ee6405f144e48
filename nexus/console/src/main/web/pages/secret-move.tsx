import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input } from "../components/forms";
import { DestinationExists, move } from "../lib/move";
import { navigate, type Params } from "../lib/route";
import type { SecretDialogProps } from "./secret-context";

export function MoveDialog({ details, capabilities, onClose }: SecretDialogProps) {
  const { path, currentVersion, versions, nonSecretKeys = [] } = details;
  const [exists, setExists] = useState(false);
  const run = async ({ target = "", overwrite }: Params) => {
    try {
      navigate("secret", { path: await move(path, currentVersion, target, Boolean(overwrite)) });
    } catch (error) {
      if (error instanceof DestinationExists) setExists(true);
      throw error;
    }
  };
  return (
    <ActionDialog title="Move this secret" submit="Move secret" run={run} onClose={onClose}>
      <Input
        label="New path"
        name="target"
        class="mono"
        required
        defaultValue={path}
        onInput={() => setExists(false)}
      />
      <p>
        This copies version {currentVersion} and the metadata, and deletes the secret here. Clients must use the new
        path, and the policies for that path apply. Exposed values stay exposed.
      </p>
      {versions.length > 1 && <p>Other versions are not moved. You can undelete them here for 30 days.</p>}
      {nonSecretKeys.length > 0 && !capabilities.isAdministrator && (
        <p>Keys are not marked as not secret at the new path: only a superuser or the tenant's pilot may do that.</p>
      )}
      <p class="muted">The values are not shown, but the audit log records that you read them.</p>
      {exists && <Checkbox label="Write a new version there, and replace its metadata" name="overwrite" />}
    </ActionDialog>
  );
}
