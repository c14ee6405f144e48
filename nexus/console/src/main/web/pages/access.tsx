import { AsOfBanner } from "../components/as-of";
import { Filters, Input, Select } from "../components/forms";
import { Facts, Heading, Panel } from "../components/layout";
import { RoleGrants } from "../components/role-grants";
import { Gaps, Loaded, Notice } from "../components/states";
import { Subject } from "../components/subject";
import { Table } from "../components/tables";
import { Identity, Time, wrappable } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { isTransitKey } from "../lib/paths";
import { href, type Params, type Route } from "../lib/route";
import { SUBJECT_HINT } from "../lib/subjects";
import { sentence } from "../lib/text";
import { asOfHeader } from "../lib/time";

const NO_NEAR_POLICY = "No policy that you may see fails on only one condition.";

export function AccessPage({ route }: { route: Route }) {
  const { request, actor, path } = route.params;
  const { seesAudit } = useCaller();
  return (
    <>
      <Heading title="Explain access" />
      {seesAudit && (
        <Panel title="Why was a request denied?">
          <Filters route={route} submit="Explain">
            <Input label="Request ID, from the error or the audit record" name="request" required wide />
          </Filters>
          {request && <Why reference={request.trim().replace(/\.$/, "")} />}
        </Panel>
      )}
      <Panel title="Is an identity allowed?">
        <Filters route={route} submit="Check">
          <Input label="Identity" name="actor" placeholder={SUBJECT_HINT} required wide />
          <Select
            label="Action"
            name="action"
            options={{
              "": "read",
              metadata: "metadata",
              list: "list",
              put: "put",
              delete: "delete",
              undelete: "undelete",
              write: "write",
              execute: "execute",
              super: "super",
            }}
          />
          <Input label="Path" name="path" required wide />
          <Input label="As of (UTC)" name="asOf" type="datetime-local" step={1} />
        </Filters>
        <AsOfBanner route={route} />
        {actor && path && <Check params={route.params} />}
      </Panel>
    </>
  );
}

function Why({ reference }: { reference: string }) {
  const load = useLoad(reference, (signal) => api.why({ reference }, { signal }));
  return (
    <Loaded load={load}>
      {({ lost, ...why }) => (
        <>
          <Gaps gaps={why.gaps} />
          <Facts
            facts={{
              Reason: sentence(why.rule),
              "Time (UTC)": <Time value={why.time} />,
              Identity: <Identity id={why.actor} />,
              Login: why.login && <code>{why.login}</code>,
              Operation: why.operation,
              Path: <code>{wrappable(why.path)}</code>,
              "Access lost": lost && (
                <>
                  Policy <code>{lost.policy}</code> had allowed it, until <Identity id={lost.author} />{" "}
                  {lost.change === "shut out" ? "closed the tenant" : `${lost.change} it`} at <Time value={lost.time} />
                  .
                </>
              ),
              "Allowed now": why.allowedNow ? "Yes" : "No",
              "Grant that would allow it": why.grant && <NarrowestGrant {...why.grant} />,
            }}
          />
          <Table
            rows={why.near}
            empty={NO_NEAR_POLICY}
            columns={{
              "Closest policy": (near) => <code>{near.policy}</code>,
              "Why not": (near) => `It ${near.missing}`,
              Identities: (near) => <code>{near.spiffeidPattern}</code>,
              Paths: (near) => <code>{near.pathPattern}</code>,
              Author: (near) => <Identity id={near.author} />,
            }}
          />
        </>
      )}
    </Loaded>
  );
}

function NarrowestGrant({ subject, path, level }: Schema["GrantAccessRequest"]) {
  const { may } = useCaller();
  return (
    <>
      <Subject subject={subject} /> as {level} of <code>{wrappable(path)}</code>.{" "}
      {isTransitKey(path)
        ? "Use 'spike access grant'."
        : may("policy put") && (
            <a href={href("path-access", { [path.endsWith("/") ? "prefix" : "path"]: path, subject, level })}>
              Give this access
            </a>
          )}
    </>
  );
}

function Check({ params: { actor = "", path = "", action = "read", asOf } }: { params: Params }) {
  const request = { spiffeid: actor.trim(), path, action: action as Schema["ExplainRequest"]["action"] };
  const load = useLoad([request, asOf], async (signal) => api.explain(request, { signal, asOf: asOfHeader(asOf) }));
  return (
    <Loaded load={load}>
      {({ allowed, reason, near, credentials, roles, unavailable }) => (
        <>
          <Notice tone={allowed ? "good" : "warning"} title={allowed ? "Allowed" : "Denied"}>
            {sentence(reason)}
          </Notice>
          {credentials && (
            <Table
              rows={credentials}
              empty=""
              columns={{
                Credential: (row) => (row.issuer ? `A login through ${row.issuer}` : "An SVID"),
                ...(new Set(credentials.map((row) => row.spiffeId)).size > 1 && {
                  Identity: (row: Schema["ExplainAnswerByCredential"]) => <Identity id={row.spiffeId ?? ""} />,
                }),
                Seen: (row) => (row.seen ? "Yes" : "No"),
                Result: (row) => `${row.granted ? "Granted" : "Denied"}: ${row.reason}`,
              }}
            />
          )}
          <RoleGrants roles={roles} />
          {!allowed && !unavailable && (
            <Table
              rows={near}
              empty={NO_NEAR_POLICY}
              columns={{ "Closest policy": (row) => <code>{row.name}</code>, "Why not": (row) => `It ${row.missing}` }}
            />
          )}
        </>
      )}
    </Loaded>
  );
}
