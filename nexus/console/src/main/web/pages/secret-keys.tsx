// Dialogs that change some keys of a secret without reading it.

import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { EnvFileInput } from "../components/env-file";
import { Checkbox, Input, TextArea } from "../components/forms";
import { Badge } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { Table } from "../components/tables";
import { api, type Schema } from "../lib/api";
import { ApiError } from "../lib/http";
import { toObject } from "../lib/json";
import type { Params } from "../lib/route";
import { random } from "../lib/session";
import { keysOf, type SecretDialogProps, saved } from "./secret-context";

/** After a conflict the dialog keeps its input, and the next attempt is based on the other writer's version. */
async function save(props: SecretDialogProps, write: Promise<Schema["WriteSecretAnswer"]>): Promise<void> {
  try {
    props.onChanged(saved(await write));
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 409)) throw error;
    props.reload();
    throw new Error("not saved: someone has just changed this secret. Try again to apply your change to that version");
  }
}

/** A merge patch would merge an object into the old value, and remove a key for null. */
function checkPatchable(json: string): void {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    // The parser's message would quote the value.
    throw new Error("the value is not valid JSON; correct it, or clear the JSON box");
  }
  if (typeof value === "object" && !Array.isArray(value)) {
    throw new Error("to set an object or null, choose Reveal and then Edit");
  }
}

/** Adds a key if `name` is undefined. */
export function KeyDialog(props: SecretDialogProps & { name?: string }) {
  const { details, name } = props;
  const { path, currentVersion: cas } = details;
  const [key, setKey] = useState(name ?? "");
  const [value, setValue] = useState("");
  const run = async ({ isJson }: Params) => {
    if (name === undefined && keysOf(details).includes(key)) {
      throw new Error(`the key '${key}' exists; cancel, and choose Change next to it`);
    }
    if (isJson) checkPatchable(value);
    await save(
      props,
      isJson
        ? api.mergePatch(path, toObject([[key, value]]), cas)
        : api.writeValues({ path, cas, patch: true, values: { [key]: value } }),
    );
  };
  const title = name === undefined ? "Add a key" : `Change '${name}'`;
  return (
    <ActionDialog title={title} submit="Save" run={run} onClose={props.onClose}>
      {name === undefined && (
        <Input label="Key" required value={key} onInput={(event) => setKey(event.currentTarget.value)} />
      )}
      <TextArea label="New value" required value={value} onInput={(event) => setValue(event.currentTarget.value)} />
      <div class="row">
        <Checkbox label="JSON" name="isJson" />
        <button type="button" onClick={() => setValue(random())}>
          Generate
        </button>
      </div>
      <p class="muted">This writes a new version with the other keys of version {cas}. No value is read.</p>
      <ConfirmManagedKeys keys={props.details.managedKeys?.filter((each) => each === key)} />
    </ActionDialog>
  );
}

export function RemoveKeyDialog(props: SecretDialogProps & { name: string }) {
  const { path, currentVersion: cas } = props.details;
  const run = () => save(props, api.writeValues({ path, cas, patch: true, removedKeys: [props.name] }));
  return (
    <ActionDialog title={`Remove '${props.name}'?`} submit="Remove key" danger run={run} onClose={props.onClose}>
      <p>This writes a new version with the other keys of version {cas}.</p>
      <ConfirmManagedKeys keys={props.details.managedKeys?.filter((each) => each === props.name)} />
    </ActionDialog>
  );
}

export function ImportDialog(props: SecretDialogProps) {
  const { path, currentVersion: cas } = props.details;
  const [values, setValues] = useState<Map<string, string>>();
  const [replace, setReplace] = useState(false);
  const existing = keysOf(props.details);
  const run = async () => {
    if (!values) throw new Error("choose a valid .env file");
    await save(props, api.writeValues({ path, cas, patch: cas > 0 && !replace, values: Object.fromEntries(values) }));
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
      {values && (
        <Table
          rows={[...new Set([...values.keys(), ...existing])]}
          empty=""
          columns={{ Key: (key) => <code>{key}</code>, "In the new version": effect }}
        />
      )}
      <ConfirmManagedKeys keys={props.details.managedKeys?.filter((each) => replace || values?.has(each))} />
    </ActionDialog>
  );
}
