// Follows the CLI's PlannedRotation, RotationPlan and RevocationImpact.
import { api, type Schema } from "./api";
import type { Use } from "./reports";

export type ExposedSecret = Pick<Use, "path" | "carried" | "source">;

export interface PlannedRotation {
  path: string;
  rotates: boolean;
  /** The effect of the rotation, or why there is none. */
  detail: string;
  rule?: Schema["RotationRule"];
  impact?: Impact;
  /** The keys that the rules of other secrets write, for a secret without a rule. */
  derivedKeys?: string[];
}

type Impact = Schema["RevocationImpactResponse"] & { derivedError: string };

/** A failure makes the result incomplete, because it must not prevent the revocation. */
export async function findImpact({ path, verification }: Schema["Rotation"], signal: AbortSignal): Promise<Impact> {
  const found = await api.impact({ path }, { signal }).catch((error: Error) => ({
    copies: [],
    stalledKeys: [],
    syncedPaths: [],
    incomplete: `cannot check its copies and derived keys (${error.message})`,
  }));
  return { ...found, derivedError: verification?.derivedError ?? "" };
}

/** Whether the derived keys of this secret stay out of date even after the takeovers. */
function hasObstacle({ stalledKeys, derivedError }: Impact, path: string): boolean {
  return stalledKeys.length
    ? stalledKeys.some((key) => key.path === path && key.obstacle)
    : derivedError.includes(path);
}

function takeovers(impact?: Impact): Impact["stalledKeys"] {
  return impact?.stalledKeys.filter(({ path }) => !hasObstacle(impact, path)) ?? [];
}

/** Phrases whose subject is the revocation. */
export function describeImpact(impact: Impact, takesOver: boolean): string[] {
  const { stalledKeys, copies, syncedPaths, incomplete, derivedError } = impact;
  return [
    ...stalledKeys
      .filter(({ path }) => !takesOver || hasObstacle(impact, path))
      .map(
        ({ path, derivedKey, obstacle }) =>
          `breaks the derived key ${path}#${derivedKey.key} (${obstacle || "its author has lost access"}), until someone reviews it and runs 'spike secret rotation set --derive'`,
      ),
    !stalledKeys.length && derivedError && `may break derived keys: ${derivedError}`,
    copies.length &&
      `breaks these copies, which you must update: ${copies.map(({ path, key }) => `${path}#${key}`).join(", ")}`,
    syncedPaths.length && `breaks the pods that do not reload ${syncedPaths.join(", ")}`,
    incomplete && `may break more: ${incomplete}`,
  ].flatMap((phrase) => phrase || []);
}

function updates({ path: source, rule, impact }: PlannedRotation, path: string, key: string): boolean {
  const root = /^tenants\/[^/]+\//.exec(source)?.[0] ?? "";
  const derives = rule?.derivedKeys?.some((each) => each.key === key && each.path && root + each.path === path);
  return Boolean(derives && impact && !hasObstacle(impact, path));
}

/** The step's own detail, and how it affects or depends on other secrets. */
export function describeStep(
  { path, detail, impact, derivedKeys = [] }: PlannedRotation,
  plan: PlannedRotation[],
): string {
  return [
    detail,
    ...takeovers(impact).map(
      (each) => `take over the derived key ${each.path}#${each.derivedKey.key}=${each.derivedKey.template}`,
    ),
    ...(impact ? describeImpact(impact, true) : []).map((phrase) => `this ${phrase}`),
    ...derivedKeys.map((key) =>
      plan.some((source) => updates(source, path, key))
        ? `another secret's rotation updates ${key}`
        : `this plan does not update ${key}`,
    ),
  ].join("; ");
}

/** Makes the caller the author of the derived keys that the plan has shown. */
export async function takeOver({ path, rule, impact }: PlannedRotation): Promise<void> {
  const derivedKeys = takeovers(impact).map(({ derivedKey }) => derivedKey);
  if (!rule || derivedKeys.length === 0) return;
  const { rotation } = await api.metadata({ path });
  if (JSON.stringify(rotation?.rule) !== JSON.stringify(rule)) throw new Error("its rule has changed since the plan");
  await api.setRotation({ path, rule: { ...rule, derivedKeys } });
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
      return { ...skip("it has no rule of its own"), derivedKeys: managedKeys };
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
    return { path, rotates: true, detail, rule: rotation.rule, impact: await findImpact(rotation, signal) };
  } catch (error) {
    return skip(`cannot read its rule: ${(error as Error).message}`);
  }
}
