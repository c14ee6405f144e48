import type { Schema } from "./api";
import { fromInput, isPosition } from "./time";

/** Undefined at a log position, which has no known time. */
export function hasPassed(time: string, asOf?: string): boolean | undefined {
  if (asOf && isPosition(asOf)) return undefined;
  return Date.parse(time) <= (asOf ? fromInput(asOf) + 999 : Date.now());
}

/** Why the validity period keeps a secret from being read; undefined if it does not, or if that is unknown. */
export function invalidity(attributes: Schema["SecretAttributes"] | null | undefined, asOf?: string) {
  if (attributes?.expirationDate && hasPassed(attributes.expirationDate, asOf)) return "expired";
  return attributes?.notBefore && hasPassed(attributes.notBefore, asOf) === false ? "not yet valid" : undefined;
}

/** The earlier of a version's own expiry and the secret's expiration date. */
export function expiry({ attributes }: Schema["SecretDetails"], { state, expiryTime }: Schema["SecretDetailsVersion"]) {
  const date = state === "live" ? attributes?.expirationDate : undefined;
  return date && (!expiryTime || Date.parse(date) < Date.parse(expiryTime)) ? date : expiryTime;
}

/** The renewal date, unless it comes from a certificate. */
export function explicitRenewBy(renewal?: Schema["Renewal"] | null): string | undefined {
  return (!renewal?.fromCertificate && renewal?.renewBy) || undefined;
}
