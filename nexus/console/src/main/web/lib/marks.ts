// The non-secret marks that cover some rows of an incident, and none of its other credentials. It follows the CLI's MarkPlan.
import { api } from "./api";
import type { Item } from "./incidents";
import { tenantOf } from "./paths";

/** For one secret, or without a path for all secrets of the tenant. */
export interface Marks {
  tenant: string;
  path?: string;
  names: string[];
}

export interface MarkPlan {
  marks: Marks[];
  /** The rows that prevent marking, each with the reason. */
  refused: Map<Item, string>;
}

export function planMarks(rows: Item[], credentials: Item[]): MarkPlan {
  const others = credentials.filter((each) => !rows.includes(each)).flatMap((each) => each.places ?? []);
  // A replaced credential has no places, but its new value has the same name.
  const replaced = credentials
    .filter((each) => !each.places?.length && each.basis !== "evidence")
    .map(({ name }) => name);
  const plan: MarkPlan = { marks: [], refused: new Map() };
  for (const row of rows) {
    const places = row.places?.filter(({ mark }) => mark) ?? [];
    if (places.length === 0) plan.refused.set(row, "has no current value with a name of its own");
    for (const { path, mark = "", localMark } of places) {
      const tenant = tenantOf(path);
      const sameName = others.filter(({ key, field }) => key === mark || field === mark).map((other) => other.path);
      if (sameName.includes(path)) plan.refused.set(row, `has the same name as another credential in ${path}`);
      const only = localMark || replaced.includes(mark) || sameName.map(tenantOf).includes(tenant) ? path : undefined;
      const marks = plan.marks.find((each) => each.tenant === tenant && each.path === only);
      if (!marks) plan.marks.push({ tenant, path: only, names: [mark] });
      else if (!marks.names.includes(mark)) marks.names.push(mark);
    }
  }
  return plan;
}

export function describeScope({ tenant, path }: Marks): string {
  if (path) return `Only ${path}`;
  return tenant ? `All secrets of tenant ${tenant}` : "All secrets outside tenants";
}

/** A mark that exists already is the subject's, which does not count, so the caller sets it again. */
export async function setMarks({ tenant, path, names }: Marks): Promise<void> {
  const update = (add: string[], remove: string[]) =>
    path
      ? api.writeMetadata({ path, nonSecretKeys: add, secretKeys: remove })
      : api.updateNonSecretKeys({ tenant, add, remove });
  const marked = path
    ? (await api.metadata({ path })).settings.nonSecretKeys
    : (await api.nonSecretKeys({ tenant })).keys;
  const existing = names.filter((name) => marked?.includes(name));
  if (existing.length > 0) await update([], existing);
  await update(names, []);
}
