import { useState } from "preact/hooks";
import { Badge, focusHeading, Panel } from "../components/layout";
import { Failure } from "../components/states";
import { Table } from "../components/tables";
import { Hidden, RowButton } from "../components/values";
import { api } from "../lib/api";
import { type Member, members, toText } from "../lib/json";
import { useAction } from "../lib/load";
import { asOfHeader } from "../lib/time";
import { keysOf, type SecretProps, saved } from "./secret-context";
import { SecretEditor } from "./secret-editor";
import { KeyDialog, RemoveKeyDialog } from "./secret-keys";

/** `version` is 0 if none is live. */
type Props = SecretProps & { version: number };
type KeyChange = { name?: string; remove?: false } | { name: string; remove: true };

export function SecretValues(props: Props) {
  // These outlive the version that is shown, so that a reload does not discard input.
  const [change, setChange] = useState<KeyChange>();
  const [edited, setEdited] = useState<{ values: Member[]; cas: number }>();
  const { details, version } = props;
  const onClose = () => setChange(undefined);
  if (edited) {
    const close = () => {
      setEdited(undefined);
      focusHeading();
    };
    const save = async (data: string) => {
      props.onChanged(saved(await api.write(details.path, data, edited.cas)));
      close();
    };
    return (
      <Panel title="New version">
        <SecretEditor managedKeys={details.managedKeys} initial={edited.values} onCancel={close} save={save} />
      </Panel>
    );
  }
  return (
    <>
      <Values key={version} {...props} onEdit={(values) => setEdited({ values, cas: version })} onChange={setChange} />
      {change &&
        (change.remove ? (
          <RemoveKeyDialog {...props} name={change.name} onClose={onClose} />
        ) : (
          <KeyDialog {...props} name={change.name} onClose={onClose} />
        ))}
    </>
  );
}

/** Reads values on a click, keeps only those that are shown, and forgets them when they are hidden. */
function Values(props: Props & { onEdit(values: Member[]): void; onChange(change: KeyChange): void }) {
  const { details, version, asOf, onChange } = props;
  const { may } = props.capabilities;
  const [all, setAll] = useState<Member[]>();
  const [one, setOne] = useState<Member>();
  const [copied, setCopied] = useState<string>();
  const action = useAction();
  const mayRead = version > 0 && may("secret get");
  const mayWrite = version === details.currentVersion && may("secret put");
  const shown = new Map(all ?? (one && [one]));

  const readAll = async () => members(await api.read(details.path, version, { asOf: asOfHeader(asOf) }));
  const read = async (key: string) => {
    const json = shown.get(key) ?? new Map(await readAll()).get(key);
    if (json === undefined) throw new Error(`version ${version} has no key '${key}'`);
    return json;
  };
  const copy = async (key: string) => {
    setCopied(undefined);
    const blob = read(key).then((json) => new Blob([toText(json)], { type: "text/plain" }));
    // Safari allows a write only during the click, so it starts before the value arrives.
    await Promise.all([blob, navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })])]);
    setCopied(key);
  };
  const toggleAll = async () => {
    setAll(all ? undefined : await readAll());
    setOne(undefined);
  };
  const toggle = async (key: string) => setOne(shown.has(key) ? undefined : [key, await read(key)]);

  const actions = (
    <>
      {mayRead && (
        <button type="button" onClick={() => action.run(toggleAll)}>
          {all ? "Hide" : "Reveal"}
        </button>
      )}
      {mayWrite && version > 0 && (
        <button type="button" onClick={() => onChange({})}>
          Add key
        </button>
      )}
      {mayWrite && (all || !version) && (
        <button type="button" onClick={() => props.onEdit(all ?? [])}>
          {version ? "Edit" : "New version"}
        </button>
      )}
    </>
  );
  const keyActions = (key: string) => (
    <div class="row">
      {mayRead && !all && (
        <RowButton label={shown.has(key) ? "Hide" : "Show"} of={key} onClick={() => action.run(() => toggle(key))} />
      )}
      {mayRead && (
        <RowButton label={copied === key ? "Copied" : "Copy"} of={key} onClick={() => action.run(() => copy(key))} />
      )}
      {mayWrite && <RowButton label="Change" of={key} onClick={() => onChange({ name: key })} />}
      {mayWrite && <RowButton label="Remove" of={key} onClick={() => onChange({ name: key, remove: true })} />}
    </div>
  );
  return (
    <Panel title={version ? `Values of version ${version}` : "Values"} actions={actions}>
      <Failure error={action.error} />
      <Table
        rows={all ? [...shown.keys()] : keysOf(details, version)}
        empty={all ? "This version has no values." : version ? "No keys are visible." : "There is no current version."}
        columns={{
          Key: (key) => (
            <>
              <code>{key}</code> {details.managedKeys?.includes(key) && <Badge>managed</Badge>}
            </>
          ),
          Value: (key) => <Hidden json={shown.get(key)} />,
          ...((mayRead || mayWrite) && { Actions: keyActions }),
        }}
      />
      {version > 0 && !all && (
        <p class="muted">
          {mayRead
            ? "The audit log records Reveal, Show and Copy as a read of all keys."
            : "You may not read the values."}
        </p>
      )}
    </Panel>
  );
}
