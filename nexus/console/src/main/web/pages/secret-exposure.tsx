import { IncidentLink, IncidentLinks } from "../components/incidents";
import { CheckFailure, Gaps, Loading, Notice } from "../components/states";
import { useCaller } from "../lib/caller";
import { type CheckedUse, loadSecretItems, loadSecretUses, type SecretItems } from "../lib/exposure";
import { toReadable } from "../lib/ids";
import { isUnresolved } from "../lib/incidents";
import { type Load, useLoad } from "../lib/load";
import type { Page } from "../lib/pages";

const MAX_NAMED = 3;
const CHECKING = "Checking whether these values are exposed…";
const NOT_CHECKED = "Could not check whether these values are exposed";

export interface Exposure {
  path: string;
  uses: Load<Page<CheckedUse>>;
  incidents: Load<SecretItems>;
}

/** Loads again when `revision` changes. Sends nothing unless enabled, or for a caller who would be denied. */
export function useExposure(path: string, isEnabled = true, revision?: unknown): Exposure | undefined {
  const loads = useCaller().seesAudit && isEnabled;
  const input = [path, loads, revision];
  const uses = useLoad(input, loads ? loadSecretUses(path) : async () => ({ items: [] }));
  const incidents = useLoad(input, loads ? loadSecretItems(path) : async () => ({ incidents: [] }));
  return loads ? { path, uses, incidents } : undefined;
}

/** Empty if nobody knows the values who should not. */
function describeKnowers(path: string, uses: CheckedUse[] = []): string {
  const exposed = uses.filter((use) => use.path === path && use.isExposed);
  const actors = [...new Set(exposed.map((use) => (use.login?.includes("@") ? use.login : toReadable(use.actor))))];
  const more = actors.length > MAX_NAMED ? ` and ${actors.length - MAX_NAMED} more` : "";
  const known = exposed.every((use) => use.carried?.assumed) ? "assumed to be known" : "known";
  return actors.length === 0
    ? ""
    : `Its values are ${known} to ${actors.slice(0, MAX_NAMED).join(", ")}${more}, who may not read this secret.`;
}

export function ExposureBanner({ path, uses, incidents, advice }: Exposure & { advice?: string }) {
  const knowers = describeKnowers(path, uses.data?.items);
  const { items = [], unscanned = [], gaps } = incidents.data ?? {};
  const unresolved = items.filter(({ item }) => isUnresolved(item));
  const isExposed = Boolean(knowers) || items.some(({ item }) => item.state === "exposed");
  return (
    <>
      {(isExposed || unresolved.length > 0) && (
        <Notice
          tone={isExposed ? "bad" : "warning"}
          title={isExposed ? "This secret is exposed" : "A leaked value of this secret may still work"}
        >
          {knowers}
          {[...unresolved, ...items.filter(({ item }) => item.basis === "accepted")].map(
            ({ incident, subject, item }) => (
              <div key={`${incident} ${item.id}`}>
                <IncidentLink id={incident} /> about {toReadable(subject)}: {item.detail}
                {item.basis === "accepted" && "; accepted as a risk"}.
              </div>
            ),
          )}
          {advice && <div>{advice}</div>}
        </Notice>
      )}
      {unscanned.length > 0 && (
        <Notice tone="warning" title="An incident that is not scanned yet may cover this secret">
          <IncidentLinks ids={unscanned} />
        </Notice>
      )}
      <Gaps gaps={gaps} />
      <CheckFailure title={NOT_CHECKED} load={uses.error ? uses : incidents} />
    </>
  );
}

export function DeleteExposure({ path }: { path: string }) {
  const exposure = useExposure(path);
  if (!exposure) return <p>Deleting does not revoke a credential.</p>;
  const advice =
    "Deleting the values resolves nothing. They work until you revoke them where they were issued, and the rotation debt lists only current values.";
  return (
    <>
      <ExposureBanner {...exposure} advice={advice} />
      <Gaps gaps={exposure.uses.data?.gaps} />
      {(exposure.uses.loading || exposure.incidents.loading) && <Loading>{CHECKING}</Loading>}
    </>
  );
}

/** Warns if the version that is about to become current has a leaked value. */
export function RollbackExposure(props: { path: string; version: number }) {
  return useCaller().seesAudit ? (
    <VersionExposure {...props} />
  ) : (
    <p>Only an administrator or auditor can check whether these values are exposed.</p>
  );
}

function VersionExposure({ path, version }: { path: string; version: number }) {
  const uses = useLoad([path, version], loadSecretUses(path, version));
  const incidents = useLoad(path, loadSecretItems(path));
  const knowers = describeKnowers(path, uses.data?.items);
  const ids = [...new Set(incidents.data?.items?.map((each) => each.incident))];
  return (
    <>
      {knowers && (
        <Notice tone="warning" title="This version has exposed values">
          {knowers} Write new values instead.
        </Notice>
      )}
      {ids.length > 0 && (
        <Notice tone="warning" title="Values of this secret have leaked">
          Serving one again reopens its item. See <IncidentLinks ids={ids} /> for the versions.
        </Notice>
      )}
      <Gaps gaps={uses.data?.gaps} />
      <CheckFailure title={NOT_CHECKED} load={uses.error ? uses : incidents} />
      {(uses.loading || incidents.loading) && <Loading>{CHECKING}</Loading>}
    </>
  );
}
