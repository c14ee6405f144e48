// What a form does if the secret has changed since the form was opened.
import { useRef, useState } from "preact/hooks";
import { Checkbox } from "../components/forms";
import { ActionFailure, Notice } from "../components/states";
import { Time } from "../components/values";
import { useAction } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { ApiError, isOutcomeUnknown } from "../lib/http";
import { toReadable } from "../lib/ids";
import { canonical, members } from "../lib/json";
import { keysOf, quoted, type SecretProps } from "./secret-context";

type Details = Schema["SecretDetails"];
type Values = Map<string, string>;

interface Found {
  details: Details;
  /** By version, for those that were compared. */
  values?: Map<number, Values>;
}

export interface Conflict {
  /** The version that the next attempt expects; 0 for none. */
  cas: number;
  base: Details;
  found?: Found;
  /** Whether an attempt of this form may have been applied. */
  wasUnconfirmed: boolean;
  /** Sends a write. If the secret has changed, finds out how, so that the user can decide about the next attempt. */
  write<T>(send: (cas: number) => Promise<T>): Promise<T>;
  compare?(): Promise<void>;
}

function newerVersions(base: Details, { versions }: Details) {
  return versions.filter(({ version }) => version > (base.versions[0]?.version ?? 0)).toReversed();
}

function stateOf({ currentVersion, versions, attributes }: Details): string {
  return JSON.stringify([currentVersion, versions[0]?.version, attributes]);
}

async function readVersions(base: Details, details: Details): Promise<Found> {
  const newer = newerVersions(base, details).map(({ version }) => version);
  const wanted = [base.currentVersion, details.currentVersion, ...newer];
  const values = new Map<number, Values>();
  for (const { version, state } of details.versions) {
    if (state !== "live" || !wanted.includes(version)) continue;
    values.set(version, new Map(members(await api.read(details.path, version))));
  }
  return { details, values };
}

/** A read makes the caller someone who knows the values, so it is automatic only for a form that `showsValues`. */
export function useConflict(secret: SecretProps, showsValues = false): Conflict {
  // A form that opens right after the user's own change starts from that change.
  const pinned = useRef<Details>();
  if (showsValues || !secret.isReloading) pinned.current ??= secret.details;
  const base = pinned.current ?? secret.details;
  const [found, setFound] = useState<Found>();
  const [wasUnconfirmed, setUnconfirmed] = useState(false);
  const expected = found?.details ?? base;
  const write: Conflict["write"] = async (send) => {
    pinned.current = base;
    try {
      return await send(expected.currentVersion);
    } catch (error) {
      if (isOutcomeUnknown(error)) setUnconfirmed(true);
      if (error instanceof ApiError && error.status !== 409 && error.status !== 404) throw error;
      const details = await api.details({ path: base.path }).catch(() => expected);
      if (isOutcomeUnknown(error) || stateOf(details) === stateOf(expected)) throw error;
      secret.reload();
      setFound(showsValues ? await readVersions(base, details).catch(() => ({ details })) : { details });
      if (!(error instanceof ApiError)) throw error;
      throw new Error("not saved, because the secret has changed. Your input is kept: review the changes, then retry");
    }
  };
  const mayCompare =
    found && !found.values && found.details.currentVersion > 0 && secret.capabilities.may("secret get");
  const compare = mayCompare ? async () => setFound(await readVersions(base, found.details)) : undefined;
  return { cas: expected.currentVersion, base, found, wasUnconfirmed, write, compare };
}

export function differs(a?: string, b?: string): boolean {
  return a === undefined || b === undefined ? a !== b : canonical(a) !== canonical(b);
}

function describeChanges({ details, values }: Found, from: number, to: number): string {
  const [a, b] = [values?.get(from), values?.get(to)];
  const [before, after] = [a ? [...a.keys()] : keysOf(details, from), b ? [...b.keys()] : keysOf(details, to)];
  if ((from > 0 && !a && before.length === 0) || (!b && after.length === 0)) return "may have changed any key";
  const kept = after.filter((key) => before.includes(key));
  const phrases = Object.entries({
    added: after.filter((key) => !before.includes(key)),
    removed: before.filter((key) => !after.includes(key)),
    changed: a && b ? kept.filter((key) => differs(a.get(key), b.get(key))) : [],
  }).flatMap(([verb, keys]) => (keys.length > 0 ? `${verb} ${quoted(keys)}` : []));
  if (kept.length > 0 && !(a && b)) phrases.push("may have changed values");
  return phrases.join("; ") || "changed no key";
}

/** The question about the changes that a write of `keys` would replace; empty if it is known to replace none. */
function question({ base, found, cas }: Conflict, keys?: string[]): string {
  if (!found) return "";
  if (!keys || cas === 0) return "Continue despite these changes";
  if (cas === base.currentVersion) return "";
  const [a, b] = [found.values?.get(base.currentVersion), found.values?.get(cas)];
  const [before, after] = [keysOf(base), keysOf(found.details)];
  const isUnused = (key: string) => after.length > 0 && !before.includes(key) && !after.includes(key);
  const clashes = keys.filter((key) => (a && b ? differs(a.get(key), b.get(key)) : !isUnused(key)));
  return clashes.length === 0 ? "" : `Overwrite ${a && b ? "the" : "any"} change to ${quoted(clashes)}`;
}

/**
 * Shows who has changed what, and keeps its form from being submitted until the user accepts the loss of a change.
 * `keys` are those that the form writes; undefined if it affects the whole secret.
 */
export function ConflictNotice({ conflict, keys }: { conflict: Conflict; keys?: string[] }) {
  const { base, found, cas, compare } = conflict;
  const { spiffeId } = useCaller();
  const action = useAction();
  if (!found) return null;
  const newer = newerVersions(base, found.details);
  const label = question(conflict, keys);
  // Several people can share an identity, such as a pilot's.
  const author = (id: string) => (id === spiffeId ? "Your own identity" : toReadable(id) || "An unknown identity");
  return (
    <>
      <Notice tone="warning" title="The secret has changed since you started">
        {newer.map(({ version, writtenBy, createdTime }, index) => (
          <div key={version}>
            <strong>{author(writtenBy)}</strong> wrote version {version} at <Time value={createdTime} /> UTC, and{" "}
            {describeChanges(found, newer[index - 1]?.version ?? base.currentVersion, version)}.
          </div>
        ))}
        {cas === 0 && base.currentVersion > 0 && <div>It was deleted, so a new version keeps no earlier key.</div>}
        {cas > 0 && cas !== base.currentVersion && newer.length === 0 && <div>Version {cas} is now current.</div>}
        {JSON.stringify(base.attributes) !== JSON.stringify(found.details.attributes) && (
          <div>Its labels, dates or type have changed.</div>
        )}
        {conflict.wasUnconfirmed && <div>This may be your earlier attempt, whose response was lost.</div>}
        {compare && (
          <button type="button" class="link" aria-disabled={action.busy} onClick={() => action.run(compare)}>
            Find the changed keys (audited as a read)
          </button>
        )}
      </Notice>
      <ActionFailure error={action.error} />
      {label && <Checkbox key={stateOf(found.details) + label} label={label} required />}
    </>
  );
}
