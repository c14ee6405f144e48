// The steps of SecretCopyPlan.java. Exposure reports recognize this sequence as a move: read, write, delete.
import { api, type Schema } from "./api";
import { loadCapabilities } from "./caller";
import { ApiError } from "./http";
import { canonical, members } from "./json";
import { checkNewPath } from "./paths";
import { explicitRenewBy } from "./validity";

type Metadata = Pick<
  Schema["ReadMetadataResponse"],
  "currentVersion" | "newestVersion" | "settings" | "rotation" | "managedKeys"
> & {
  secret: Pick<Schema["SecretInfo"], "revision" | "attributes" | "renewal">;
};

const ABSENT: Metadata = {
  currentVersion: 0,
  newestVersion: 0,
  settings: { maxVersions: 0, casRequired: false, deleteVersionAfter: "", customMetadata: {} },
  secret: { revision: "0", attributes: { type: "raw" } },
};

export class DestinationExists extends Error {}

function same(a: unknown, b: unknown): boolean {
  return canonical(JSON.stringify(a)) === canonical(JSON.stringify(b));
}

/** Also of a path that has no secret. */
export async function metadata(path: string): Promise<Metadata> {
  try {
    return await api.metadata({ path });
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return ABSENT;
    throw error;
  }
}

/** Whether live versions remain although the newest is deleted or has expired. Go SPIKE's clients may read them. */
export async function hasOnlyOlderVersions(path: string, { currentVersion, newestVersion }: Metadata) {
  if (newestVersion <= currentVersion) return false;
  return (await api.details({ path })).versions.some(({ state }) => state === "live");
}

function changedError(path: string): Error {
  return new Error(`${path} has just changed; check it, then try again`);
}

/** Also outside the validity period. */
async function readPlanned(path: string, planned: Metadata): Promise<string> {
  const { secret, data } = await api.readIgnoringValidity(path);
  if (secret.version !== planned.currentVersion || !same(secret.attributes, planned.secret.attributes)) {
    throw changedError(path);
  }
  return data;
}

/** Reports what a failed step leaves behind. */
async function step<T>(outcome: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw new Error(`${outcome}: ${(error as Error).message}`, { cause: error });
  }
}

function writeSettings(path: string, settings: Metadata["settings"], old: Metadata["settings"]) {
  return api.writeMetadata({
    ...settings,
    path,
    deleteVersionAfter: settings.deleteVersionAfter || "0",
    removedCustomMetadata: Object.keys(old.customMetadata).filter(
      (key) => !Object.hasOwn(settings.customMetadata, key),
    ),
    secretKeys: old.nonSecretKeys?.filter((key) => !settings.nonSecretKeys?.includes(key)),
  });
}

/**
 * Copies `version`, which must be current, and the metadata, and then deletes all versions of the source.
 * An interrupted move can be run again. Returns the destination.
 */
export async function move(source: string, version: number, target: string, overwrite: boolean): Promise<string> {
  const path = target.endsWith("/") ? target + source.slice(source.lastIndexOf("/") + 1) : target;
  if (path === source) throw new Error("the new path is the same as the old one");
  checkNewPath(path);
  const { may, isAdministrator } = await loadCapabilities(path);
  if (!may("secret put")) throw new Error(`you may not write to ${path}`);
  const [from, to] = [await metadata(source), await metadata(path)];
  if (from.currentVersion !== version) throw changedError(source);
  if (from.newestVersion > version) throw new Error("its newest version is deleted; undelete or roll back first");
  if (from.rotation) {
    throw new Error("its rotation rule applies to this path; remove it with 'spike secret rotation delete' first");
  }
  if (from.managedKeys) {
    throw new Error(
      "another secret's rotation rule writes derived keys to this path; change that rule with 'spike secret rotation set' first",
    );
  }

  const { attributes } = from.secret;
  const old = to.secret.attributes;
  if (old.type === "workload" && (attributes.type !== old.type || attributes.spiffeId !== old.spiffeId)) {
    throw new Error(`${path} is bound to ${old.spiffeId}, and replacing it would let others read its earlier versions`);
  }
  const marked = from.settings.nonSecretKeys?.filter(
    (key) => isAdministrator || to.settings.nonSecretKeys?.includes(key),
  );
  const settings = { ...from.settings, nonSecretKeys: marked?.length ? marked : undefined };
  const changesSettings = !same(settings, to.settings);
  const renewBy = explicitRenewBy(from.secret.renewal);
  const changesAttributes =
    !same(attributes, old) || Boolean(renewBy && renewBy !== explicitRenewBy(to.secret.renewal));
  const writesAttributes = changesAttributes || Boolean(renewBy) || attributes.type === "workload";
  if ((changesSettings || writesAttributes) && !may("secret terms")) {
    throw new Error(`you may not write the metadata of ${path}; that requires the level 'owner'`);
  }
  const replacesOlderVersion = await hasOnlyOlderVersions(path, to);
  const isIdentical =
    to.currentVersion > 0 &&
    !replacesOlderVersion &&
    !changesSettings &&
    !changesAttributes &&
    canonical(await readPlanned(source, from)) === canonical(await readPlanned(path, to));
  const overwrites =
    to.currentVersion > 0 || replacesOlderVersion
      ? !isIdentical
      : (changesSettings && !same(to.settings, ABSENT.settings)) ||
        (changesAttributes && !same(old, ABSENT.secret.attributes));
  const loss = overwrites && !overwrite && to.currentVersion > 0 ? await describeLoss(source, path) : "";
  if (to.managedKeys && !isIdentical && !overwrite) {
    throw new DestinationExists(
      `nothing was changed: a rotation rule manages ${to.managedKeys.join(", ")} in ${path}, and applications may fail to log in if you replace that${loss}`,
    );
  }
  if (overwrites && !overwrite) throw new DestinationExists(`nothing was changed: ${path} exists and differs${loss}`);

  if (!isIdentical) {
    const data = await readPlanned(source, from);
    let { revision } = to.secret;
    // First, because a lifetime applies only to versions that are written after it is set.
    if (changesSettings) {
      await step("the secret was not moved", writeSettings(path, settings, to.settings));
      const latest = await metadata(path);
      if (latest.currentVersion !== to.currentVersion || !same(latest.secret.attributes, old)) throw changedError(path);
      revision = latest.secret.revision;
    }
    // One atomic write, so that the values are never readable without the binding and the validity period.
    await step<unknown>(
      `writing the values to ${path} failed${changesSettings ? " after its metadata was set" : ""}, and ${source} is unchanged`,
      writesAttributes
        ? api.writeTyped({ path, attributes, revision, renewBy }, members(data).length > 0 ? data : "{}")
        : api.write(path, data, to.currentVersion),
    );
  }
  await step(
    `version ${version} was copied to ${path}, but deleting ${source} failed`,
    api.deleteVersions({ path: source, all: true, cas: version }),
  );
  return path;
}

async function currentKeys(path: string): Promise<string[]> {
  const { versions, currentVersion } = await api.details({ path });
  return versions.find(({ version }) => version === currentVersion)?.keys ?? [];
}

async function describeLoss(source: string, destination: string): Promise<string> {
  const kept = new Set(await currentKeys(source));
  const lost = (await currentKeys(destination)).filter((key) => !kept.has(key));
  return lost.length > 0 ? `; it would lose these keys: ${lost.join(", ")}` : "";
}
