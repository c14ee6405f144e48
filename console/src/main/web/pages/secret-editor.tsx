import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Checkbox, Form, Input } from "../components/forms";
import { Heading } from "../components/layout";
import { Failure } from "../components/states";
import { api } from "../lib/api";
import { isString, type Member, toObject, toText } from "../lib/json";
import { useAction } from "../lib/load";
import { navigate, type Route } from "../lib/route";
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
  save(data: string): Promise<void>;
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
  return (
    <Form class="stack editor" onSubmit={() => action.run(async () => props.save(toData(rows)))}>
      {props.children}
      {rows.map((row, index) => (
        <fieldset key={row.id} class="filters" aria-label={`Entry ${index + 1}`}>
          <Input
            label="Key"
            required={needsKeys}
            value={row.key}
            onInput={(e) => change(row, { key: e.currentTarget.value })}
          />
          <div class="field wide">
            <label for={`value-${row.id}`}>Value</label>
            <textarea
              id={`value-${row.id}`}
              class="mono"
              rows={1}
              autocomplete="off"
              spellcheck={false}
              value={row.text}
              onInput={(event) => setValue(row, { text: event.currentTarget.value })}
            />
          </div>
          <Checkbox label="JSON" checked={row.isJson} onChange={() => setValue(row, { isJson: !row.isJson })} />
          <button type="button" onClick={() => setValue(row, { text: random(), isJson: false })}>
            Generate
          </button>
          <button type="button" onClick={() => setRows(rows.filter((each) => each !== row))}>
            Remove
          </button>
        </fieldset>
      ))}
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
  const create = async (data: string) => {
    // The API accepts these for SPIKE's Go clients. Here the user has most likely left the folder as the path.
    if (/^\/|\/$/.test(path))
      throw new Error("the path must start with a folder or name, and end with a name, not '/'");
    await api.write(path, data, 0);
    navigate("secret", { path });
  };
  return (
    <>
      <Heading title="New secret" />
      <div class="panel">
        <SecretEditor initial={[]} save={create} onCancel={() => navigate("secrets", { prefix })}>
          <Input label="Path" required value={path} onInput={(event) => setPath(event.currentTarget.value)} />
        </SecretEditor>
      </div>
    </>
  );
}
