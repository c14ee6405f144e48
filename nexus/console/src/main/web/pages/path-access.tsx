import { useState } from "preact/hooks";
import { type AccessEntry, AccessGaps, ENTRY_COLUMNS } from "../components/access-entries";
import { focusHeading, Heading, Panel } from "../components/layout";
import { PathTabs } from "../components/path-tabs";
import { CheckFailure, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { RowButton, Time } from "../components/values";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { isTransitKey, tenantOf } from "../lib/paths";
import { type Params, type Route, refresh } from "../lib/route";
import { showSpaces } from "../lib/text";
import { GrantDialog } from "./access-grant";
import { RevokeDialog } from "./access-revoke";
import { WhoCan } from "./secret-access";
import { Breadcrumbs } from "./secrets";

/** The Access tab of a secret (`path`) or a folder (`prefix`). */
export function PathAccessPage({ route }: { route: Route }) {
  const { path: secret, prefix = "" } = route.params;
  const { folder: scope, may, seesAudit } = useCaller();
  const folder = prefix.slice(0, prefix.lastIndexOf("/") + 1);
  // A pilot can browse the folders above its scope, but administers only the scope.
  const path = secret || (scope.startsWith(folder) ? scope : folder);
  const isAmbiguous = secret?.endsWith("/") || isTransitKey(path);
  return (
    <>
      <Breadcrumbs path={path} />
      <Heading title="Access">{showSpaces(path) || "All secrets"}</Heading>
      <PathTabs of={secret ? { path } : { prefix: path }} current="access" />
      {!may("policy explain") || !(seesAudit || may("policy list")) ? (
        <Notice tone="info" title="You may not see who has access">
          To give someone access, send this page's address to the tenant's pilot or a superuser.
        </Notice>
      ) : isAmbiguous ? (
        <Notice tone="warning" title="A grant cannot name this path">
          In a grant, it would mean a folder or a transit key. Use the Access tab of the folder above, or a policy.
        </Notice>
      ) : (
        <AccessList key={path} path={path === "tenants/" || path === "/" ? "" : path} params={route.params} />
      )}
      {secret && seesAudit && <Patterns path={secret} />}
    </>
  );
}

/** An empty path lists everything, and cannot be granted. */
function AccessList({ path, params }: { path: string; params: Params }) {
  const { may, isSuperuser } = useCaller();
  const tenant = isSuperuser ? tenantOf(path) : "";
  const closed = useLoad(tenant, async (signal) =>
    Boolean(tenant && (await api.tenant({ name: tenant }, { signal })).tenants[0]?.closedToOperator),
  );
  const mayChange = closed.last === false;
  const load = useLoad(path, (signal) => api.listAccess({ path }, { signal }));
  const mayGrant = Boolean(path) && mayChange && may("policy put");
  const [granting, setGranting] = useState(params.subject ? params : undefined);
  const [revoking, setRevoking] = useState<AccessEntry>();
  const actions = {
    Actions: (entry: AccessEntry) =>
      entry.kind === "grant" && (
        <RowButton label="Remove" of={`${entry.subject} from ${entry.path}`} onClick={() => setRevoking(entry)} />
      ),
  };
  return (
    <>
      <CheckFailure title="The tenant could not be checked, so no change is offered" load={closed} />
      {closed.last && (
        <Notice tone="info">This tenant is closed to operators. Only its pilot can change access.</Notice>
      )}
      <Panel
        title="Who has access"
        actions={
          mayGrant && (
            <button type="button" class="primary" onClick={() => setGranting({})}>
              Give access
            </button>
          )
        }
      >
        {!path && <p class="muted">This list covers all paths. Access is given on one tenant, folder or secret.</p>}
        <Loaded load={load}>
          {({ entries, gaps, auditGaps }) => (
            <div class="stack" aria-busy={load.loading || closed.loading}>
              <AccessGaps title="Others may have access too" gaps={gaps} />
              <AccessGaps title="Identities and last use may be incomplete" gaps={auditGaps} />
              <Table
                rows={entries}
                empty="No grant, policy or role was found."
                columns={{
                  ...ENTRY_COLUMNS,
                  "Last used (UTC)": ({ lastUsed, state }) =>
                    lastUsed ? (
                      <Time value={lastUsed} />
                    ) : (
                      <span class="muted nowrap">
                        {auditGaps?.length || state === "possible" ? "Unknown" : "No use recorded"}
                      </span>
                    ),
                  ...(mayChange && may("policy delete") ? actions : {}),
                }}
              />
            </div>
          )}
        </Loaded>
      </Panel>
      {granting && mayGrant && <GrantDialog path={path} suggested={granting} onClose={() => setGranting(undefined)} />}
      {revoking && (
        <RevokeDialog
          grant={revoking}
          shownPath={path}
          onChanged={refresh}
          onClose={(isRemoved) => {
            setRevoking(undefined);
            // The button that opened the dialog is gone, or now belongs to another row.
            if (isRemoved) setTimeout(focusHeading);
          }}
        />
      )}
    </>
  );
}

function Patterns({ path }: { path: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Advanced: patterns and login roles</summary>
      <div class="stack">{isOpen && <WhoCan path={path} />}</div>
    </details>
  );
}
