import { AsOfBanner, AsOfPicker } from "../components/as-of";
import { Filters, Input } from "../components/forms";
import { Heading, Panel } from "../components/layout";
import { Loaded } from "../components/states";
import { Table } from "../components/tables";
import { Time } from "../components/values";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { href, type Route } from "../lib/route";
import { asOfHeader } from "../lib/time";

export function PoliciesPage({ route }: { route: Route }) {
  const { contains = "", asOf } = route.params;
  const { tenant } = useCaller();
  const load = useLoad([asOf], async (signal) => api.policies({}, { signal, asOf: asOfHeader(asOf) }));
  const matches = (...texts: string[]) => texts.some((text) => text.toLowerCase().includes(contains.toLowerCase()));
  return (
    <>
      <Heading
        title="Policies"
        actions={
          <>
            <AsOfPicker route={route} />
            {!asOf && (
              <a class="button" href={href("policy")}>
                New policy
              </a>
            )}
          </>
        }
      />
      <AsOfBanner route={route} />
      <Filters route={route} submit="Search">
        <Input label="Name or pattern contains" name="contains" type="search" wide />
      </Filters>
      <Panel title={tenant ? `Policies of tenant ${tenant}` : "System policies"}>
        <p class="muted">
          {tenant
            ? "System policies can also grant access to this tenant. They are not listed here, and only a superuser can change them."
            : "A tenant's own policies are not listed here. Only its pilot can manage them."}
        </p>
        <Loaded load={load}>
          {({ policies }) => (
            <Table
              rows={(policies ?? []).filter((each) => matches(each.name, each.spiffiedPattern, each.pathPattern))}
              empty={contains ? "No policy contains this text." : "There are none yet."}
              columns={{
                Name: ({ name }) =>
                  asOf ? (
                    <code>{name}</code>
                  ) : (
                    <a class="mono" href={href("policy", { name })}>
                      {name}
                    </a>
                  ),
                Identities: (policy) => <code>{policy.spiffiedPattern}</code>,
                Paths: (policy) => <code>{policy.pathPattern}</code>,
                Permissions: (policy) => policy.permissions?.join(", "),
                "Updated (UTC)": (policy) => <Time value={policy.updatedAt} />,
              }}
            />
          )}
        </Loaded>
      </Panel>
    </>
  );
}
