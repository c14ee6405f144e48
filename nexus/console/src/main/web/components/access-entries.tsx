import type { Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { href } from "../lib/route";
import { sentence } from "../lib/text";
import { Badge } from "./layout";
import { Notice } from "./states";
import { Subject } from "./subject";
import type { Columns } from "./tables";
import { TimeLimit } from "./time-limit";
import { Time, wrappable } from "./values";

export type AccessEntry = Schema["AccessEntry"];

/** A longer list of holders starts collapsed. */
const MAX_OPEN_HOLDERS = 5;

export function AccessGaps({ title, gaps = [] }: { title: string; gaps?: string[] }) {
  return gaps.length === 0 ? null : (
    <Notice tone="warning" title={title}>
      {gaps.map(sentence).join(" ")}
    </Notice>
  );
}

function Holders({ kind, holders = [] }: AccessEntry) {
  return holders.length === 0 ? null : (
    <details open={kind !== "built-in" && holders.length <= MAX_OPEN_HOLDERS}>
      <summary>Known identities</summary>
      <ul class="holders">
        {holders.map(({ subject, lastUsed }) => (
          <li key={subject}>
            <Subject subject={subject} />
            {lastUsed && (
              <span class="muted">
                , last used <Time value={lastUsed} />
              </span>
            )}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** A superuser can list a tenant's policies, but not open them. */
function PolicyLink({ name, tenant = "" }: { name: string; tenant?: string }) {
  const caller = useCaller();
  if (tenant === caller.tenant && caller.may("policy get")) return <a href={href("policy", { name })}>{name}</a>;
  return caller.isSuperuser ? <a href={href("policies", { tenant, contains: name })}>{name}</a> : <code>{name}</code>;
}

function Source({ kind, path, policy, tenant }: AccessEntry) {
  const where = path && (
    <>
      {" "}
      on <code>{wrappable(path)}</code>
    </>
  );
  if (kind === "grant") return <>Grant{where}</>;
  if (kind === "built-in") return <>Built-in role</>;
  if (!policy) return <>A policy that you may not see</>;
  return (
    <>
      Policy <PolicyLink name={policy} tenant={tenant} />
      {tenant && ` of tenant ${tenant}`}
      {where}
    </>
  );
}

export const ENTRY_COLUMNS: Columns<AccessEntry> = {
  Who: (entry) => (
    <div class={entry.through ? "prose indirect" : "prose"}>
      <Subject subject={entry.subject} />
      {entry.through && <div class="muted">through {entry.through}</div>}
      <Holders {...entry} />
    </div>
  ),
  Level: ({ level, state }) => (
    <>
      {level.replaceAll(",", ", ")}{" "}
      {state !== "active" && <Badge tone={state === "possible" ? "warning" : undefined}>{state}</Badge>}
    </>
  ),
  Why: (entry) => (
    <div class="prose">
      <Source {...entry} />
      <TimeLimit limit={entry.timeLimit} />
      {entry.note && <div class="muted">{sentence(entry.note)}</div>}
    </div>
  ),
};
