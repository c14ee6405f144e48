import { Filters, Input } from "../components/forms";
import { Badge, Heading, Panel } from "../components/layout";
import { Loaded } from "../components/states";
import { Table } from "../components/tables";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { href, type Route } from "../lib/route";
import { bytes, number } from "../lib/text";

type Tenant = Schema["TenantDetails"];

export function TenantsPage({ route }: { route: Route }) {
  const { contains = "" } = route.params;
  const { tenant: own, isSuperuser } = useCaller();
  const load = useLoad(own, (signal) => (own ? api.tenant({ name: own }, { signal }) : api.tenants({}, { signal })));
  return (
    <>
      <Heading title="Tenants" />
      <Filters route={route} submit="Search">
        <Input label="Name contains" name="contains" type="search" />
      </Filters>
      <Panel title="Usage and quotas">
        <Loaded load={load}>
          {({ tenants }) => (
            <Table
              rows={tenants.filter(({ name }) => name.includes(contains.toLowerCase()))}
              empty={contains ? "No tenant has such a name." : "There are no tenants. Run 'spike tenant create NAME'."}
              columns={{
                Tenant: ({ name }) => <a href={href("secrets", { prefix: `tenants/${name}/` })}>{name}</a>,
                State: ({ state, closedToOperator }) => (
                  <>
                    <Badge tone={state === "active" ? "good" : "warning"}>{state}</Badge>{" "}
                    {closedToOperator && <Badge>closed to operators</Badge>}
                  </>
                ),
                Secrets: (tenant) => <Usage tenant={tenant} limit="secrets" format={number} />,
                Versions: (tenant) => <Usage tenant={tenant} limit="versions" format={number} />,
                Storage: (tenant) => <Usage tenant={tenant} limit="bytes" format={bytes} />,
                "With history": (tenant) => <Usage tenant={tenant} limit="stored-bytes" format={bytes} />,
                Policies: (tenant) => (
                  <>
                    <Usage tenant={tenant} limit="policies" format={number} />{" "}
                    {isSuperuser && Boolean(tenant.use.policies) && (
                      <a href={href("policies", { tenant: tenant.name })}>
                        List<span class="hidden-label"> the policies of {tenant.name}</span>
                      </a>
                    )}
                  </>
                ),
                "Largest value": ({ limits }) => (limits["value-bytes"] ? bytes(limits["value-bytes"]) : "No quota"),
                "Requests per node": ({ limits }) => (limits.requests ? `${number(limits.requests)}/s` : "No quota"),
              }}
            />
          )}
        </Loaded>
      </Panel>
    </>
  );
}

function Usage(props: { tenant: Tenant; limit: keyof Schema["TenantLimits"]; format(value: number): string }) {
  const { tenant, limit, format } = props;
  const used = tenant.use[limit] ?? 0;
  const max = tenant.limits[limit];
  if (!max) return format(used);
  return (
    <>
      {format(used)} of {format(max)} {used >= max && <Badge tone="bad">full</Badge>}
      <meter aria-label={`Usage of ${limit}`} value={used} max={max} low={0.8 * max} high={0.95 * max} optimum={0} />
    </>
  );
}
