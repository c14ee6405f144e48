import type { Schema } from "../lib/api";
import type { Params } from "../lib/route";
import { fromInput, iso, toInput } from "../lib/time";
import { Input } from "./forms";

type Attributes = Schema["SecretAttributes"];

export function toField(time?: string | null): string {
  return time ? toInput(Date.parse(time)) : "";
}

/** An unchanged field keeps the stored time, which may have a fraction of a second. */
export function fromField(text?: string, stored?: string | null): string | undefined {
  if (!text) return undefined;
  return stored && fromInput(text) === fromInput(toField(stored)) ? stored : iso(fromInput(text));
}

/** Applies the submitted values of ValidityFields. */
export function withValidity(stored: Attributes, { from, until }: Params): Attributes {
  return {
    ...stored,
    notBefore: fromField(from, stored.notBefore),
    expirationDate: fromField(until, stored.expirationDate),
  };
}

export function ValidityFields({ stored }: { stored: Attributes }) {
  const time = { type: "datetime-local", step: 1 };
  return (
    <>
      <fieldset class="filters" aria-label="Validity period">
        <Input label="Valid from (UTC)" name="from" {...time} defaultValue={toField(stored.notBefore)} />
        <Input label="Valid until (UTC)" name="until" {...time} defaultValue={toField(stored.expirationDate)} />
      </fieldset>
      <p class="muted">An empty date sets no limit. The dates also apply to earlier versions.</p>
    </>
  );
}
