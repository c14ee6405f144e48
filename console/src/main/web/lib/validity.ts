import type { Schema } from "./api";
import { fromInput, isPosition } from "./time";

/**
 * Why the validity period keeps a secret from being read; undefined if it does not.
 * A log position has no known time, so the period is not evaluated there.
 */
export function invalidity(attributes: Schema["SecretAttributes"] | null | undefined, asOf?: string) {
  if (!attributes || (asOf && isPosition(asOf))) return undefined;
  const time = asOf ? fromInput(asOf) + 999 : Date.now();
  if (attributes.expirationDate && Date.parse(attributes.expirationDate) <= time) return "expired";
  return attributes.notBefore && Date.parse(attributes.notBefore) > time ? "not yet valid" : undefined;
}

/** The earlier of a version's own expiry and the secret's expiration date. */
export function expiry({ attributes }: Schema["SecretDetails"], { state, expiryTime }: Schema["SecretDetailsVersion"]) {
  const date = state === "live" ? attributes?.expirationDate : undefined;
  return date && (!expiryTime || Date.parse(date) < Date.parse(expiryTime)) ? date : expiryTime;
}
