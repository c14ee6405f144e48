import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { IncidentLink } from "../components/incidents";
import { announceOutcome, CheckFailure, Notice } from "../components/states";
import type { Work } from "../lib/action";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { isOutcomeUnknown } from "../lib/http";
import { toReadable } from "../lib/ids";
import { isUnknownSubject, isUnresolved, rowsOf, type Scan, scanIncident } from "../lib/incidents";
import { useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { splitLogin } from "../lib/subjects";
import { count } from "../lib/text";

const TENANT_ROLES_NOT_BLOCKED =
  "only the listed IDs are blocked, and no other certificate with this name, such as one for a tenant or folder;" +
  " block the person again after the upgrade";

/** Scans the incident that a block has opened, which stores its items and reveals a mistyped login. */
export function IncidentOfBlock({ id }: { id: string }) {
  const load = useLoad(id, (signal) => scanIncident(id, signal));
  const items = load.data && rowsOf(load.data).filter(isUnresolved);
  return (
    <div aria-busy={load.loading}>
      <IncidentLink id={id} /> {items ? `has ${count(items.length, "unresolved item")}.` : "tracks what was exposed."}{" "}
      {items?.some(isUnknownSubject) && <strong>No record names this login: check its spelling.</strong>}
      <CheckFailure title="The incident could not be scanned" load={load} />
    </div>
  );
}

export function BlockLogins({ scan, reload }: { scan: Scan; reload(): void }) {
  const { may, isSuperuser, tenant } = useCaller();
  const [chosen, setChosen] = useState<string[]>();
  const { subject, subjectType } = scan.incident;
  const name = ["path", "value"].includes(subjectType) ? "Whoever has the leaked value" : toReadable(subject);
  const logins = scan.items
    .filter(({ kind, state, covered }) => kind === "login" && state === "exposed" && !covered)
    .map(({ name }) => name);
  const blockable = logins.filter((login) => may("issuer put") && (isSuperuser || splitLogin(login).tenant === tenant));
  const run = async (_: Params, work: Work) => {
    const warnings: string[] = [];
    const failures: Error[] = [];
    // A failure must not leave the other logins unblocked.
    const block = (login: string) =>
      api.block({ ...splitLogin(login), incident: scan.incident.id }).then(
        (response) => warnings.push(...(response.warnings ?? [])),
        (cause: Error) => failures.push(new Error(`blocking ${login} failed: ${cause.message}`, { cause })),
      );
    // Each attempt sends all of them, so they are new items.
    await work
      .each(
        (chosen ?? []).map((login) => ({ login })),
        ({ login }) => block(login),
      )
      .finally(reload);
    const cause = failures.find(isOutcomeUnknown);
    if (failures.length > 0)
      throw new Error([...failures.map(({ message }) => message), ...warnings].join("; "), { cause });
    announceOutcome({ title: `Blocked ${chosen?.join(", ")}`, warnings: [...new Set(warnings)] });
  };
  return (
    <>
      {logins.length > 0 && (
        <Notice tone="bad" title={`${name} can still log in`}>
          End this access first, or new values can be exposed again.{" "}
          {may("issuer put") &&
            blockable.length < logins.length &&
            "Only a superuser can block a login outside your tenant. "}
          {blockable.length > 0 && (
            <button type="button" class="danger" onClick={() => setChosen(blockable)}>
              {blockable.length === 1 ? "Block the login" : `Block ${blockable.length} logins`}
            </button>
          )}
        </Notice>
      )}
      {chosen && (
        <ActionDialog title="Block the subject?" submit="Block" danger run={run} onClose={() => setChosen(undefined)}>
          <p>This rejects these logins, and revokes all their tokens at once:</p>
          {chosen.map((login) => (
            <code key={login}>{login}</code>
          ))}
        </ActionDialog>
      )}
    </>
  );
}

export function BlockCertificate({ scan, reload }: { scan: Scan; reload(): void }) {
  const { isSuperuser } = useCaller();
  const [chosen, setChosen] = useState<string>();
  const exposed = scan.items.find(({ kind, state }) => kind === "svid" && state === "exposed");
  // In an incident about a person, the server suggests the name that covers all their certificates.
  const person = /^spike auth block (person:\S+)$/.exec(exposed?.commands?.[0] ?? "")?.[1];
  const isPerson = chosen?.startsWith("person:");
  const run = async () => {
    const { warnings = [], coversTenantRoles } = await api.blockId({ id: chosen ?? "", incident: scan.incident.id });
    if (isPerson && !coversTenantRoles) warnings.push(TENANT_ROLES_NOT_BLOCKED);
    announceOutcome({ title: `Blocked ${chosen}`, warnings });
    reload();
  };
  return (
    <>
      {exposed && isSuperuser && (
        <Notice tone="bad" title={`A certificate of ${toReadable(exposed.name)} may still work`}>
          <button type="button" class="danger" onClick={() => setChosen(person ?? exposed.name)}>
            Block the SPIFFE ID
          </button>
        </Notice>
      )}
      {chosen && (
        <ActionDialog title="Block the SPIFFE ID?" submit="Block" danger run={run} onClose={() => setChosen(undefined)}>
          <p>
            This rejects every certificate with this {isPerson ? "name, under any role" : "ID"}, also a new one, and
            revokes all its tokens:
          </p>
          <code>{chosen}</code>
        </ActionDialog>
      )}
    </>
  );
}
