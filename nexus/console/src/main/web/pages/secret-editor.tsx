import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ActionForm } from "../components/action-dialog";
import { EnvFileInput } from "../components/env-file";
import { Checkbox, Choice, Input, TextArea } from "../components/forms";
import { Heading } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { usePermission } from "../components/permission";
import { api } from "../lib/api";
import { loadCapabilities } from "../lib/caller";
import { isString, type Member, toObject, toText, typeOf } from "../lib/json";
import { checkNewPath } from "../lib/paths";
import { navigate, type Params, type Route } from "../lib/route";
import { random } from "../lib/session";
import { type Conflict, ConflictNotice, differs } from "./secret-conflict";
import { quoted } from "./secret-context";

interface Row {
  id: number;
  key: string;
  text: string;
  isJson: boolean;
  /** The stored JSON until the value is edited. A text area would change its line endings. */
  stored?: string;
}

let lastId = 0;

function toRow([key, json]: Member): Row {
  return { id: ++lastId, key, text: toText(json), isJson: !isString(json), stored: json };
}

function toJson({ text, isJson, stored }: Row): string {
  return stored ?? (isJson ? text : JSON.stringify(text));
}

function check(rows: Row[]): void {
  const keys = new Set<string>();
  for (const { key, text, isJson } of rows) {
    if (keys.has(key)) throw new Error(`the key '${key}' appears twice; rename or remove one`);
    keys.add(key);
    if (isJson && !typeOf(text)) {
      throw new Error(`the value of '${key}' is not valid JSON; correct it, or clear its JSON box`);
    }
  }
}

/** Applies the user's edits to a colleague's version. A key that both have changed needs a decision. */
function rebase(initial: Member[], rows: Row[], theirs: Map<string, string>) {
  const base = new Map(initial);
  const mine = new Map(rows.map((row) => [row.key, toJson(row)]));
  const edited = [...new Set([...base.keys(), ...mine.keys()])].filter((key) => base.get(key) !== mine.get(key));
  const clashes = edited.filter((key) => differs(base.get(key), theirs.get(key)) && mine.get(key) !== theirs.get(key));
  const merge = (fields: Params): Member[] => {
    const merged = new Map(theirs);
    for (const key of edited.filter((key) => fields[`keep ${key}`] !== "theirs")) {
      const json = mine.get(key);
      if (json === undefined) merged.delete(key);
      else merged.set(key, json);
    }
    return [...merged];
  };
  return { clashes, merge };
}

export function SecretEditor(props: {
  initial: Member[];
  managedKeys?: string[];
  conflict?: Conflict;
  disabled?: boolean;
  /** `fields` are the named inputs among the children. */
  save(data: string, fields: Params): Promise<void>;
  onClose(): void;
  children?: ComponentChildren;
}) {
  const { conflict } = props;
  const [initialRows] = useState(() => (props.initial.length > 0 ? props.initial : [["", '""'] as Member]).map(toRow));
  const [rows, setRows] = useState(initialRows);
  useLayoutEffect(() => document.querySelector<HTMLElement>(".panel form input")?.focus(), []);
  const theirs = conflict?.found?.values?.get(conflict.cas);
  const rebased = theirs && rebase(props.initial, rows, theirs);
  const save = (fields: Params) => {
    check(rows);
    return props.save(toObject(rebased?.merge(fields) ?? rows.map((row) => [row.key, toJson(row)])), fields);
  };
  // The Vault API can store an empty key.
  const needsKeys = props.initial.every(([key]) => key !== "");
  const change = (row: Row, changes: Partial<Row>) =>
    setRows(rows.map((each) => (each === row ? { ...row, ...changes } : each)));
  const setValue = (row: Row, changes: Partial<Row>) => change(row, { ...changes, stored: undefined });
  const isChanged = (key: string) => {
    const row = rows.find((each) => each.key === key);
    const old = new Map(props.initial).get(key);
    // Without initial values, the new version replaces ones that were not read.
    return props.initial.length === 0 || (row ? old === undefined || row.stored !== old : old !== undefined);
  };
  const addFromFile = (values?: Map<string, string>) =>
    values &&
    setRows((current) => [
      ...current.filter(({ key, text }) => (key || text) && !values.has(key)),
      ...[...values].map(([key, value]) => toRow([key, JSON.stringify(value)])),
    ]);
  return (
    <ActionForm
      submit="Save"
      disabled={props.disabled}
      isEdited={rows !== initialRows}
      run={save}
      onClose={props.onClose}
    >
      {props.children}
      {rows.map((row, index) => (
        <fieldset key={row.id} class="filters" aria-label={`Entry ${index + 1}`}>
          <Input
            label="Key"
            required={needsKeys}
            value={row.key}
            onInput={(e) => change(row, { key: e.currentTarget.value })}
          />
          <TextArea label="Value" value={row.text} onInput={(e) => setValue(row, { text: e.currentTarget.value })} />
          <Checkbox label="JSON" checked={row.isJson} onChange={() => setValue(row, { isJson: !row.isJson })} />
          <button type="button" onClick={() => setValue(row, { text: random(), isJson: false })}>
            Generate
          </button>
          <button type="button" onClick={() => setRows(rows.filter((each) => each !== row))}>
            Remove
          </button>
        </fieldset>
      ))}
      <div class="row">
        <button type="button" onClick={() => setRows([...rows, toRow(["", '""'])])}>
          Add key
        </button>
      </div>
      <EnvFileInput onRead={addFromFile} />
      <ConfirmManagedKeys keys={props.managedKeys?.filter(isChanged)} />
      {conflict && <ConflictNotice conflict={conflict} keys={rebased && []} />}
      {rebased && <p>Saving applies your edits to version {conflict?.cas}, and keeps its other changes.</p>}
      {rebased?.clashes.map((key) => (
        <Choice
          key={`${conflict?.cas} ${key}`}
          legend={`You have both changed ${quoted([key])}`}
          name={`keep ${key}`}
          options={{ theirs: "Keep theirs", mine: "Overwrite with mine" }}
        />
      ))}
    </ActionForm>
  );
}

export function NewSecretPage({ route }: { route: Route }) {
  const { prefix = "" } = route.params;
  const [path, setPath] = useState(prefix);
  const permission = usePermission(path, "secret put", "You may not write to this path.");
  const [managed, setManaged] = useState<{ path: string; keys: string[] }>();
  const created = useRef<string>();
  const create = async (data: string) => {
    checkNewPath(path);
    const { may } = await loadCapabilities(path);
    if (!may("secret put")) throw new Error("not saved: choose a path that you may write to");
    // A deleted secret keeps its rule.
    if (managed?.path !== path && may("secret metadata")) {
      const { managedKeys: keys, currentVersion } = (await api.findMetadata(path)) ?? {};
      if (keys && currentVersion === 0) {
        setManaged({ path, keys });
        throw new Error("not saved yet: confirm the change to the managed keys");
      }
    }
    await api.write(path, data, 0);
    created.current = path;
  };
  return (
    <>
      <Heading title="New secret" />
      <div class="panel">
        <SecretEditor
          initial={[]}
          managedKeys={managed?.path === path ? managed.keys : undefined}
          save={create}
          disabled={permission.isRefused}
          onClose={() =>
            created.current ? navigate("secret", { path: created.current }) : navigate("secrets", { prefix })
          }
        >
          <Input label="Path" required value={path} onInput={(event) => setPath(event.currentTarget.value)} />
          {permission.notice}
        </SecretEditor>
      </div>
    </>
  );
}
