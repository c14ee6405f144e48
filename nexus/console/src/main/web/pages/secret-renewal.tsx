import { useState } from "preact/hooks";
import { focusHeading, Panel } from "../components/layout";
import { Empty, Failure } from "../components/states";
import { ValidityFields, withValidity } from "../components/validity-fields";
import { api, type Schema } from "../lib/api";
import { type Member, members } from "../lib/json";
import { useAction } from "../lib/load";
import type { Params } from "../lib/route";
import { invalidity } from "../lib/validity";
import { type SecretProps, saved } from "./secret-context";
import { SecretEditor } from "./secret-editor";

/** Takes the place of the values while a secret is outside its validity period. */
export function SecretRenewal({ details, capabilities: { may }, onChanged }: SecretProps) {
  const { path, currentVersion } = details;
  const [current, setCurrent] = useState<{ secret: Schema["SecretInfo"]; values: Member[] }>();
  const action = useAction();
  const edit = async (reveal: boolean) => {
    const { secret, data } = reveal
      ? await api.readIgnoringValidity(path)
      : { ...(await api.metadata({ path })), data: "null" };
    setCurrent({ secret, values: members(data) });
  };
  const close = () => {
    setCurrent(undefined);
    focusHeading();
  };
  if (current) {
    const { secret, values } = current;
    const save = async (data: string, fields: Params) => {
      const attributes = withValidity(secret.attributes, fields);
      if (invalidity(attributes) === "expired") {
        throw new Error("the new version would already be expired; set a later 'Valid until', or clear it");
      }
      const written = await api.writeTyped({ path, attributes, revision: secret.revision }, data);
      const kept = new Map(members(data));
      const lostKeys = values.map(([key]) => key).filter((key) => !kept.has(key));
      close();
      onChanged(saved({ version: written.secret.version, warning: written.warning, lostKeys }));
    };
    return (
      <Panel title="New version">
        <SecretEditor managedKeys={details.managedKeys} initial={values} save={save} onCancel={close}>
          <ValidityFields stored={secret.attributes} />
        </SecretEditor>
      </Panel>
    );
  }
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
      <Failure error={action.error} />
      <Empty>Clients cannot read the values outside the validity period.</Empty>
      {actions && mayReveal && <p class="muted">The audit log records Reveal as a read.</p>}
    </Panel>
  );
}
