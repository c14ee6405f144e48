// Dialogs that change some keys of a secret without reading it.

import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { EnvFileInput } from "../components/env-file";
import { Checkbox, Choice, Input, TextArea } from "../components/forms";
import { Badge } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { Notice } from "../components/states";
import { Table } from "../components/tables";
import { api } from "../lib/api";
import { toObject, typeOf } from "../lib/json";
import type { Params } from "../lib/route";
import { random } from "../lib/session";
import { count } from "../lib/text";
import { ConflictNotice, useConflict } from "./secret-conflict";
import { keysOf, quoted, type SecretDialogProps, saved } from "./secret-context";

/** Adds a key if `name` is undefined. `type` is the JSON type of its value, if the user has seen that. */
export function KeyDialog(props: SecretDialogProps & { name?: string; type?: string }) {
  const { details, name, type } = props;
  const { path } = details;
  const conflict = useConflict(props);
  const [key, setKey] = useState(name ?? "");
  const [value, setValue] = useState("");
  const entered = typeOf(value) ?? "string";
  const run = async ({ storeAs }: Params) => {
    if (name === undefined && keysOf(conflict.base).includes(key)) {
      throw new Error(`the key '${key}' exists; cancel, and choose Change next to it`);
    }
    if (name === undefined && key !== key.trim()) throw new Error("the key starts or ends with white space; remove it");
    // A merge patch would merge an object into the old value, and remove a key for null.
    if (storeAs === "json" && (entered === "object" || entered === "null")) {
      throw new Error("to set an object or null, choose Reveal and then Edit");
    }
    const data = toObject([[key, storeAs === "json" ? value : JSON.stringify(value)]]);
    props.onChanged(saved(await conflict.write((cas) => (cas > 0 ? api.mergePatch : api.write)(path, data, cas))));
  };
  const title = name === undefined ? "Add a key" : `Change ${quoted([name])}`;
  return (
    <ActionDialog title={title} submit="Save" isEdited={value !== ""} run={run} onClose={props.onClose}>
      {name === undefined && (
        <Input label="Key" required value={key} onInput={(event) => setKey(event.currentTarget.value)} />
      )}
      <TextArea label="New value" required value={value} onInput={(event) => setValue(event.currentTarget.value)} />
      <div class="row">
        <button type="button" onClick={() => setValue(random())}>
          Generate
        </button>
      </div>
      {/* Finding the old value's type would be a read, so the user chooses if it is unknown. */}
      {entered !== "string" && (
        <Choice
          legend={type ? `Type (the current value is a JSON ${type})` : "Type"}
          name="storeAs"
          options={{ text: "Text", json: `JSON ${entered}` }}
          initial={name === undefined || type === "string" ? "text" : type && "json"}
        />
      )}
      {value && type && type !== "string" && entered === "string" && (
        <Checkbox label={`Replace a JSON ${type} with text`} required />
      )}
      {conflict.cas > 0 && (
        <p class="muted">This writes a new version with the other keys of version {conflict.cas}. No value is read.</p>
      )}
      <ConfirmManagedKeys keys={details.managedKeys?.filter((each) => each === key)} />
      <ConflictNotice conflict={conflict} keys={[key]} />
    </ActionDialog>
  );
}

export function RemoveKeyDialog(props: SecretDialogProps & { name: string }) {
  const { details, name } = props;
  const conflict = useConflict(props);
  const remove = (cas: number) => api.writeValues({ path: details.path, cas, patch: true, removedKeys: [name] });
  const run = async () => props.onChanged(saved(await conflict.write(remove)));
  return (
    <ActionDialog
      title={`Remove ${quoted([name])}?`}
      submit="Remove key"
      danger
      disabled={conflict.cas === 0}
      run={run}
      onClose={props.onClose}
    >
      {conflict.cas > 0 && <p>This writes a new version with the other keys of version {conflict.cas}.</p>}
      <ConfirmManagedKeys keys={details.managedKeys?.filter((each) => each === name)} />
      <ConflictNotice conflict={conflict} keys={[name]} />
    </ActionDialog>
  );
}

export function ImportDialog(props: SecretDialogProps) {
  const { path } = props.details;
  const conflict = useConflict(props);
  const { cas } = conflict;
  const [values, setValues] = useState<Map<string, string>>();
  const [replace, setReplace] = useState(false);
  const existing = keysOf(conflict.found?.details ?? conflict.base);
  const removed = replace && values ? existing.filter((key) => !values.has(key)) : [];
  const run = async () => {
    if (!values) throw new Error("choose a valid .env file");
    const request = { path, cas, patch: cas > 0 && !replace, values: Object.fromEntries(values) };
    props.onChanged(saved(await conflict.write(() => api.writeValues(request))));
  };
  const effect = (key: string) => {
    if (!values?.has(key)) return replace ? <Badge tone="bad">removed</Badge> : <Badge>kept</Badge>;
    return existing.includes(key) ? <Badge tone="warning">replaced</Badge> : <Badge tone="good">set</Badge>;
  };
  return (
    <ActionDialog title="Import a .env file" submit="Import" run={run} onClose={props.onClose}>
      <EnvFileInput onRead={setValues} />
      {cas > 0 && (
        <Checkbox
          label="Remove keys that are not in the file"
          checked={replace}
          onChange={() => setReplace(!replace)}
        />
      )}
      {removed.length > 0 && <Notice tone="warning" title={`This removes ${count(removed.length, "key")}`} />}
      {values && cas > 0 && existing.length === 0 && (
        <Notice tone="warning">
          The existing keys are not visible, so this may replace {replace && "or remove "}some.
        </Notice>
      )}
      {values && (
        <Table
          rows={[...new Set([...removed, ...values.keys(), ...existing])]}
          empty=""
          columns={{ Key: (key) => <code>{key}</code>, "In the new version": effect }}
        />
      )}
      <ConfirmManagedKeys keys={props.details.managedKeys?.filter((each) => replace || values?.has(each))} />
      <ConflictNotice conflict={conflict} keys={replace ? undefined : [...(values?.keys() ?? [])]} />
    </ActionDialog>
  );
}
