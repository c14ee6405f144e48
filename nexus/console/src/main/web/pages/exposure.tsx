import { useMemo } from "preact/hooks";
import { Checkbox, Filters, Input } from "../components/forms";
import { IncidentLinks } from "../components/incidents";
import { Heading, Panel, Tile } from "../components/layout";
import { Failure, Gaps, Loaded, Notes, Notice } from "../components/states";
import { Report, Table } from "../components/tables";
import { Timeline } from "../components/timeline";
import { identityColumn, itemColumns, newestFirst, secretColumn, useColumns } from "../components/uses";
import type { Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { tenantOf } from "../lib/paths";
import { listPolicies } from "../lib/policies";
import { loadUses, nonSecretItem, type Use, type UsesReport } from "../lib/reports";
import { href, type Params, type Route } from "../lib/route";
import { resolveSubject, SUBJECT_HINT } from "../lib/subjects";
import { count, number } from "../lib/text";
import { fromInput, iso, MINUTE } from "../lib/time";
import { OpenIncident } from "./incident-open";
import { FailingRotations, RotateExposed } from "./incident-rotation";

type Request = Schema["SecretUsesRequest"];

async function toRequest({ actor, since, allKeys, ignore = "" }: Params, signal: AbortSignal): Promise<Request> {
  const ignoreKeys = ignore.split(",").map((key) => key.trim());
  return {
    ...(await resolveSubject(actor, signal)),
    since: since ? iso(fromInput(since)) : undefined,
    ignoreKeys: ignoreKeys.filter(Boolean),
    allKeys: Boolean(allKeys),
  };
}

export function ExposurePage({ route }: { route: Route }) {
  const load = useLoad(route.params, (signal) => toRequest(route.params, signal));
  const { actor, since } = route.params;
  return (
    <>
      <Heading
        title="Exposure"
        actions={
          <>
            {actor && <a href={href("audit", { actor, since, last: "30d" })}>Audit records</a>}
            <OpenIncident subject={actor} />
          </>
        }
      />
      <Filters route={route} submit="Investigate">
        <Input label="Compromised identity" name="actor" placeholder={SUBJECT_HINT} wide />
        <Input label="Since (UTC)" name="since" type="datetime-local" step={1} />
        <Input label="Keys that are not secret" name="ignore" placeholder="user, host" />
        <Checkbox label="All keys" name="allKeys" />
      </Filters>
      <Loaded load={load}>
        {(request) =>
          request.actor || request.login ? <BlastRadius request={request} /> : <RotationDebt request={request} />
        }
      </Loaded>
      {!actor && <FailingRotations />}
    </>
  );
}

function secretsOf(uses: Use[] = []): Use[] {
  return newestFirst(uses.filter((use) => !nonSecretItem(use)));
}

/** Omits the secrets whose new values the same identity could read. An incident's rows do not tell. */
function RotateUses({ uses, reload }: { uses: Use[]; reload(): void }) {
  const exposed = uses.filter((use) => use.state === "current" && !use.allowed);
  const warning = exposed.some((use) => use.incident && use.actor)
    ? "Some of these are items of an incident. End its subject's access first, or it can read the new values."
    : undefined;
  return <RotateExposed uses={exposed} warning={warning} reload={reload} />;
}

/** What a report has besides its secrets. */
function ReportContext({ report }: { report?: UsesReport }) {
  if (!report) return null;
  const { openIncidents, notes, settingMatches } = report;
  const items = report.items.filter(nonSecretItem);
  const settings = `at least ${count(settingMatches, "other secret shares", "other secrets share")} only ordinary settings, such as a port; 'All keys' lists them`;
  return (
    <>
      {openIncidents.length > 0 && (
        <Notice tone="warning" title={`${count(openIncidents.length, "incident is", "incidents are")} open`}>
          A replaced value leaves this page, but may still work. See <IncidentLinks ids={openIncidents} />.
        </Notice>
      )}
      <Notes notes={settingMatches > 0 ? [...notes, settings] : notes} />
      {items.length > 0 && (
        <Panel title="Exposed access and keys">
          <Table rows={items} columns={itemColumns} empty="" />
        </Panel>
      )}
    </>
  );
}

/** Keeps the first use of each secret. */
function onePerSecret(uses: Use[]): Use[] {
  const seen = new Set<string>();
  return uses.filter(({ path }) => !seen.has(path) && seen.add(path));
}

/** A record does not say who owns a policy, so this links only to one that the caller's lists contain. */
function Rule({ use: { policy: text, path } }: { use: Use }) {
  const { may, isSuperuser, tenant } = useCaller();
  const name = may("policy list") ? /^policy (.*) version \d+$/s.exec(text)?.[1] : undefined;
  const owners = new Set(["", isSuperuser ? tenantOf(path) : ""]);
  const { data: found } = useLoad([name, path], async (signal) => {
    for (const owner of name ? owners : []) {
      if ((await listPolicies(owner, { signal })).some((policy) => policy.name === name)) return { owner };
    }
    return null;
  });
  if (found) return <a href={href("policies", { contains: name, tenant: found.owner })}>{text}</a>;
  const isForeign = name && tenant && found === null;
  return (
    <span>{isForeign ? `${text} (not one of your tenant's; only a superuser can change a system policy)` : text}</span>
  );
}

function BlastRadius({ request }: { request: Request }) {
  const load = useLoad(request, loadUses(request));
  const items = load.data?.items;
  const { all, exposed, current, readable, range } = useMemo(() => {
    const uses = secretsOf(items);
    const until = Date.now() + MINUTE;
    const first = uses.reduce((earliest, use) => Math.min(earliest, Date.parse(use.first)), until - 30 * MINUTE);
    return {
      all: uses,
      exposed: onePerSecret(uses),
      current: onePerSecret(uses.filter((use) => use.state === "current")),
      readable: onePerSecret(uses.filter((use) => use.allowed)),
      range: { since: first - MINUTE, until },
    };
  }, [items]);
  const partial = load.loading || Boolean(load.data?.gaps?.length) || exposed.some((use) => use.version === 0);
  const figure = (uses: Use[]) => `${partial ? "≥ " : ""}${number(uses.length)}`;
  const rules = [...new Map(readable.map((use) => [use.policy, use])).values()];
  const listed = new Set(current);
  const others = all.filter((use) => !listed.has(use));
  const since = request.since ? Math.min(Date.parse(request.since), range.until - MINUTE) : range.since;
  if (load.error) return <Failure error={load.error} retry={load.reload} />;
  if (all.length === 0 && load.data?.gaps?.some((gap) => gap.reason === "identity_unknown")) {
    return (
      <>
        <Notice tone="warning" title="Unknown identity">
          This does not mean that nothing is exposed. Check the ID against the{" "}
          <a href={href("audit", {})}>audit records</a>.
        </Notice>
        <Gaps gaps={load.data.gaps} />
        <ReportContext report={load.data} />
      </>
    );
  }
  return (
    <>
      <dl class="tiles">
        <Tile label="Secrets exposed">{figure(exposed)}</Tile>
        <Tile label="Left to rotate" bad={current.length > 0}>
          {figure(current)}
        </Tile>
        <Tile label="Still readable by this identity" bad={readable.length > 0}>
          {figure(readable)}
        </Tile>
      </dl>
      <ReportContext report={load.data} />
      {readable.length > 0 && (
        <Notice tone="warning" title="Revoke its access before you rotate">
          This identity can still read {count(readable.length, "exposed secret")}, and would learn the new values. It
          last used:{" "}
          {rules.slice(0, 5).flatMap((rule, index) => [index > 0 && "; ", <Rule key={rule.policy} use={rule} />])}
          {rules.length > 5 && ` and ${rules.length - 5} more`}.
        </Notice>
      )}
      {!load.loading && request.actor && (
        <Timeline query={{ actor: request.actor }} range={{ ...range, since }} params={{ actor: request.actor }} />
      )}
      <Panel title="Left to rotate">
        <RotateUses uses={all} reload={load.reload} />
        <Report
          load={load}
          select={() => current}
          empty={
            request.login && all.length === 0
              ? "No reads or writes by this login were found. Check its spelling in the audit log."
              : "Nothing is left to rotate: no current version has a value that this identity knows."
          }
          columns={{ ...secretColumn, ...useColumns }}
        />
      </Panel>
      {others.length > 0 && (
        <Panel title="Other reads and writes">
          <Table rows={others} empty="" columns={{ ...secretColumn, ...useColumns }} />
        </Panel>
      )}
    </>
  );
}

function RotationDebt({ request }: { request: Request }) {
  const load = useLoad(request, loadUses(request));
  const secrets = secretsOf(load.data?.items);
  return (
    <>
      <ReportContext report={load.data} />
      <Panel title="Rotation debt">
        <p class="muted">
          Secrets whose current values are known to an identity that has lost access, or are exposed in an incident.
          Enter an identity above to see everything that it knows.
        </p>
        <RotateUses uses={secrets} reload={load.reload} />
        <Report
          load={load}
          select={() => secrets}
          empty={
            load.data?.openIncidents.length ? "No current value is known to be exposed." : "No secrets need rotation."
          }
          columns={{ ...secretColumn, ...identityColumn, ...useColumns }}
        />
      </Panel>
    </>
  );
}
