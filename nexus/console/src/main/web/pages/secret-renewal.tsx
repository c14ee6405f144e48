import { useState } from "preact/hooks";
import { Panel } from "../components/layout";
import { ActionFailure, Empty } from "../components/states";
import { ValidityFields, withValidity } from "../components/validity-fields";
import { useAction } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { type Member, members } from "../lib/json";
import type { Params } from "../lib/route";
import { invalidity } from "../lib/validity";
import { useConflict } from "./secret-conflict";
import { type SecretDialogProps, type SecretProps, saved } from "./secret-context";
import { SecretEditor } from "./secret-editor";

export interface Renewal {
  secret: Schema["SecretInfo"];
  values: Member[];
}

/** Takes the place of the values while a secret is outside its validity period. */
export function InvalidValues({
  details,
  capabilities: { may },
  onEdit,
}: SecretProps & { onEdit(renewal: Renewal): void }) {
  const { path, currentVersion } = details;
  const action = useAction();
  const edit = async (reveal: boolean) => {
    const { secret, data } = reveal
      ? await api.readIgnoringValidity(path)
      : { ...(await api.metadata({ path })), data: "null" };
    onEdit({ secret, values: members(data) });
  };
  const mayReveal = currentVersion > 0 && may("secret get");
  const actions = may("secret terms") && (
    <>
      {mayReveal && (
        <button type="button" onClick={() => action.run(() => edit(true))}>
          Reveal and edit
        </button>
      )}
      <button type="button" onClick={() => action.run(() => edit(false))}>
        New version
      </button>
    </>
  );
  return (
    <Panel title="Values" actions={actions}>
      <ActionFailure error={action.error} />
      <Empty>Clients cannot read the values outside the validity period.</Empty>
      {actions && mayReveal && <p class="muted">The audit log records Reveal as a read.</p>}
    </Panel>
  );
}

/** Writes new values and new dates at once. */
export function RenewalEditor(props: SecretDialogProps & Renewal) {
  const { path, managedKeys } = props.details;
  const conflict = useConflict(props);
  const [latest, setLatest] = useState<Schema["ReadMetadataResponse"]>();
  // A newer revision is used only once the user has been told about its version.
  const secret = latest?.currentVersion === conflict.cas ? latest.secret : props.secret;
  const save = async (data: string, fields: Params) => {
    const attributes = withValidity(secret.attributes, fields);
    if (invalidity(attributes) === "expired") {
      throw new Error("the new version would already be expired; set a later 'Valid until', or clear it");
    }
    const written = await conflict.write(() =>
      api.writeTyped({ path, attributes, revision: secret.revision }, data).catch(async (error) => {
        if (error.status === 409) setLatest(await api.metadata({ path }));
        throw error;
      }),
    );
    const kept = new Map(members(data));
    const lostKeys = props.values.map(([key]) => key).filter((key) => !kept.has(key));
    props.onChanged(saved({ version: written.secret.version, warning: written.warning, lostKeys }));
  };
  return (
    <SecretEditor
      managedKeys={managedKeys}
      initial={props.values}
      conflict={conflict}
      save={save}
      onClose={props.onClose}
    >
      <ValidityFields stored={props.secret.attributes} />
    </SecretEditor>
  );
}
