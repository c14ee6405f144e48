import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input, TextArea } from "../components/forms";
import { Facts, Panel } from "../components/layout";
import { RenewBy } from "../components/renewal";
import { ActionFailure } from "../components/states";
import { fromField, toField, ValidityFields, withValidity } from "../components/validity-fields";
import { Identity, Labels, Time } from "../components/values";
import { useAction } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { canonical } from "../lib/json";
import type { Params } from "../lib/route";
import { explicitRenewBy } from "../lib/validity";
import { keysOf, type SecretDialogProps, type SecretProps } from "./secret-context";

type Stored = Schema["ReadMetadataResponse"];
type EditorProps = SecretDialogProps & { stored: Stored };

export function Metadata(secret: SecretProps) {
  const { details, asOf } = secret;
  const { attributes, customMetadata, readTime } = details;
  const [open, setOpen] = useState<{ Editor: ComponentType<EditorProps>; stored: Stored }>();
  const action = useAction();
  const edit = (Editor: ComponentType<EditorProps>) =>
    action.run(async () => setOpen({ Editor, stored: await api.metadata({ path: details.path }) }));
  const time = (value?: string | null) => value && <Time value={value} />;
  const labels = (map?: Record<string, string>) => Object.keys(map ?? {}).length > 0 && <Labels labels={map} />;
  // Each form is one write, so that it is saved whole or not at all.
  const buttons = secret.capabilities.may("secret terms") && (
    <>
      <button type="button" onClick={() => edit(AttributesEditor)}>
        Edit metadata
      </button>
      <button type="button" onClick={() => edit(SettingsEditor)}>
        Edit settings
      </button>
    </>
  );
  return (
    <Panel title="Metadata" actions={buttons}>
      <ActionFailure error={action.error} />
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
      {open && <open.Editor {...secret} stored={open.stored} onClose={() => setOpen(undefined)} />}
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

function formatLabels(labels: Record<string, string> = {}): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join("\n");
}

/**
 * Applies the fields that the user has edited to the latest metadata. It refuses once to replace someone else's change
 * to such a field. `toFields` gives the texts of the fields that `names` names.
 */
function useEdits({ details, stored }: EditorProps, names: Params, toFields: (stored: Stored) => Params) {
  const [seen, setSeen] = useState(stored);
  return async (entered: Params) => {
    const latest = await api.metadata({ path: details.path });
    const [initial, known, current] = [toFields(stored), toFields(seen), toFields(latest)];
    const edited = Object.keys(names).filter((name) => entered[name] !== initial[name]);
    const clashes = edited.filter((name) => current[name] !== known[name] && current[name] !== entered[name]);
    setSeen(latest);
    if (clashes.length > 0) {
      const changes = clashes.map((name) => `${names[name]} to '${current[name]}'`).join(", and ");
      throw new Error(`not saved: another request has changed ${changes}. To overwrite that, save again`);
    }
    return { latest, values: { ...current, ...Object.fromEntries(edited.map((name) => [name, entered[name]])) } };
  };
}

function AttributesEditor(props: EditorProps) {
  const { details, stored } = props;
  const [version, setVersion] = useState(stored.currentVersion);
  const applyEdits = useEdits(
    props,
    { labels: "the labels", from: "'Valid from'", until: "'Valid until'", renewBy: "the renewal date" },
    ({ secret }) => ({
      labels: formatLabels(secret.attributes.labels),
      from: toField(secret.attributes.notBefore),
      until: toField(secret.attributes.expirationDate),
      renewBy: toField(explicitRenewBy(secret.renewal)),
    }),
  );
  const run = async (entered: Params) => {
    // A date field omits zero seconds.
    const texts = Object.entries(entered).map(([name, text]) => [name, text?.replace(/T\d\d:\d\d$/, "$&:00")]);
    const { latest, values } = await applyEdits({
      ...Object.fromEntries(texts),
      labels: formatLabels(parseLabels(entered.labels ?? "")),
    });
    const { secret } = latest;
    const attributes = { ...withValidity(secret.attributes, values), labels: parseLabels(values.labels ?? "") };
    const oldRenewBy = explicitRenewBy(secret.renewal);
    const renewBy = fromField(values.renewBy, oldRenewBy);
    const renewal = renewBy === oldRenewBy ? undefined : { renewBy, clearRenewBy: !renewBy };
    if (renewal && latest.currentVersion !== version) {
      setVersion(latest.currentVersion);
      throw new Error("not saved: another version is now current. To give it this renewal date, save again");
    }
    if (renewal || canonical(JSON.stringify(attributes)) !== canonical(JSON.stringify(secret.attributes))) {
      const written = await api.writeTyped({ path: details.path, attributes, revision: secret.revision, ...renewal });
      if (renewBy && !explicitRenewBy(written.secret.renewal)) {
        throw new Error("everything but the renewal date was saved; to set that, upgrade all nodes");
      }
    }
    props.onChanged({ title: "Saved the metadata" });
  };
  return (
    <ActionDialog title="Edit metadata" submit="Save" run={run} onClose={props.onClose}>
      <TextArea
        label="Labels (key=value, one per line)"
        name="labels"
        defaultValue={formatLabels(stored.secret.attributes.labels)}
      />
      <ValidityFields stored={stored.secret.attributes} />
      <Input
        label="Renew this version by (UTC); blocks no read"
        name="renewBy"
        type="datetime-local"
        step={1}
        defaultValue={toField(explicitRenewBy(stored.secret.renewal))}
      />
    </ActionDialog>
  );
}

function SettingsEditor(props: EditorProps) {
  const { details, capabilities } = props;
  const { settings } = props.stored;
  const marked = settings.nonSecretKeys ?? [];
  const [keys] = useState([...new Set([...(capabilities.isAdministrator ? keysOf(details) : []), ...marked])].sort());
  const applyEdits = useEdits(props, { lifetime: "the lifetime" }, (stored) => ({
    lifetime: stored.settings.deleteVersionAfter,
  }));
  const run = async (entered: Params) => {
    const checked = keys.filter((_, index) => entered[`key${index}`]);
    const nonSecretKeys = checked.filter((key) => !marked.includes(key));
    const secretKeys = marked.filter((key) => !checked.includes(key));
    // The API has no unit for days, and reports hours with minutes and seconds.
    const lifetime = entered.lifetime
      ?.trim()
      .replace(/^([1-9]\d*)([dh])$/, (_, n, unit) => `${unit === "d" ? n * 24 : n}h0m0s`);
    const { latest, values } = await applyEdits({ lifetime });
    const deleteVersionAfter =
      values.lifetime === latest.settings.deleteVersionAfter ? undefined : values.lifetime || "0";
    const { warnings } =
      deleteVersionAfter || nonSecretKeys.length > 0 || secretKeys.length > 0
        ? await api.writeMetadata({ path: details.path, deleteVersionAfter, nonSecretKeys, secretKeys })
        : { warnings: [] };
    props.onChanged({ title: "Saved the settings", warnings });
  };
  return (
    <ActionDialog title="Edit settings" submit="Save" run={run} onClose={props.onClose}>
      <Input
        label="Lifetime of new versions"
        name="lifetime"
        placeholder="such as 30d or 12h; empty for no limit"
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
