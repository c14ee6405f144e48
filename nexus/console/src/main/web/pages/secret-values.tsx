import { useLayoutEffect, useState } from "preact/hooks";
import { Badge, focusHeading, Panel } from "../components/layout";
import { ActionFailure, Notice } from "../components/states";
import { Table } from "../components/tables";
import { Hidden, RowButton } from "../components/values";
import { useAction } from "../lib/action";
import { announce } from "../lib/announce";
import { api } from "../lib/api";
import { ApiError } from "../lib/http";
import { isString, type Member, members, toText, typeOf } from "../lib/json";
import { showSpaces } from "../lib/text";
import { asOfHeader } from "../lib/time";
import { useConflict } from "./secret-conflict";
import { keysOf, type SecretDialogProps, type SecretProps, saved } from "./secret-context";
import { SecretEditor } from "./secret-editor";
import { KeyDialog, RemoveKeyDialog } from "./secret-keys";
import { InvalidValues, type Renewal, RenewalEditor } from "./secret-renewal";

/** `version` is 0 if none is live. */
type Props = SecretProps & { version: number };
type KeyChange = { name?: string; type?: string; remove?: false } | { name: string; remove: true };

export function SecretValues(props: Props & { isInvalid: boolean }) {
  // These outlive the version that is shown, so that a reload does not discard input.
  const [change, setChange] = useState<KeyChange>();
  const [edited, setEdited] = useState<Renewal | { values: Member[] }>();
  const onClose = () => setChange(undefined);
  if (edited) {
    const close = () => {
      setEdited(undefined);
      focusHeading();
    };
    return (
      <Panel title="New version">
        {"secret" in edited ? (
          <RenewalEditor {...props} {...edited} onClose={close} />
        ) : (
          <Editor {...props} {...edited} onClose={close} />
        )}
      </Panel>
    );
  }
  return (
    <>
      {props.isInvalid ? (
        <InvalidValues {...props} onEdit={setEdited} />
      ) : (
        <Values {...props} onEdit={(values) => setEdited({ values })} onChange={setChange} />
      )}
      {change &&
        (change.remove ? (
          <RemoveKeyDialog {...props} name={change.name} onClose={onClose} />
        ) : (
          <KeyDialog {...props} name={change.name} type={change.type} onClose={onClose} />
        ))}
    </>
  );
}

function Editor(props: SecretDialogProps & { values: Member[] }) {
  const { details, values, onClose } = props;
  const conflict = useConflict(props, values.length > 0);
  const save = async (data: string) =>
    props.onChanged(saved(await conflict.write((cas) => api.write(details.path, data, cas))));
  return (
    <SecretEditor
      managedKeys={details.managedKeys}
      initial={values}
      conflict={conflict}
      save={save}
      onClose={onClose}
    />
  );
}

/** Reads values on a click, keeps only those that are shown, and forgets them when they are hidden. */
function Values(props: Props & { onEdit(values: Member[]): void; onChange(change: KeyChange): void }) {
  const { details, version, asOf, onChange } = props;
  const { may } = props.capabilities;
  const [revealed, setRevealed] = useState<{ version: number; values: Member[]; isAll?: boolean }>();
  const [copied, setCopied] = useState<{ version: number; key: string }>();
  const action = useAction();
  const mayRead = version > 0 && may("secret get");
  const mayWrite = version === details.currentVersion && may("secret put");
  const shown = new Map(revealed?.version === version ? revealed.values : []);
  const all = revealed?.version === version && revealed.isAll ? revealed.values : undefined;
  useLayoutEffect(() => setRevealed((before) => (before?.version === version ? before : undefined)), [version]);

  /** Reads the current version, even if it is newer than the page, unless the user has selected another. */
  const read = async (key?: string) => {
    const wanted = version === details.currentVersion ? 0 : version;
    const found = await api.readVersion(details.path, wanted, { asOf: asOfHeader(asOf) }).catch((error) => {
      if (error instanceof ApiError && error.status === 404) props.reload();
      throw error;
    });
    if (found.version !== version) {
      props.reload();
      announce(<Notice tone="info" title={`The secret has changed: this is version ${found.version}`} />);
    }
    const values = members(found.data).filter(([name]) => key === undefined || name === key);
    if (key !== undefined && values.length === 0) throw new Error(`version ${found.version} has no key '${key}'`);
    return { version: found.version, values };
  };
  const copy = async (key: string) => {
    setCopied(undefined);
    const found = read(key);
    const blob = found.then(
      ({ values }) =>
        new Blob(
          values.map(([, json]) => toText(json)),
          { type: "text/plain" },
        ),
    );
    // Safari allows a write only during the click, so it starts before the value arrives.
    await Promise.all([blob, navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })])]);
    setCopied({ version: (await found).version, key });
  };
  const toggleAll = async () => setRevealed(all ? undefined : { ...(await read()), isAll: true });
  const toggle = async (key: string) => setRevealed(shown.has(key) ? undefined : await read(key));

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
        <RowButton
          label={copied?.key === key && copied.version === version ? "Copied" : "Copy"}
          of={key}
          onClick={() => action.run(() => copy(key))}
        />
      )}
      {mayWrite && (
        <RowButton
          label="Change"
          of={key}
          onClick={() => onChange({ name: key, type: typeOf(shown.get(key) ?? "") })}
        />
      )}
      {mayWrite && <RowButton label="Remove" of={key} onClick={() => onChange({ name: key, remove: true })} />}
    </div>
  );
  return (
    <Panel title={version ? `Values of version ${version}` : "Values"} actions={actions}>
      <ActionFailure error={action.error} />
      <Table
        rows={all ? [...shown.keys()] : keysOf(details, version)}
        empty={all ? "This version has no values." : version ? "No keys are visible." : "There is no current version."}
        columns={{
          Key: (key) => (
            <>
              <code>{showSpaces(key)}</code> {details.managedKeys?.includes(key) && <Badge>managed</Badge>}
            </>
          ),
          Value: (key) => {
            const json = shown.get(key);
            return (
              <>
                <Hidden json={json} />
                {json && !isString(json) && <Badge>JSON {typeOf(json)}</Badge>}
              </>
            );
          },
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
