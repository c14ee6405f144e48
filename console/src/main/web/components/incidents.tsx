import type { Schema } from "../lib/api";
import { toReadable } from "../lib/ids";
import type { Incident, Item } from "../lib/incidents";
import { href } from "../lib/route";
import { Badge } from "./layout";
import { Time } from "./values";

export function IncidentLink({ id }: { id: string }) {
  return <a href={href("incidents", { id })}>Incident {id}</a>;
}

export function IncidentLinks({ ids }: { ids: string[] }) {
  return ids.flatMap((id, index) => [index > 0 && ", ", <IncidentLink key={id} id={id} />]);
}

export function IncidentState({ incident }: { incident: Incident }) {
  if (incident.closed) return <Badge tone="good">closed</Badge>;
  return <Badge tone={incident.exposed > 0 ? "bad" : "warning"}>open</Badge>;
}

export function ItemState({ item: { state, basis } }: { item: Item }) {
  if (basis === "accepted") return <Badge tone="warning">accepted risk</Badge>;
  return <Badge tone={state === "resolved" ? "good" : state === "exposed" ? "bad" : "warning"}>{state}</Badge>;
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
