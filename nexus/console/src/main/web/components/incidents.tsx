import type { Schema } from "../lib/api";
import { toReadable } from "../lib/ids";
import { type Incident, type Item, isSecret } from "../lib/incidents";
import { href } from "../lib/route";
import { Badge } from "./layout";
import { SecretLink, Time, wrappable } from "./values";

export function IncidentLink({ id }: { id: string }) {
  return <a href={href("incidents", { id })}>Incident {id}</a>;
}

export function IncidentLinks({ ids }: { ids: string[] }) {
  return ids.flatMap((id, index) => [index > 0 && ", ", <IncidentLink key={id} id={id} />]);
}

export function IncidentState({ incident }: { incident: Incident }) {
  if (incident.discarded) return <Badge>discarded</Badge>;
  if (incident.closed) return <Badge tone="good">closed</Badge>;
  return <Badge tone={incident.exposed > 0 ? "bad" : "warning"}>{incident.reopened ? "reopened" : "open"}</Badge>;
}

export function ItemState({ item: { state, basis } }: { item: Item }) {
  if (basis === "accepted") return <Badge tone="warning">accepted risk</Badge>;
  return <Badge tone={state === "resolved" ? "good" : state === "exposed" ? "bad" : "warning"}>{state}</Badge>;
}

/** With each place that has its values. */
export function ItemName({ item }: { item: Item }) {
  const places = new Map(item.places?.map((at) => [JSON.stringify([at.path, at.key, at.field]), at]));
  return (
    <>
      {item.kind === "credential" ? (
        <strong class="mono prose">{item.name}</strong>
      ) : (
        <>
          <span class="muted nowrap">{item.kind}</span>{" "}
          {isSecret(item) ? <SecretLink path={item.name} /> : <code>{wrappable(toReadable(item.name))}</code>}
        </>
      )}
      {places.size > 0 && (
        <ul class="places">
          {[...places].map(([id, { path, key, field }]) => (
            <li key={id}>
              {!isSecret(item) && <SecretLink path={path} />}{" "}
              <code class="muted">{field ? `${key}:${field}` : key}</code>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

export function IncidentEvent({ event: { actor, login, time, reason } }: { event: Schema["IncidentEvent"] }) {
  return (
    <>
      {reason}
      <div class="muted">
        {actor && `${login || toReadable(actor)}, `}
        <Time value={time} /> UTC
      </div>
    </>
  );
}
