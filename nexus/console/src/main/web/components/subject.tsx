import { toPerson, toReadable } from "../lib/ids";
import { wrappable } from "./values";

/** Shows a person by address. The issuer stays visible, because any issuer can claim any address. */
export function Subject({ subject }: { subject: string }) {
  const person = toPerson(subject);
  if (!person) return <span class="prose">{wrappable(toReadable(subject))}</span>;
  return (
    <span class="prose">
      <strong>{person.address}</strong> <span class="muted">({wrappable(person.origin)})</span>
    </span>
  );
}
