import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { LineNumbers, MarkedText } from "../components/changed-lines";
import { Select } from "../components/forms";
import { Badge } from "../components/layout";
import { Table } from "../components/tables";
import { Hidden, RowButton } from "../components/values";
import { api, type Schema } from "../lib/api";
import { members } from "../lib/json";
import { asOfHeader } from "../lib/time";
import { keysOf, type SecretDialogProps } from "./secret-context";

type Compared = Map<string | null, Schema["CompareResponseKey"]>;

/** Starts from the key names, because comparing values is an audited read of both versions. */
export function DiffDialog({ details, asOf, version, onClose }: SecretDialogProps & { version: number }) {
  const [other, setOther] = useState(details.currentVersion);
  const others = details.versions.filter((each) => each.state === "live" && each.version !== version);
  const [older, newer] = [Math.min(version, other), Math.max(version, other)];
  const [compared, setCompared] = useState<{ other: number; keys: Compared; values: Map<string, string>[] }>();
  const { keys: results, values } = compared?.other === other ? compared : {};
  const [revealed, setRevealed] = useState<string>();
  const { path } = details;
  const options = { asOf: asOfHeader(asOf) };
  const read = async (version: number) => new Map(members(await api.read(path, version, options)));
  const compare = async () => {
    const { secrets } = await api.compare({ source: path, destination: path, versions: [older, newer] }, options);
    const keys: Compared = new Map(secrets[0]?.keys.map((key) => [key.name, key]));
    setCompared({ other, keys, values: await Promise.all([older, newer].map(read)) });
  };
  const [before = [], after = []] =
    values?.map((each) => [...each.keys()]) ?? [older, newer].map((version) => keysOf(details, version));
  const change = (key: string) => {
    if (!before.includes(key)) return <Badge tone="good">added</Badge>;
    if (!after.includes(key)) return <Badge tone="bad">removed</Badge>;
    if (!results) return <span class="muted">not compared</span>;
    return results.get(key)?.state === "same" ? <Badge>same</Badge> : <Badge tone="warning">changed</Badge>;
  };
  const value = (side: number, keys: string[]) => (key: string) => {
    const json = key === revealed ? values?.[side]?.get(key) : undefined;
    const lines = results?.get(key)?.[side === 0 ? "fromLines" : "toLines"] ?? [];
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
