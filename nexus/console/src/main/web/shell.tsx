import type { ComponentType } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { focusHeading, Heading } from "./components/layout";
import { SessionGuard } from "./components/session-guard";
import { Announcement, Failure, Loading } from "./components/states";
import { Subject } from "./components/subject";
import { ThemePicker } from "./components/theme";
import { wrappable } from "./components/values";
import { type Caller, CallerContext, loadCaller, UNKNOWN_CALLER } from "./lib/caller";
import { toPerson, toReadable } from "./lib/ids";
import { useLoad } from "./lib/load";
import { href, type Route, useRoute } from "./lib/route";
import { type Config, SIGN_IN_PAGE } from "./lib/session";
import { count } from "./lib/text";
import { confirmLeaving } from "./lib/unsaved";
import { AccessPage } from "./pages/access";
import { AuditPage } from "./pages/audit";
import { ClusterPage } from "./pages/cluster";
import { ExposurePage } from "./pages/exposure";
import { IncidentsPage } from "./pages/incidents";
import { IssuersPage } from "./pages/issuers";
import { PathAccessPage } from "./pages/path-access";
import { PoliciesPage } from "./pages/policies";
import { PolicyPage } from "./pages/policy";
import { SecretPage } from "./pages/secret";
import { NewSecretPage } from "./pages/secret-editor";
import { SecretsPage } from "./pages/secrets";
import { DeveloperStartPage } from "./pages/start";
import { TenantsPage } from "./pages/tenants";

interface Section {
  label: string;
  isAdvanced?: boolean;
  offered(caller: Caller): boolean;
  /** The first is the section's start page. */
  pages: Record<string, ComponentType<{ route: Route }>>;
}

const SECTIONS: Section[] = [
  {
    label: "Secrets",
    offered: () => true,
    pages: { secrets: SecretsPage, secret: SecretPage, "new-secret": NewSecretPage, "path-access": PathAccessPage },
  },
  { label: "Audit", offered: (caller) => caller.seesAudit, pages: { audit: AuditPage } },
  { label: "Incidents", offered: (caller) => caller.seesAudit, pages: { incidents: IncidentsPage } },
  // Saved links name this page "incident".
  { label: "Exposure", offered: (caller) => caller.seesAudit, pages: { incident: ExposurePage } },
  { label: "Explain access", offered: (caller) => caller.may("policy explain"), pages: { access: AccessPage } },
  { label: "Issuers", offered: (caller) => caller.may("issuer list"), pages: { issuers: IssuersPage } },
  { label: "Tenants", offered: (caller) => caller.may("tenant get"), pages: { tenants: TenantsPage } },
  { label: "Cluster", offered: (caller) => caller.may("cluster read"), pages: { cluster: ClusterPage } },
  {
    label: "Policies",
    isAdvanced: true,
    offered: (caller) => caller.may("policy list"),
    pages: { policies: PoliciesPage, policy: PolicyPage },
  },
];

const MAX_IDENTITY_WAIT_MILLIS = 3000;

function startPage(section: Section): string {
  return Object.keys(section.pages)[0] ?? "";
}

function NotFound() {
  return <Heading title="There is no such page" />;
}

export function Shell({ config, onSignOut }: { config: Config; onSignOut(): void }) {
  const { page: requested, params } = useRoute();
  const identity = useLoad("caller", loadCaller);
  // A failed refresh must not forget whose session this is.
  const known = useRef<Caller>();
  known.current = identity.data ?? known.current;
  // In an outage, `spike ui` retries until its deadline, but can report the cluster's status at once.
  const [isOverdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setOverdue, MAX_IDENTITY_WAIT_MILLIS, config.login === "link");
    return () => clearTimeout(timer);
  }, [config]);
  if (!known.current && !identity.error && !isOverdue) {
    return (
      <main>
        <Loading />
      </main>
    );
  }
  // A sealed cluster cannot describe the caller, but can still report its status.
  const caller = known.current ?? UNKNOWN_CALLER;
  const offered = SECTIONS.filter((section) => section.offered(caller));
  const isStart = !requested || requested === SIGN_IN_PAGE;
  const page = !isStart ? requested : known.current ? "secrets" : "cluster";
  const current = SECTIONS.find((section) => Object.hasOwn(section.pages, page));
  const Page = isStart && !caller.hasRole ? DeveloperStartPage : (current?.pages[page] ?? NotFound);
  const advanced = offered.filter((section) => section.isAdvanced);
  const toLink = (section: Section) => (
    <a key={section.label} href={href(startPage(section))} aria-current={section === current ? "page" : undefined}>
      {section.label}
    </a>
  );
  return (
    <CallerContext.Provider value={caller}>
      <div class="shell">
        <header class="sidebar">
          <div>
            <button type="button" class="skip" onClick={focusHeading}>
              Skip to content
            </button>
            <div class="brand">
              <img src="icon.svg" alt="" width={24} height={24} /> SPIKE
            </div>
            <nav aria-label="Main">
              {offered.filter((section) => !section.isAdvanced).map(toLink)}
              {advanced.length > 0 && <span class="nav-group muted">Advanced</span>}
              {advanced.map(toLink)}
            </nav>
            <div class="account">
              {caller.spiffeId && (
                <p>
                  <span class="muted">Signed in as</span>
                  <br />
                  {toPerson(caller.login) && !toPerson(caller.spiffeId) && (
                    <>
                      <Subject subject={caller.login} />
                      <br />
                    </>
                  )}
                  <code>{wrappable(toReadable(caller.spiffeId))}</code>
                </p>
              )}
              {caller.groups.length > 0 && (
                <details>
                  <summary>{count(caller.groups.length, "group")}</summary>
                  {caller.groups.join(", ")}
                </details>
              )}
              <ThemePicker />
              {config.login === "oidc" && (
                <button type="button" onClick={() => confirmLeaving() && onSignOut()}>
                  Sign out
                </button>
              )}
            </div>
          </div>
        </header>
        <main>
          <Failure error={identity.error} retry={identity.reload} />
          {!known.current && !identity.error && <Loading>Waiting for the cluster to identify you…</Loading>}
          <Page key={page} route={{ page, params: isStart ? {} : params }} />
          <Announcement />
        </main>
      </div>
      {known.current && <SessionGuard config={config} onSignOut={onSignOut} />}
    </CallerContext.Provider>
  );
}
