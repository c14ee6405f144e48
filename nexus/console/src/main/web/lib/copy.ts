// Carries out the server's plan for a copy or a move.
import { api, type Schema } from "./api";
import { members, toObject } from "./json";

type Step = Schema["CopyStep"];

/** A target that ends with a slash is the folder for a secret, and a folder's target may omit the slash. */
export function destinationOf(source: string, target: string): string {
  if (source.endsWith("/")) return target.replace(/\/?$/, "/");
  return target.endsWith("/") ? target + source.slice(source.lastIndexOf("/") + 1) : target;
}

/** Throws unless the caller can copy `version`, which must be the source's current one. */
export async function planCopy(copy: Schema["CopyPlanRequestCopy"], version: number, move = false): Promise<Step> {
  const { steps, refusal } = await api.copyPlan({ copies: [copy], move });
  const [step] = steps;
  if (!step) throw new Error(refusal?.message);
  if (step.missingPermission) throw new Error(step.missingPermission);
  if (step.version !== version) throw changedError(copy.source);
  return step;
}

function changedError(path: string): Error {
  return new Error(`${path} has just changed; check it, then try again`);
}

async function read({ path, revision }: Schema["SecretInfo"]): Promise<string> {
  const { secret, data } = await api.readIgnoringValidity(path);
  if (secret.revision !== revision) throw changedError(path);
  return data;
}

/** Reports what a failed request leaves behind. */
export async function withOutcome<T>(outcome: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw new Error(`${outcome}: ${(error as Error).message}`, { cause: error });
  }
}

export async function runCopy({ source, destination, write, keys }: Step): Promise<{ warning?: string }> {
  const { path, version } = destination;
  let { revision } = destination;
  // Neither of these has a check-and-set.
  if ((!write || write.settings) && ((await api.findMetadata(path))?.secret.revision ?? "0") !== revision) {
    throw changedError(path);
  }
  if (!write) return {};
  let data = await read(source);
  if (keys.copied) {
    const kept = version ? members(await read(destination)) : [];
    data = toObject([...new Map([...kept, ...members(data).filter(([key]) => keys.copied?.includes(key))])]);
  }
  if (write.settings) {
    await withOutcome(`nothing was written to ${path}`, api.writeMetadata(write.settings));
    const latest = (await api.metadata({ path })).secret;
    const isAsPlanned = JSON.stringify(latest.attributes) === JSON.stringify(destination.attributes);
    if (latest.version !== version || !isAsPlanned) throw changedError(path);
    revision = latest.revision;
  }
  const { attributes, renewBy } = write;
  return withOutcome<{ warning?: string }>(
    `writing the values to ${path} failed${write.settings ? " after its metadata was set" : ""}`,
    attributes
      ? api.writeTyped({ path, attributes, revision, renewBy }, data === "null" ? "{}" : data)
      : api.write(path, data, version),
  );
}
