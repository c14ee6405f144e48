import { AsOfBanner, AsOfPicker } from "../components/as-of";
import { Checkbox, Filters, Input, Select } from "../components/forms";
import { Badge, Heading, Panel } from "../components/layout";
import { PathTabs } from "../components/path-tabs";
import { DueSecrets, RenewBy } from "../components/renewal";
import { Notice } from "../components/states";
import { CursorTable } from "../components/tables";
import { Labels, SecretLink, Time } from "../components/values";
import { api } from "../lib/api";
import { loadFolderCapabilities, useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { href, type Params, type Route } from "../lib/route";
import { showSpaces } from "../lib/text";
import { asOfHeader, iso, period } from "../lib/time";
import { hasPassed, invalidity } from "../lib/validity";
import { ProblemSummary } from "./cluster-problems";
import { CompareButton } from "./compare";
import { OpenIncidents } from "./incidents";
import { OnDemandGrants } from "./on-demand";
import { toGaps, WordMatches } from "./secret-search";
import { UndoDeletion } from "./undo-deletion";

export function SecretsPage({ route }: { route: Route }) {
  const { isAuditor, hasRole, folder, seesAudit, may } = useCaller();
  const isStartPage = Object.keys(route.params).length === 0;
  const params = { prefix: folder, ...route.params };
  const { asOf, due, expires, selector } = route.params;
  const Listing = due || expires || selector || isAuditor ? Matches : Names;
  // Someone whose folder is still empty cannot open it, and so starts from the root.
  const mayCreate = useLoad(
    params.prefix,
    async (signal) =>
      (!params.prefix && !hasRole) || (await loadFolderCapabilities(params.prefix, signal)).may("secret put"),
  ).data;
  return (
    <>
      <Breadcrumbs path={params.prefix} asOf={asOf} />
      <Heading
        title="Secrets"
        actions={
          <>
            <AsOfPicker route={route} />
            {!asOf && params.prefix.endsWith("/") && params.prefix !== "tenants/" && (
              <CompareButton source={params.prefix} />
            )}
            {!asOf && <UndoDeletion key={params.prefix} prefix={params.prefix} />}
            {!asOf && mayCreate && (
              <a class="button" href={href("new-secret", { prefix: params.prefix })}>
                New secret
              </a>
            )}
          </>
        }
      >
        {showSpaces(params.prefix) || "All secrets"}
      </Heading>
      <AsOfBanner route={route} />
      {isStartPage && may("cluster read") && <ProblemSummary />}
      {isStartPage && folder && <DueSecrets prefix={folder} />}
      {isStartPage && seesAudit && <OpenIncidents />}
      {!hasRole && !asOf && <OnDemandGrants />}
      {!asOf && <PathTabs of={{ prefix: params.prefix }} current="contents" />}
      <Filters route={route} submit="Search">
        <Input label="Words in path or key names" name="contains" type="search" wide />
        <Input label="Label selector" name="selector" placeholder="app=shop" />
        <Select
          label="Expires"
          name="expires"
          options={{ "": "Any time", "1d": "Within a day", "7d": "Within 7 days", "30d": "Within 30 days" }}
        />
        <Checkbox label="Due for renewal" name="due" />
        <Checkbox label="Include deleted" name="deleted" />
      </Filters>
      <Panel title={route.params.contains || due || expires || selector ? "Results" : "Contents"}>
        {due && route.params.contains?.trim() && <Notice tone="info">A search for due secrets ignores words.</Notice>}
        {!due && route.params.contains?.trim() ? <WordMatches params={params} /> : <Listing params={params} />}
      </Panel>
    </>
  );
}

/** Links to each folder of a path. */
export function Breadcrumbs({ path, asOf }: { path: string; asOf?: string }) {
  const folders = [...path.matchAll(/[^/]*\//g)];
  return (
    <nav class="crumbs mono" aria-label="Folders">
      <a href={href("secrets", { asOf })}>All secrets</a>
      {folders.flatMap(({ 0: name, index }) => [
        <span key={`before ${index}`} class="muted">
          /
        </span>,
        <a key={index} href={href("secrets", { prefix: path.slice(0, index + name.length), asOf })}>
          {showSpaces(name.slice(0, -1)) || "(empty)"}
        </a>,
      ])}
    </nav>
  );
}

function Expiry({ time, asOf }: { time?: string | null; asOf?: string }) {
  if (!time) return <span class="muted">Never</span>;
  return (
    <>
      <Time value={time} /> {hasPassed(time, asOf) && <Badge tone="warning">expired</Badge>}
    </>
  );
}

function Names({ params }: { params: Params }) {
  const { prefix = "", deleted, asOf } = params;
  return (
    <CursorTable
      input={params}
      fetch={async (after, limit, signal) => {
        const request = { prefix, deep: false, withDeleted: Boolean(deleted), after, limit };
        const options = { signal, asOf: asOfHeader(asOf) };
        const { names, next } = await api.names({ ...request, withSummary: true }, options);
        // Only the metadata search says which tenants a listing omits.
        const spansTenants = "tenants/".startsWith(prefix) && prefix;
        const search = spansTenants ? await api.search({ prefix, limit: 1 }, options) : undefined;
        return { items: names, next, gaps: toGaps(search?.skippedTenants) };
      }}
      empty="There is nothing here that you may see."
      columns={{
        Name: ({ path, folder }) => (
          <a class="mono" href={folder ? href("secrets", { ...params, prefix: path }) : href("secret", { path, asOf })}>
            {showSpaces(path.slice(prefix.length) || path)}
          </a>
        ),
        Kind: (name) => {
          if (name.folder) return "Folder";
          if (name.deleted) return <Badge tone="warning">deleted</Badge>;
          return <>Secret {name.summary?.managed && <Badge>managed</Badge>}</>;
        },
        Version: ({ summary }) => summary?.version,
        "Updated (UTC)": ({ summary }) => summary && <Time value={summary.lastUpdated} />,
        "Expires (UTC)": ({ summary }) => summary && <Expiry time={summary.expiryTime} asOf={asOf} />,
        "Renew by (UTC)": ({ summary }) => <RenewBy renewal={summary?.renewal} asOf={asOf} />,
      }}
    />
  );
}

/** Searches metadata. Auditors may do this, although they may not list names. */
function Matches({ params }: { params: Params }) {
  const { prefix, selector, expires, due, deleted, asOf } = params;
  return (
    <>
      {deleted && <Notice tone="info">This search covers only secrets with a live version.</Notice>}
      <CursorTable
        input={params}
        fetch={async (after, limit, signal) => {
          const expiresBefore = expires ? iso(Date.now() + period(expires)) : undefined;
          const request = { prefix, selector, expiresBefore, due: Boolean(due), after, limit };
          const { secrets, next, skippedTenants } = await api.search(request, { signal, asOf: asOfHeader(asOf) });
          return { items: secrets, next, gaps: toGaps(skippedTenants) };
        }}
        empty="No secret that you may see matches."
        columns={{
          Secret: ({ path }) => <SecretLink path={path} asOf={asOf} />,
          Version: (secret) => secret.version,
          State: ({ attributes }) => {
            const invalid = invalidity(attributes, asOf);
            return invalid && <Badge tone="warning">{invalid}</Badge>;
          },
          Labels: (secret) => <Labels labels={secret.attributes.labels} />,
          "Updated (UTC)": (secret) => <Time value={secret.lastUpdated} />,
          "Expires (UTC)": ({ expiryTime }) => (expiryTime ? <Time value={expiryTime} /> : "Never"),
          "Renew by (UTC)": ({ renewal }) => <RenewBy renewal={renewal} asOf={asOf} />,
        }}
      />
    </>
  );
}
