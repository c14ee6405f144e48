import { useMemo, useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Filters, Input, Select } from "../components/forms";
import { Badge, Facts, Heading, Panel } from "../components/layout";
import { Failure, Loaded } from "../components/states";
import { CursorTable } from "../components/tables";
import { Timeline } from "../components/timeline";
import { Identity, SecretLink, Time, wrappable } from "../components/values";
import { api, type Schema } from "../lib/api";
import { download } from "../lib/download";
import { useLoad } from "../lib/load";
import { href, navigate, type Params, type Route } from "../lib/route";
import { resolveSubject, SUBJECT_HINT } from "../lib/subjects";
import { number } from "../lib/text";
import { fromInput, iso, MINUTE, period, type Range } from "../lib/time";

type AuditRecord = Schema["AuditRecord"];

const PATH_HINT = " Path must match exactly, and a secret's has no leading slash. For a folder, use Path prefix.";

/** The end allows for a node whose clock is ahead of the browser's. */
function toRange({ last, since, until }: Params): Range | Error {
  try {
    const end = until ? fromInput(until) : Date.now() + MINUTE;
    const range = { since: since ? fromInput(since) : end - period(last || "24h"), until: end };
    return range.since < range.until ? range : new Error("the start of the range must be before its end");
  } catch (error) {
    return error as Error;
  }
}

export function AuditPage({ route }: { route: Route }) {
  const { params } = route;
  const range = useMemo(() => toRange(params), [params]);
  const { actor, login, path, prefix, operation, outcome, tenant } = params;
  // A search for an operation must find all of its records.
  const hideOwnLookups = !params.lookups && !operation;
  const identity = useLoad([actor, login], async (signal) => {
    const filter = await resolveSubject(actor, signal);
    if (login && filter.login) throw new Error("the Identity field already names a login; clear the Login field");
    return { actor: filter.actor, login: filter.login ?? login };
  });
  const query = { path, prefix, operation, outcome, tenant, hideOwnLookups };
  return (
    <>
      <Heading title="Audit" actions={<a href={href("audit")}>Clear filters</a>} />
      <Filters route={route} submit="Apply">
        <Input label="Identity" name="actor" placeholder={SUBJECT_HINT} wide />
        <Input label="Path" name="path" wide />
        <Input label="Path prefix" name="prefix" wide />
        <Input label="Login" name="login" placeholder="*:ann@example.org" />
        <Input label="Tenant" name="tenant" size={12} />
        <Input label="Operation" name="operation" placeholder="secret get" size={14} />
        <Select
          label="Outcome"
          name="outcome"
          options={{ "": "Any", done: "Done", denied: "Denied", failed: "Failed" }}
        />
        <Select
          label="Period"
          name="last"
          disabled={Boolean(params.since)}
          options={{ "1h": "1 hour", "": "24 hours", "7d": "7 days", "30d": "30 days", "365d": "1 year" }}
        />
        <Input label="From (UTC)" name="since" type="datetime-local" step={1} />
        <Input label="Until (UTC)" name="until" type="datetime-local" step={1} />
      </Filters>
      <Checkbox
        label="Hide my own browsing: listings, metadata reads and audit queries"
        checked={hideOwnLookups}
        disabled={Boolean(operation)}
        onChange={() => navigate("audit", { ...params, lookups: hideOwnLookups ? "show" : "" })}
      />
      {range instanceof Error ? (
        <Failure error={range} />
      ) : (
        <Loaded load={identity}>
          {(filter) => (
            <>
              <Timeline query={{ ...query, ...filter }} range={range} params={params} />
              <Records query={{ ...query, ...filter, since: iso(range.since), until: iso(range.until) }} />
            </>
          )}
        </Loaded>
      )}
    </>
  );
}

function Outcome({ record: { outcome } }: { record: AuditRecord }) {
  return <Badge tone={outcome === "denied" ? "bad" : outcome ? "warning" : "good"}>{outcome || "done"}</Badge>;
}

function isAboutASecret({ operation, path }: AuditRecord): boolean {
  return /^secret (?!list|names)/.test(operation) && path !== "" && !path.endsWith("/");
}

function Records({ query }: { query: Schema["AuditQuery"] }) {
  const [opened, setOpened] = useState<AuditRecord>();
  return (
    <Panel title="Records">
      <CursorTable
        input={query}
        fetch={async (after, limit, signal) => {
          const { records, next, gaps, notes } = await api.query({ ...query, after, limit }, { signal });
          return { items: records, next, gaps, notes };
        }}
        empty={`No records match these filters.${query.path ? PATH_HINT : ""}`}
        columns={{
          "Time (UTC)": (record) => <Time value={record.time} />,
          Identity: (record) => <Identity id={record.actor} login={record.login} />,
          Operation: ({ operation, count }) => (
            <span class="nowrap">{count > 1 ? `${operation} × ${number(count)}` : operation}</span>
          ),
          Path: (record) =>
            isAboutASecret(record) ? <SecretLink path={record.path} /> : <code>{wrappable(record.path)}</code>,
          Outcome: (record) => <Outcome record={record} />,
          Actions: (record) => (
            <button type="button" class="link" onClick={() => setOpened(record)}>
              Details
            </button>
          ),
        }}
      />
      {opened && <RecordDetails record={opened} onClose={() => setOpened(undefined)} />}
    </Panel>
  );
}

function RecordDetails({ record, onClose }: { record: AuditRecord; onClose(): void }) {
  const file = `proof-${record.position}.json`;
  const downloadProof = async () => download(file, await api.prove(Number(record.position.split(".")[1])));
  const code = (text?: string) => text && <code>{text}</code>;
  const asOf = record.position;
  return (
    <ActionDialog
      title={`Record at position ${record.position}`}
      submit="Download proof"
      readOnly
      run={downloadProof}
      onClose={onClose}
    >
      <Facts
        facts={{
          "Time (UTC)": <Time value={record.time} />,
          Identity: code(record.actor),
          Login: code(record.login),
          "Presented by": code(record.presenter),
          Operation: record.operation,
          Path: code(record.path),
          Version: record.version > 0 && record.version,
          "Offline copy until (UTC)": record.keptUntil && <Time value={record.keptUntil} />,
          Outcome: <Outcome record={record} />,
          Requests: number(record.count),
          "Last request (UTC)": record.count > 1 && <Time value={record.last} />,
          Rule: record.policy,
          Tenant: record.tenant,
          Address: code(record.address),
          Node: record.node,
          "Request ID": code(record.request),
        }}
      />
      <p class="row links">
        {record.outcome === "denied" && record.request && (
          <a href={href("access", { request: record.request })}>Why was this denied?</a>
        )}
        <a href={isAboutASecret(record) ? href("secret", { path: record.path, asOf }) : href("secrets", { asOf })}>
          View the store at this position
        </a>
      </p>
      <p class="muted">
        Verify a proof offline with <code>spike audit verify {file} --log-key @log.key</code>, where{" "}
        <code>log.key</code> is the output of <code>spike audit key</code>. It can include other requests to the same
        tenant from the same moment.
      </p>
    </ActionDialog>
  );
}
