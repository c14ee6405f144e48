// The dialog that compares two folders or two secrets, and copies chosen keys.

import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { LineNumbers } from "../components/changed-lines";
import { Checkbox, Input } from "../components/forms";
import { Badge } from "../components/layout";
import { ConfirmManagedKeys } from "../components/managed-keys";
import { LastLoaded, Loading, Notice } from "../components/states";
import { Table } from "../components/tables";
import { wrappable } from "../components/values";
import type { Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { destinationOf, planCopy, runCopy } from "../lib/copy";
import { useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { count, showSpaces } from "../lib/text";
import type { SecretDialogProps } from "./secret-context";

const MAX_GAPS = 10;

type Pair = Schema["CompareResponsePair"] & { destination: string };
type KeyRow = Omit<Schema["CompareResponseKey"], "name"> & { pair: Pair; key?: string };

interface Comparison {
  source: string;
  destination: string;
  rows: KeyRow[];
  gaps: string[];
}

async function compare(
  request: Schema["CompareRequest"],
  signal: AbortSignal,
  onProgress: (secrets: number) => void,
): Promise<Comparison> {
  const { source, destination } = request;
  const pairs: Pair[] = [];
  const gaps = new Set<string>();
  let after: string[] | undefined;
  do {
    const page = await api.compare({ ...request, after }, { signal });
    pairs.push(...page.secrets.map((pair) => ({ ...pair, destination: destination + pair.name })));
    for (const gap of page.gaps) gaps.add(gap);
    onProgress(pairs.length);
    after = page.next;
  } while (after);
  if (pairs.length === 0) throw new Error(`no secrets that you may list were found at ${source} or ${destination}`);
  const rows = pairs.flatMap((pair) => pair.keys.map(({ name, ...row }) => ({ ...row, pair, key: name ?? undefined })));
  return { source, destination, rows, gaps: [...gaps] };
}

/** Copies only between the versions that were compared. */
async function copyKeys({ from, to, destination }: Pair, keys: string[]) {
  if (!from) throw new Error("the source does not exist");
  return runCopy(await planCopy({ source: from.path, destination, cas: to?.version ?? 0, keys }, from.version));
}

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

/** A choice outlasts a new comparison, unless a version has changed. */
function choiceOf({ pair: { destination, from, to }, key }: KeyRow): string {
  return JSON.stringify([destination, key, from?.version, to?.version]);
}

function CompareDialog({ source, onClose }: { source: string; onClose(): void }) {
  const [target, setTarget] = useState(source.replace(/[^/]+\/$/, ""));
  const [readsValues, setReadsValues] = useState(false);
  const [request, setRequest] = useState<{ target: string; readsValues: boolean; attempt: number }>();
  const [progress, setProgress] = useState("");
  const [checked, setChecked] = useState<string[]>([]);
  const [copied, setCopied] = useState<string[]>([]);
  const load = useLoad(request, async (signal) => {
    setProgress("");
    if (!request) return;
    const selection = { source, destination: destinationOf(source, request.target), values: request.readsValues };
    return compare(selection, signal, (done) => setProgress(` ${count(done, "secret")} so far`));
  });
  const rows = load.last?.rows ?? [];
  const chosen = rows.filter((row) => checked.includes(choiceOf(row)));
  const start = () => target && setRequest({ target, readsValues, attempt: (request?.attempt ?? 0) + 1 });
  const copyPair = async (pair: Pair) => {
    const keys = chosen.filter((row) => row.pair === pair).flatMap((row) => row.key ?? []);
    const { warning } = await copyKeys(pair, keys).catch((cause: Error) => {
      throw new Error(`copying stopped at ${pair.destination}: ${cause.message}`, { cause });
    });
    const line = `Copied ${keys.join(", ")} of version ${pair.from?.version} to ${pair.destination}.`;
    setCopied((lines) => [...lines, warning ? `${line} Warning: ${warning}.` : line]);
  };
  const copy = (_: Params, work: Work) =>
    work.each([...new Set(chosen.map((row) => row.pair))], copyPair).finally(load.reload);
  return (
    <ActionDialog
      title={`Compare and promote ${showSpaces(source)}`}
      submit={chosen.length > 0 && `Copy ${count(chosen.length, "key")}`}
      disabled={load.loading}
      staysOpen
      isEdited={chosen.length > 0}
      run={copy}
      onClose={onClose}
    >
      <div class="filters comparison">
        <Input
          label={source.endsWith("/") ? "Destination folder" : "Destination secret"}
          value={target}
          onInput={(event) => {
            setTarget(event.currentTarget.value);
            setRequest(undefined);
          }}
          onKeyDown={(event) => {
            if (event.key !== "Enter") return;
            event.preventDefault();
            start();
          }}
          class="mono"
          wide
        />
        <Checkbox label="Also compare values" checked={readsValues} onChange={() => setReadsValues(!readsValues)} />
        <button type="button" aria-disabled={!target} onClick={start}>
          Compare
        </button>
      </div>
      <p class="muted">
        Only the versions in the table are copied. No value is shown. If you compare values or copy keys, the audit log
        records a read of both secrets, and incidents count you as knowing them.
      </p>
      {request && load.loading && <Loading>{`Comparing${progress}…`}</Loading>}
      {request && (load.last || load.error) && (
        <LastLoaded load={load}>
          {(found) =>
            found && <Differences {...found} chosen={chosen} onChoose={(rows) => setChecked(rows.map(choiceOf))} />
          }
        </LastLoaded>
      )}
      {copied.length > 0 && (
        <Notice tone="info">
          {copied.map((line) => (
            <div key={line}>{line}</div>
          ))}
        </Notice>
      )}
    </ActionDialog>
  );
}

interface Selection {
  chosen: KeyRow[];
  onChoose(rows: KeyRow[]): void;
}

function CopyChoice({ row, chosen, onChoose }: Selection & { row: KeyRow }) {
  const { pair } = row;
  if (!pair.writable) return <span class="muted">Read-only</span>;
  const label = row.state === "only-in-source" ? "Add" : "Replace";
  return (
    <Checkbox
      label={label}
      aria-label={`${label} ${row.key} in ${pair.destination}`}
      checked={chosen.includes(row)}
      onChange={() => onChoose(chosen.includes(row) ? chosen.filter((each) => each !== row) : [...chosen, row])}
    />
  );
}

function Differences(props: Comparison & Selection) {
  const { source, destination, rows, gaps, chosen } = props;
  const shown = [
    ...rows.filter(({ state }) => state !== "same" && state !== "not-compared"),
    ...rows.filter(({ state }) => state === "not-compared"),
  ];
  const replaced = chosen.filter(({ state }) => state !== "only-in-source").length;
  const managed = chosen.flatMap(({ pair, key }) => pair.to?.managedKeys?.filter((each) => each === key) ?? []);
  const created = [...new Set(chosen.flatMap(({ pair }) => (pair.to ? [] : pair.destination)))];
  return (
    <div class="stack comparison">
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
          Copy: (row) => canCopy(row) && <CopyChoice {...props} row={row} />,
        }}
      />
      <ConfirmManagedKeys keys={managed} />
      {created.length > 0 && (
        <Notice tone="warning" title={`This creates ${count(created.length, "secret")} with only the chosen keys`}>
          Missing or deleted: {created.map(showSpaces).join(", ")}
        </Notice>
      )}
      {chosen.some(({ pair }) => pair.to) && (
        <p class="muted" role="status">
          {replaced > 0 && `This replaces ${count(replaced, "value")}. `}An existing destination keeps its other keys.
        </p>
      )}
    </div>
  );
}

function canCopy({ pair: { from, to }, key, state }: KeyRow): boolean {
  return key !== undefined && state !== "only-in-destination" && Boolean(from?.readable && (!to || to.readable));
}

function Side({ row: { state, fromLines, toLines }, side }: { row: KeyRow; side: 0 | 1 }) {
  if (state === (side === 0 ? "only-in-destination" : "only-in-source")) return <Badge tone="bad">missing</Badge>;
  if (state === "not-compared") return <span class="muted">value not compared</span>;
  if (state !== "differs") return <Badge>present</Badge>;
  return (
    <>
      <Badge tone="warning">differs</Badge>
      <LineNumbers lines={side === 0 ? fromLines : toLines} />
    </>
  );
}
