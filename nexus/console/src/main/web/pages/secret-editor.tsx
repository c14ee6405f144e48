import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { EnvFileInput } from "../components/env-file";
import { Checkbox, Form, Input, TextArea } from "../components/forms";
import { Heading } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { Failure, Notice } from "../components/states";
import { api } from "../lib/api";
import { loadCapabilities } from "../lib/caller";
import { isString, type Member, toObject, toText } from "../lib/json";
import { useAction, useLoad } from "../lib/load";
import { metadata } from "../lib/move";
import { checkNewPath } from "../lib/paths";
import { navigate, type Params, type Route } from "../lib/route";
import { random } from "../lib/session";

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

function toData(rows: Row[]): string {
  const keys = new Set<string>();
  return toObject(
    rows.map(({ key, text, isJson, stored }) => {
      if (keys.has(key)) throw new Error(`the key '${key}' appears twice; rename or remove one`);
      keys.add(key);
      try {
        if (isJson) JSON.parse(text);
      } catch {
        // The parser's message would quote the value.
        throw new Error(`the value of '${key}' is not valid JSON; correct it, or clear its JSON box`);
      }
      return [key, stored ?? (isJson ? text : JSON.stringify(text))];
    }),
  );
}

export function SecretEditor(props: {
  initial: Member[];
  managedKeys?: string[];
  /** `fields` are the named inputs among the children. */
  save(data: string, fields: Params): Promise<void>;
  onCancel(): void;
  children?: ComponentChildren;
}) {
  const [rows, setRows] = useState(() =>
    (props.initial.length > 0 ? props.initial : [["", '""'] as Member]).map(toRow),
  );
  const action = useAction();
  useLayoutEffect(() => document.querySelector<HTMLElement>("form.editor input")?.focus(), []);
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
    <Form class="stack editor" onSubmit={(fields) => action.run(async () => props.save(toData(rows), fields))}>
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
      <EnvFileInput onRead={addFromFile} />
      <ConfirmManagedKeys keys={props.managedKeys?.filter(isChanged)} />
      <Failure error={action.error} />
      <div class="row">
        <button type="submit" class="primary" aria-disabled={action.busy}>
          Save
        </button>
        <button type="button" onClick={() => setRows([...rows, toRow(["", '""'])])}>
          Add key
        </button>
        <button type="button" onClick={props.onCancel}>
          Cancel
        </button>
      </div>
    </Form>
  );
}

export function NewSecretPage({ route }: { route: Route }) {
  const { prefix = "" } = route.params;
  const [path, setPath] = useState(prefix);
  const [entered, setEntered] = useState("");
  const isDenied = useLoad(entered, async (signal) =>
    entered ? !(await loadCapabilities(entered, signal)).may("secret put") : false,
  ).data;
  const [managed, setManaged] = useState<{ path: string; keys: string[] }>();
  const create = async (data: string) => {
    checkNewPath(path);
    // A deleted secret keeps its rule.
    if (managed?.path !== path && (await loadCapabilities(path)).may("secret metadata")) {
      const { managedKeys: keys, currentVersion } = await metadata(path);
      if (keys && currentVersion === 0) return setManaged({ path, keys });
    }
    await api.write(path, data, 0);
    navigate("secret", { path });
  };
  return (
    <>
      <Heading title="New secret" />
      <div class="panel">
        <SecretEditor
          initial={[]}
          managedKeys={managed?.path === path ? managed.keys : undefined}
          save={create}
          onCancel={() => navigate("secrets", { prefix })}
        >
          <Input
            label="Path"
            required
            value={path}
            onInput={(event) => setPath(event.currentTarget.value)}
            onBlur={() => setEntered(path)}
          />
          {isDenied && entered === path && <Notice tone="warning">You may not write to this path.</Notice>}
        </SecretEditor>
      </div>
    </>
  );
}
