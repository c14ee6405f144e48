import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Filters, Input } from "../components/forms";
import { Facts, Heading, Panel } from "../components/layout";
import { GRANT_COLUMNS } from "../components/policy-columns";
import { Empty, LastLoaded, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { RowButton, wrappable } from "../components/values";
import type { Work } from "../lib/action";
import { announce } from "../lib/announce";
import { api, type Schema } from "../lib/api";
import { type Caller, useCaller } from "../lib/caller";
import { type Load, useLoad } from "../lib/load";
import { listPolicies } from "../lib/policies";
import { href, type Params, type Route } from "../lib/route";
import { qualifiedName, splitLogin } from "../lib/subjects";
import { sentence } from "../lib/text";
import { duration } from "../lib/time";
import { IncidentOfBlock } from "./incident-block";

type Issuer = Schema["Issuer"];
type Policies = Load<{ all: Schema["PolicyDetails"][]; unreadable: string[] }>;

/** The policies that can grant to the groups of a tenant's issuers or, without a tenant, of the system's. */
async function loadPolicies(caller: Caller, tenant: string, signal: AbortSignal) {
  const tenants = async () => (tenant ? [tenant] : (await api.tenants({}, { signal })).tenants.map(({ name }) => name));
  const owners = [...new Set(["", ...(caller.isSuperuser ? await tenants() : [])])];
  const results = await Promise.allSettled(owners.map((owner) => listPolicies(owner, { signal })));
  if (results[0]?.status === "rejected") throw results[0].reason;
  return {
    all: results.flatMap((result) => (result.status === "fulfilled" ? result.value : [])),
    unreadable: owners.filter((_, index) => results[index]?.status === "rejected"),
  };
}

export function IssuersPage({ route }: { route: Route }) {
  const caller = useCaller();
  const tenant = caller.tenant || route.params.tenant || "";
  const load = useLoad(tenant, (signal) => api.issuers({ tenant, extendedSettings: true }, { signal }));
  const hasGroups = load.data?.issuers.some((issuer) => issuer.roles?.some((role) => role.groupsClaim));
  const policies = useLoad([tenant, hasGroups], async (signal) =>
    hasGroups && caller.may("policy list") ? loadPolicies(caller, tenant, signal) : { all: [], unreadable: [] },
  );
  return (
    <>
      <Heading title={tenant ? `Issuers of tenant ${tenant}` : "System issuers"} />
      {!caller.tenant && (
        <Filters route={route} submit="Show">
          <Input label="Tenant" name="tenant" placeholder="empty for the system" />
        </Filters>
      )}
      <LastLoaded load={load}>
        {({ issuers, warnings, superuserOnly }) =>
          issuers.length === 0 ? (
            <Empty>There are none. Create one with 'spike auth issuer create'.</Empty>
          ) : (
            issuers.map((issuer) => (
              <IssuerPanel
                key={qualifiedName(issuer)}
                issuer={issuer}
                warnings={warnings?.filter((each) => each.issuer === issuer.name) ?? []}
                policies={policies}
                mayUnblock={!superuserOnly?.includes(issuer.name)}
                reload={load.reload}
              />
            ))
          )
        }
      </LastLoaded>
    </>
  );
}

function Claims({ claims = {} }: { claims?: Record<string, string[]> }) {
  const entries = Object.entries(claims);
  if (entries.length === 0) return <span class="muted">None</span>;
  return entries.map(([claim, values]) => (
    <div key={claim}>
      <code>{claim}</code> = {values.flatMap((value, i) => [i > 0 && " or ", <code key={value}>{value}</code>])}
    </div>
  ));
}

type Role = Schema["IssuerRole"];

const JWT_COLUMNS = {
  "Bound claims": (role: Role) => <Claims claims={role.boundClaims} />,
  "Groups claim": (role: Role) => role.groupsClaim && <code>{role.groupsClaim}</code>,
};

const APP_ROLE_COLUMNS = {
  "Role ID": ({ appRole }: Role) => <code>{appRole?.roleId}</code>,
  "Secret ID TTL": ({ appRole }: Role) =>
    appRole?.secretIdTtlSeconds ? duration(appRole.secretIdTtlSeconds) : "Unlimited",
  "Secret ID uses": ({ appRole }: Role) => String(appRole?.secretIdUses ?? "Unlimited"),
  Addresses: ({ appRole }: Role) => appRole?.boundCidrs?.join(", ") ?? "Any",
};

function IssuerPanel(props: {
  issuer: Issuer;
  warnings: Schema["IssuerWarning"][];
  policies: Policies;
  mayUnblock: boolean;
  reload(): void;
}) {
  const { issuer } = props;
  const { may } = useCaller();
  const code = (text?: string) => text && <code>{text}</code>;
  return (
    <Panel title={issuer.name}>
      {props.warnings.map(({ text }) => (
        <Notice key={text} tone="warning">
          {sentence(text)}
        </Notice>
      ))}
      <Facts
        facts={
          issuer.type === "approle"
            ? { Type: "AppRole" }
            : {
                Issuer: code(issuer.issuer),
                "JWTs without iss": issuer.allowMissingIss ? "Accepted" : undefined,
                "Expiry claim":
                  issuer.ignoreWarnAfter || issuer.expireAtWarnAfter
                    ? code(issuer.ignoreWarnAfter ? "exp" : "warnafter")
                    : "warnafter from feature level 8, exp below it",
                "Default role": issuer.defaultRole,
                Keys: code(issuer.discoveryUrl || issuer.jwksUrl) || "Static",
                Audiences: issuer.audiences?.join(", "),
                "Client ID": code(issuer.clientId),
                "Subject claim": code(issuer.subjectClaim || "sub"),
                "Bound claims": <Claims claims={issuer.boundClaims} />,
              }
        }
      />
      <h3>Roles</h3>
      <Table
        rows={issuer.roles ?? []}
        empty="There are none, so nobody can log in."
        columns={{
          Role: (role) => role.name,
          Identity: (role) => <code>{wrappable(role.spiffeId)}</code>,
          ...(issuer.type === "approle" ? APP_ROLE_COLUMNS : JWT_COLUMNS),
          TTL: (role) => (role.ttlSeconds ? duration(role.ttlSeconds) : "Default"),
          "Maximum TTL": (role) => (role.maxTtlSeconds ? duration(role.maxTtlSeconds) : "Default"),
          "Creates tokens": (role) =>
            role.tokenCreation ? (role.tokenCreation === "allow" ? "Yes" : "No") : "Default",
        }}
      />
      {may("policy list") && issuer.roles?.some((role) => role.groupsClaim) && <Groups {...props} />}
      <BlockedLogins {...props} />
    </Panel>
  );
}

function Groups({ issuer, policies }: { issuer: Issuer; policies: Policies }) {
  const prefix = `group:${qualifiedName(issuer)}:`;
  const { isSuperuser } = useCaller();
  const unreadable = policies.data?.unreadable ?? [];
  return (
    <>
      <h3>Groups</h3>
      <Loaded load={policies}>
        {({ all }) => (
          <Table
            rows={all
              .filter((policy) => policy.spiffiedPattern.startsWith(prefix))
              .sort((a, b) => a.spiffiedPattern.localeCompare(b.spiffiedPattern))}
            empty="No policy that is listed here grants to a group of this issuer."
            columns={{
              Group: (policy) => <code>{policy.spiffiedPattern.slice(prefix.length)}</code>,
              ...GRANT_COLUMNS,
              Policy: (policy) => policy.name,
            }}
          />
        )}
      </Loaded>
      {unreadable.length > 0 && (
        <Notice tone="warning">The policies of these tenants could not be listed: {unreadable.join(", ")}.</Notice>
      )}
      {!isSuperuser && (
        <p class="muted">
          {issuer.tenant ? "System policies" : "A tenant's own policies"} can also grant to these groups, and are not
          listed here.
        </p>
      )}
    </>
  );
}

function BlockedLogins({ issuer, mayUnblock, reload }: { issuer: Issuer; mayUnblock: boolean; reload(): void }) {
  const { may, seesAudit } = useCaller();
  const [dialog, setDialog] = useState<{ unblock?: string }>();
  const mayChange = may("issuer put");
  const prefix = `${qualifiedName(issuer)}:`;
  const results: ComponentChild[] = [];
  const change = async (send: typeof api.block, verb: string, login: Schema["BlockLoginRequest"]) => {
    const result = await send(login);
    results.push(<BlockNotice key={login.subject} {...result} title={`${verb} ${login.subject}`} />);
    announce([...results]);
    reload();
  };
  const block = async ({ subject = "" }: Params, work: Work) => {
    const typed = prefix + subject.trim();
    // The block itself refuses a name that can match no login, and also works where this lookup does not.
    const request = { subject: `${issuer.tenant ? "" : "/"}${typed}`, subjectAsActor: true };
    const found = await api.resolveSubject(request).catch(() => undefined);
    const logins = found?.logins?.filter((login) => login.startsWith(prefix)) ?? [];
    await work.each(logins.length > 0 ? logins : [typed], (login) => change(api.block, "Blocked", splitLogin(login)));
  };
  const onClose = () => setDialog(undefined);
  const unblock = dialog?.unblock;
  return (
    <>
      <div class="heading">
        <h3>Blocked logins</h3>
        {mayChange && (
          <button type="button" onClick={() => setDialog({})}>
            Block a login
          </button>
        )}
      </div>
      <Table
        rows={issuer.blocks?.filter((each) => !each.unblockedAt).map((each) => each.subject) ?? []}
        empty="No login is blocked."
        columns={{
          Login: (subject) => <code>{subject}</code>,
          Actions: (subject) => (
            <div class="row">
              {seesAudit && (
                <a href={href("incident", { actor: prefix + subject })}>
                  What it knows<span class="hidden-label"> ({subject})</span>
                </a>
              )}
              {mayChange &&
                (mayUnblock ? (
                  <RowButton label="Unblock" of={subject} onClick={() => setDialog({ unblock: subject })} />
                ) : (
                  <span class="muted">Only a superuser can unblock it</span>
                ))}
            </div>
          ),
        }}
      />
      {dialog && unblock === undefined && (
        <ActionDialog title={`Block a login at ${issuer.name}`} submit="Block" danger run={block} onClose={onClose}>
          <Input
            label={issuer.type === "approle" ? "Role" : `Value of the '${issuer.subjectClaim || "sub"}' claim`}
            name="subject"
            required
          />
          <p>
            This rejects its logins, and revokes all its tokens at once. It also opens an incident.
            {issuer.type !== "approle" && " For all jobs of a CI project, enter its path, such as acme/shop."}
            {!mayUnblock && " Only a superuser can undo this, because pilots or auditors sign in at this issuer."}
          </p>
        </ActionDialog>
      )}
      {unblock !== undefined && (
        <ActionDialog
          title={`Unblock ${unblock}?`}
          submit="Unblock"
          run={() => change(api.unblock, "Unblocked", splitLogin(prefix + unblock))}
          onClose={onClose}
        >
          <p>It can log in again. Its earlier tokens stay revoked.</p>
        </ActionDialog>
      )}
    </>
  );
}

function BlockNotice(outcome: Schema["BlockLoginResponse"] & { title: string }) {
  return (
    <Notice tone={outcome.warnings?.length ? "warning" : "info"} title={outcome.title}>
      {outcome.incident && <IncidentOfBlock id={outcome.incident} />}
      {outcome.warnings?.map((warning) => (
        <div key={warning}>{sentence(warning)}</div>
      ))}
      {outcome.blockedSubjects?.length ? `Its account is blocked as ${outcome.blockedSubjects.join(", ")}.` : ""}
    </Notice>
  );
}
