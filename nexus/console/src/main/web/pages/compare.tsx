// The dialog that compares two folders or two secrets, and copies chosen keys.
import { useState } from "preact/hooks";
import { LineNumbers } from "../components/changed-lines";
import { Checkbox, Form, Input } from "../components/forms";
import { Badge, Dialog } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { Failure, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { wrappable } from "../components/values";
import { type Comparison, compare, type KeyRow } from "../lib/compare";
import { copyKeys } from "../lib/copy-keys";
import { useAction, useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { count, showSpaces } from "../lib/text";
import type { SecretDialogProps } from "./secret-context";

const MAX_GAPS = 10;

/** `source` is a folder with its trailing slash. */
export function CompareButton({ source }: { source: string }) {
  const [opened, setOpened] = useState<string>();
  return (
    <>
      <button type="button" onClick={() => setOpened(source)}>
        Compare and promote
      </button>
      {opened === source && <CompareDialog source={source} onClose={() => setOpened(undefined)} />}
    </>
  );
}

export function CompareSecret({ details, onClose }: SecretDialogProps) {
  return <CompareDialog source={details.path} onClose={onClose} />;
}

function CompareDialog({ source, onClose }: { source: string; onClose(): void }) {
  const [request, setRequest] = useState<{ fields: Params; attempt: number }>();
  const label = source.endsWith("/") ? "Destination folder" : "Destination secret";
  return (
    <Dialog title={`Compare and promote ${showSpaces(source)}`} onClose={onClose}>
      <Form
        class="filters comparison"
        onSubmit={(fields) => setRequest({ fields, attempt: (request?.attempt ?? 0) + 1 })}
      >
        <Input
          label={label}
          name="target"
          onInput={() => setRequest(undefined)}
          class="mono"
          required
          wide
          defaultValue={source.replace(/[^/]+\/$/, "")}
        />
        <Checkbox label="Also compare values" name="values" />
        <button type="submit">Compare</button>
      </Form>
      <p class="muted">
        Only the versions in the table are copied. No value is shown. If you compare values or copy keys, the audit log
        records a read of both secrets, and incidents count you as knowing them.
      </p>
      {request && <Result key={request.attempt} source={source} fields={request.fields} />}
      <div class="row">
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

function Result({ source, fields: { target = "", values } }: { source: string; fields: Params }) {
  const [copied, setCopied] = useState<string[]>([]);
  const [copies, setCopies] = useState(0);
  const load = useLoad(copies, (signal) => compare(source, target, Boolean(values), signal));
  const action = useAction();
  const copy = (rows: KeyRow[]) =>
    action.run(() =>
      copyRows(rows, (line) => setCopied((lines) => [...lines, line])).finally(() => setCopies(copies + 1)),
    );
  return (
    <>
      {copied.length > 0 && (
        <Notice tone="info">
          {copied.map((line) => (
            <div key={line}>{line}</div>
          ))}
        </Notice>
      )}
      <Failure error={action.error} />
      <Loaded load={load}>{(comparison) => <Differences {...comparison} busy={action.busy} onCopy={copy} />}</Loaded>
    </>
  );
}

/** Writes one version for each secret, and stops at the first failure. */
async function copyRows(rows: KeyRow[], report: (line: string) => void): Promise<void> {
  for (const pair of new Set(rows.map((row) => row.pair))) {
    const keys = rows.filter((row) => row.pair === pair).flatMap((row) => row.key ?? []);
    try {
      const { warning } = await copyKeys(pair, keys);
      const copied = `Copied ${keys.join(", ")} of version ${pair.from?.version} to ${pair.destination}.`;
      report(warning ? `${copied} Warning: ${warning}.` : copied);
    } catch (error) {
      throw new Error(`copying stopped at ${pair.destination}: ${(error as Error).message}`);
    }
  }
}

function Differences(props: Comparison & { busy: boolean; onCopy(rows: KeyRow[]): void }) {
  const { source, destination, rows, gaps } = props;
  const [checked, setChecked] = useState<KeyRow[]>([]);
  const chosen = checked.filter((row) => rows.includes(row));
  const shown = [
    ...rows.filter(({ state }) => state !== "same" && state !== "not compared"),
    ...rows.filter(({ state }) => state === "not compared"),
  ];
  const replaced = chosen.filter(({ state }) => state !== "only in source").length;
  const managed = chosen.flatMap(({ pair, key }) => pair.to?.managedKeys?.filter((each) => each === key) ?? []);
  const choice = (row: KeyRow) => {
    const label = row.state === "only in source" ? "Add" : "Replace";
    return (
      canCopy(row) && (
        <Checkbox
          label={label}
          aria-label={`${label} ${row.key} in ${row.pair.destination}`}
          checked={chosen.includes(row)}
          onChange={() => setChecked(chosen.includes(row) ? chosen.filter((each) => each !== row) : [...chosen, row])}
        />
      )
    );
  };
  return (
    <Form class="stack comparison" onSubmit={() => chosen.length > 0 && props.onCopy(chosen)}>
      {gaps.length > 0 && (
        <Notice tone="warning" title="The comparison is incomplete">
          {gaps.slice(0, MAX_GAPS).map((gap) => (
            <div key={gap}>Not compared: {gap}.</div>
          ))}
          {gaps.length > MAX_GAPS && `To see the other ${gaps.length - MAX_GAPS}, run 'spike secret diff -r'.`}
        </Notice>
      )}
      <Table
        rows={shown}
        empty={gaps.length > 0 ? "What was not compared may differ." : "Both have the same keys and values."}
        columns={{
          ...(source.endsWith("/") && { Secret: ({ pair }: KeyRow) => <code>{wrappable(pair.name)}</code> }),
          Key: ({ key }) => (key === undefined ? "Whole secret" : <code>{showSpaces(key)}</code>),
          [`From ${showSpaces(source)}`]: (row: KeyRow) => <Side row={row} side={0} />,
          [`To ${showSpaces(destination)}`]: (row: KeyRow) => <Side row={row} side={1} />,
          Versions: ({ pair: { from, to } }) => (
            <span class="nowrap">
              source {from?.version || "none"}, destination {to?.version || "none"}
            </span>
          ),
          Copy: choice,
        }}
      />
      <ConfirmManagedKeys keys={managed} />
      {shown.some(canCopy) && (
        <div class="row">
          <button type="submit" class="primary" aria-disabled={props.busy || chosen.length === 0}>
            Copy {count(chosen.length, "key")}
          </button>
          <span class="muted" role="status">
            {replaced > 0 && `This replaces ${count(replaced, "value")}. `}The destination keeps its other keys.
          </span>
        </div>
      )}
    </Form>
  );
}

function canCopy({ pair: { from, to }, key, state }: KeyRow): boolean {
  return key !== undefined && state !== "only in destination" && Boolean(from?.readable && (!to || to.readable));
}

function Side({ row: { state, lines }, side }: { row: KeyRow; side: 0 | 1 }) {
  if (state === (side === 0 ? "only in destination" : "only in source")) return <Badge tone="bad">missing</Badge>;
  if (state === "not compared") return <span class="muted">value not compared</span>;
  if (state !== "differs") return <Badge>present</Badge>;
  return (
    <>
      <Badge tone="warning">differs</Badge>
      <LineNumbers lines={lines?.[side]} />
    </>
  );
}
