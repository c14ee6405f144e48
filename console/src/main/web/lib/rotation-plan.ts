// Follows the CLI's PlannedRotation.
import { api, type Schema } from "./api";
import type { Use } from "./reports";

export type ExposedSecret = Pick<Use, "path" | "carried" | "source">;

export interface PlannedRotation {
  path: string;
  rotates: boolean;
  /** The effect of the rotation, or why there is none. */
  detail: string;
}

function exposesManagedKey({ carried, source }: ExposedSecret, rotation: Schema["Rotation"]): boolean {
  if (!carried) return true;
  const { keys = [], derivedKeys = [] } = rotation.rule;
  const isSecret = (template = "") =>
    [...template.matchAll(/\{\{([^{}|]+)\|/g)].some((found) => keys.includes(found[1]?.trim() ?? ""));
  const ownDerived = derivedKeys.filter(({ path, template }) => !path && isSecret(template));
  const changed = [...keys, ...ownDerived.map(({ key }) => key)];
  if (!carried.assumed) return (carried.keys ?? []).some((key) => changed.includes(key));
  return carried.version !== rotation.version || Boolean(source && rotation.oldestValidVersion);
}

function skipReason(uses: ExposedSecret[]): string {
  if (uses.some(({ carried }) => carried?.keyCount && !carried.keys?.length)) {
    return "you may not read which of its keys are exposed";
  }
  const keys = [...new Set(uses.flatMap((use) => use.carried?.keys ?? []))].sort().join(", ");
  const reason = keys
    ? `its rule does not change the exposed keys: ${keys}`
    : "only keys that its rule does not change can still be exposed";
  return `${reason}; replace them, or mark them as not secret`;
}

/** A rotation revokes a credential that applications use, so it is planned only if it replaces an exposed value. */
export async function planRotation(path: string, uses: ExposedSecret[], signal: AbortSignal): Promise<PlannedRotation> {
  const skip = (detail: string) => ({ path, rotates: false, detail });
  try {
    const { rotation, managedKeys } = await api.metadata({ path }, { signal });
    if (!rotation && managedKeys?.length) {
      return skip(`it has no rule of its own; another secret's rotation updates ${managedKeys.join(", ")}`);
    }
    if (!rotation) {
      return skip(
        "the secret has no rotation rule; a key from a provider or database must be replaced there, or needs a rule with a target",
      );
    }
    if (!uses.some((use) => exposesManagedKey(use, rotation))) return skip(skipReason(uses));
    if (rotation.waiting)
      return skip("its rule has been waiting since a restore; resume it once the original cluster has stopped");
    if (rotation.state === "paused") return skip("its rule is paused");
    const { target, keys = [] } = rotation.rule;
    const detail = target
      ? `change ${keys.join(", ")} at target ${target}, and revoke the old credentials`
      : `store random text in ${keys.join(", ")}; the rule has no target, so nothing is revoked`;
    return { path, rotates: true, detail };
  } catch (error) {
    return skip(`cannot read its rule: ${(error as Error).message}`);
  }
}
