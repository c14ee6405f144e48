import { AsOfBanner, AsOfPicker } from "../components/as-of";
import { Filters, Input } from "../components/forms";
import { Heading, Panel } from "../components/layout";
import { GRANT_COLUMNS } from "../components/policy-columns";
import { Loaded } from "../components/states";
import { Table } from "../components/tables";
import { Time } from "../components/values";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { listPolicies } from "../lib/policies";
import { href, type Route } from "../lib/route";
import { asOfHeader } from "../lib/time";

export function PoliciesPage({ route }: { route: Route }) {
  const { contains = "", asOf } = route.params;
  const caller = useCaller();
  // A superuser can list a tenant's policies, but not open or change them.
  const other = caller.tenant ? undefined : route.params.tenant;
  const tenant = other || caller.tenant;
  const load = useLoad([other, asOf], async (signal) => listPolicies(other, { signal, asOf: asOfHeader(asOf) }));
  const matches = (...texts: string[]) => texts.some((text) => text.toLowerCase().includes(contains.toLowerCase()));
  return (
    <>
      <Heading
        title="Policies"
        actions={
          <>
            <AsOfPicker route={route} />
            {!asOf && !other && caller.may("policy put") && (
              <a class="button" href={href("policy")}>
                New policy
              </a>
            )}
          </>
        }
      />
      <AsOfBanner route={route} />
      <p class="muted">
        Policies match identities and paths with regular expressions. To give access by name, use the Access tab of{" "}
        <a href={href("secrets")}>a folder or secret</a>.
      </p>
      <Filters route={route} submit="Search">
        <Input label="Name or pattern contains" name="contains" type="search" wide />
        {caller.isSuperuser && <Input label="Tenant" name="tenant" placeholder="empty for the system" />}
      </Filters>
      <Panel title={tenant ? `Policies of tenant ${tenant}` : "System policies"}>
        <p class="muted">
          {other
            ? "Only the tenant's pilot can change these. System policies can also grant access to this tenant."
            : tenant
              ? "System policies can also grant access to this tenant. They are not listed here, and only a superuser can change them."
              : "Each tenant can also have its own policies, which its pilot manages."}
        </p>
        <Loaded load={load}>
          {(policies) => (
            <Table
              rows={policies.filter((each) => matches(each.name, each.spiffiedPattern, each.pathPattern))}
              empty={contains ? "No policy contains this text." : "There are none yet."}
              columns={{
                Name: ({ name }) =>
                  asOf || other || !caller.may("policy get") ? (
                    <code>{name}</code>
                  ) : (
                    <a class="mono" href={href("policy", { name })}>
                      {name}
                    </a>
                  ),
                Identities: (policy) => <code>{policy.spiffiedPattern}</code>,
                ...GRANT_COLUMNS,
                "Updated (UTC)": (policy) => <Time value={policy.updatedAt} />,
              }}
            />
          )}
        </Loaded>
      </Panel>
    </>
  );
}
