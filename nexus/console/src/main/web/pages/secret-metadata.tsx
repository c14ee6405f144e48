import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input, TextArea } from "../components/forms";
import { Facts, Panel } from "../components/layout";
import { RenewBy } from "../components/renewal";
import { Failure } from "../components/states";
import { fromField, toField, ValidityFields, withValidity } from "../components/validity-fields";
import { Identity, Labels, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { canonical } from "../lib/json";
import { useAction } from "../lib/load";
import type { Params } from "../lib/route";
import { sentence } from "../lib/text";
import { explicitRenewBy } from "../lib/validity";
import { keysOf, type SecretDialogProps, type SecretProps } from "./secret-context";

type Stored = Schema["ReadMetadataResponse"];

export function Metadata(secret: SecretProps) {
  const { details, asOf } = secret;
  const { attributes, customMetadata, readTime } = details;
  const [stored, setStored] = useState<Stored>();
  const action = useAction();
  const edit = async () => setStored(await api.metadata({ path: details.path }));
  const time = (value?: string | null) => value && <Time value={value} />;
  const labels = (map?: Record<string, string>) => Object.keys(map ?? {}).length > 0 && <Labels labels={map} />;
  const button = secret.capabilities.may("secret terms") && (
    <button type="button" onClick={() => action.run(edit)}>
      Edit metadata
    </button>
  );
  return (
    <Panel title="Metadata" actions={button}>
      <Failure error={action.error} />
      <Facts
        facts={{
          "Created (UTC)": time(details.createdTime),
          "Updated (UTC)": time(details.updatedTime),
          // The API returns the latest read for any point in time.
          "Last read (UTC)": !asOf && time(readTime),
          "Valid from (UTC)": time(attributes?.notBefore),
          "Valid until (UTC)": time(attributes?.expirationDate),
          "Renew by (UTC)": details.renewal?.renewBy && <RenewBy renewal={details.renewal} asOf={asOf} />,
          "Version lifetime": details.deleteVersionAfter,
          "Versions kept": details.maxVersions,
          "Check-and-set": details.casRequired && "Required",
          "Keys that are not secret": details.nonSecretKeys?.join(", "),
          Type: attributes?.type,
          Workload: attributes?.spiffeId && <Identity id={attributes.spiffeId} />,
          Labels: labels(attributes?.labels),
          Annotations: labels(attributes?.annotations),
          Custom: labels(customMetadata),
        }}
      />
      {stored && <Editor {...secret} stored={stored} onClose={() => setStored(undefined)} />}
    </Panel>
  );
}

function parseLabels(text: string): Record<string, string> | undefined {
  const labels = new Map<string, string>();
  for (const [index, line] of text.split("\n").entries()) {
    if (!line.trim()) continue;
    const [, key = "", value = ""] = /^([^=]*)=(.*)$/.exec(line)?.map((each) => each.trim()) ?? [];
    if (!key) throw new Error(`line ${index + 1} of the labels is not key=value`);
    if (labels.has(key)) throw new Error(`the label '${key}' appears twice; remove one`);
    labels.set(key, value);
  }
  return labels.size > 0 ? Object.fromEntries(labels) : undefined;
}

function Editor({ details, capabilities, stored, onChanged, reload, onClose }: SecretDialogProps & { stored: Stored }) {
  const { path } = details;
  const { settings } = stored;
  const marked = settings.nonSecretKeys ?? [];
  // Fixed while the dialog is open, because saving new dates can hide the secret's keys.
  const [keys] = useState([...new Set([...(capabilities.isAdministrator ? keysOf(details) : []), ...marked])].sort());
  // Follows the first of the two writes, so that Save can be repeated if the second fails.
  const [secret, setSecret] = useState(stored.secret);
  const run = async (values: Params) => {
    const attributes = { ...withValidity(secret.attributes, values), labels: parseLabels(values.labels ?? "") };
    const oldRenewBy = explicitRenewBy(secret.renewal);
    const renewBy = fromField(values.renewBy, oldRenewBy);
    const renewal = renewBy === oldRenewBy ? undefined : { renewBy, clearRenewBy: !renewBy };
    if (renewal || canonical(JSON.stringify(attributes)) !== canonical(JSON.stringify(secret.attributes))) {
      const written = (await api.writeTyped({ path, attributes, revision: secret.revision, ...renewal })).secret;
      setSecret(written);
      reload();
      if (renewBy && !explicitRenewBy(written.renewal)) throw new Error("to set a renewal date, upgrade all nodes");
    }
    const checked = keys.filter((_, index) => values[`key${index}`]);
    const nonSecretKeys = checked.filter((key) => !marked.includes(key));
    const secretKeys = marked.filter((key) => !checked.includes(key));
    const lifetime = values.lifetime?.trim();
    const deleteVersionAfter = lifetime === settings.deleteVersionAfter ? undefined : lifetime || "0";
    const { warnings } =
      deleteVersionAfter || nonSecretKeys.length > 0 || secretKeys.length > 0
        ? await api.writeMetadata({ path, deleteVersionAfter, nonSecretKeys, secretKeys })
        : { warnings: [] };
    onChanged({ title: "Saved the metadata", warnings: warnings.map(sentence) });
  };
  const labels = Object.entries(stored.secret.attributes.labels ?? {}).map(([key, value]) => `${key}=${value}`);
  return (
    <ActionDialog title="Edit metadata" submit="Save" run={run} onClose={onClose}>
      <TextArea label="Labels (key=value, one per line)" name="labels" defaultValue={labels.join("\n")} />
      <ValidityFields stored={stored.secret.attributes} />
      <Input
        label="Renew this version by (UTC); blocks no read"
        name="renewBy"
        type="datetime-local"
        step={1}
        defaultValue={toField(explicitRenewBy(stored.secret.renewal))}
      />
      <Input
        label="Lifetime of new versions"
        name="lifetime"
        placeholder="such as 720h; empty for no limit"
        defaultValue={settings.deleteVersionAfter}
      />
      {keys.length > 0 && (
        <fieldset>
          <legend>Keys that are not secret, which exposure reports ignore</legend>
          {keys.map((key, index) => (
            <Checkbox key={key} label={key} name={`key${index}`} defaultChecked={marked.includes(key)} />
          ))}
        </fieldset>
      )}
    </ActionDialog>
  );
}
