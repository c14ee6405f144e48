import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { LineNumbers, MarkedText } from "../components/changed-lines";
import { Select } from "../components/forms";
import { Badge } from "../components/layout";
import { Table } from "../components/tables";
import { Hidden, RowButton } from "../components/values";
import { api } from "../lib/api";
import { canonical, members } from "../lib/json";
import { changedLines } from "../lib/line-diff";
import { asOfHeader } from "../lib/time";
import { keysOf, type SecretDialogProps } from "./secret-context";

/** Starts from the key names, because comparing values is an audited read of both versions. */
export function DiffDialog({ details, asOf, version, onClose }: SecretDialogProps & { version: number }) {
  const [other, setOther] = useState(details.currentVersion);
  const others = details.versions.filter((each) => each.state === "live" && each.version !== version);
  const [older, newer] = [Math.min(version, other), Math.max(version, other)];
  const [compared, setCompared] = useState<{ other: number; values: Map<string, string>[] }>();
  const values = compared?.other === other ? compared.values : undefined;
  const [revealed, setRevealed] = useState<string>();
  const read = async (version: number) =>
    new Map(members(await api.read(details.path, version, { asOf: asOfHeader(asOf) })));
  const compare = async () => setCompared({ other, values: await Promise.all([older, newer].map(read)) });
  const [before = [], after = []] =
    values?.map((each) => [...each.keys()]) ?? [older, newer].map((version) => keysOf(details, version));
  const change = (key: string) => {
    if (!before.includes(key)) return <Badge tone="good">added</Badge>;
    if (!after.includes(key)) return <Badge tone="bad">removed</Badge>;
    if (!values) return <span class="muted">not compared</span>;
    const [a, b] = values.map((each) => canonical(each.get(key) ?? ""));
    return a === b ? <Badge>same</Badge> : <Badge tone="warning">changed</Badge>;
  };
  const value = (side: number, keys: string[]) => (key: string) => {
    const json = key === revealed ? values?.[side]?.get(key) : undefined;
    const lines = changedLines(values?.[0]?.get(key), values?.[1]?.get(key))[side] ?? [];
    if (json !== undefined && lines.length > 0) return <MarkedText json={json} lines={lines} isNewer={side === 1} />;
    return (
      keys.includes(key) && (
        <>
          <Hidden json={json} />
          <LineNumbers lines={lines} />
        </>
      )
    );
  };
  const toggle = (key: string) => (
    <RowButton
      label={key === revealed ? "Hide" : "Show"}
      of={key}
      onClick={() => setRevealed(key === revealed ? undefined : key)}
    />
  );
  return (
    <ActionDialog
      title={`Compare version ${version}`}
      submit={!values && "Compare values"}
      readOnly
      run={compare}
      onClose={onClose}
    >
      <Select
        label="With"
        value={String(other)}
        options={Object.fromEntries(others.map((each) => [each.version, `Version ${each.version}`]))}
        onChange={(event) => {
          setOther(Number(event.currentTarget.value));
          setCompared(undefined);
          setRevealed(undefined);
        }}
      />
      <Table
        rows={[...new Set([...before, ...after])].sort()}
        empty="No keys are visible."
        columns={{
          Key: (key) => <code>{key}</code>,
          Change: change,
          [`Version ${older}`]: value(0, before),
          [`Version ${newer}`]: value(1, after),
          ...(values && { Actions: toggle }),
        }}
      />
      <p class="muted">Comparing values does not show them, but the audit log records a read of both versions.</p>
    </ActionDialog>
  );
}
