// Follows KeyCopyPlan.java.
import { api } from "./api";
import { loadCapabilities } from "./caller";
import type { Pair } from "./compare";
import { members, toObject } from "./json";
import { hasOnlyOlderVersions, metadata } from "./move";
import { checkNewPath } from "./paths";

/** Copies keys between the versions that were compared, and keeps the destination's other keys and its metadata. */
export async function copyKeys({ from, to, destination }: Pair, keys: string[]): Promise<{ warning?: string }> {
  if (!from) throw new Error("the source does not exist");
  if (from.newestDeleted) throw new Error("the source's newest version is deleted; undelete or roll back first");
  if (!to) checkNewPath(destination);
  // Checked first, so that a refused copy does not count as a read.
  const { may } = await loadCapabilities(destination);
  if (!may("secret put")) throw new Error("you may not write to it");
  const existing = await metadata(destination);
  if (await hasOnlyOlderVersions(destination, existing)) {
    throw new Error("only an older version is live, so it is unclear which keys to keep; undelete or roll back first");
  }
  const { currentVersion, secret } = existing;
  if (currentVersion !== (to?.version ?? 0)) throw changedError(destination);
  const source = await api.readIgnoringValidity(from.path);
  // The dialog then shows the new version, which can be reviewed in turn.
  if (source.secret.version !== from.version) throw changedError(from.path);
  const { attributes, revision } = secret;
  const isBound = source.secret.attributes.type === "workload";
  if (isBound && (attributes.type !== "workload" || attributes.spiffeId !== source.secret.attributes.spiffeId)) {
    throw new Error(`${from.path} is a workload secret; bind ${destination} to the same SPIFFE ID first`);
  }
  if (isBound && !may("secret terms")) throw new Error("copying a workload secret's keys requires the level 'owner'");
  // A merge patch would mix nested objects and drop nulls.
  const kept = to ? members(await api.read(destination, currentVersion)) : [];
  const data = toObject([...new Map([...kept, ...members(source.data).filter(([key]) => keys.includes(key))])]);
  // Only a revision also guarantees that the destination still has its binding.
  return isBound
    ? api.writeTyped({ path: destination, attributes, revision }, data)
    : api.write(destination, data, currentVersion);
}

function changedError(path: string): Error {
  return new Error(`${path} has changed since the comparison; check it, then try again`);
}
