import { type Item, isUnresolved } from "./incidents";
import { tenantOf } from "./paths";

export interface MarkPlan {
  /** The names to mark as not secret, by tenant. */
  names: Map<string, Set<string>>;
  /** The selected rows that are left out, each with the reason. */
  skipped: Map<Item, string>;
}

/** A replaced credential has no places, so its name counts in every tenant. */
function hasName({ name, places = [] }: Item, tenant: string, mark: string): boolean {
  const names = places.filter(({ path }) => tenantOf(path) === tenant).flatMap((at) => [at.key, at.field, at.mark]);
  return (places.length > 0 ? names : [name]).includes(mark);
}

function findObstacle({ places = [] }: Item, followed: Item[]): string | undefined {
  if (places.length === 0) return "it has no named value that is still stored";
  for (const { path, key, mark } of places) {
    if (!mark) return `a mark would cover other values in ${path}#${key} too`;
    const other = followed.find((credential) => hasName(credential, tenantOf(path), mark));
    if (other) return `marking ${mark} would also hide credential ${other.name} (${other.id})`;
  }
  return undefined;
}

/** A mark applies to a whole tenant, so it must not hide a credential that the incident still follows. */
export function planMarks(selected: Item[], credentials: Item[]): MarkPlan {
  const marked = new Map(selected.map((row) => [row.id, row]));
  const plan: MarkPlan = { names: new Map(), skipped: new Map() };
  // A row that is left out is still followed, which can rule out others.
  for (let size = -1; size !== marked.size; ) {
    size = marked.size;
    const followed = credentials.filter((each) => isUnresolved(each) && !marked.has(each.id));
    for (const row of marked.values()) {
      const obstacle = findObstacle(row, followed);
      if (!obstacle) continue;
      plan.skipped.set(row, obstacle);
      marked.delete(row.id);
    }
  }
  for (const { path, mark = "" } of [...marked.values()].flatMap((row) => row.places ?? [])) {
    const tenant = tenantOf(path);
    plan.names.set(tenant, (plan.names.get(tenant) ?? new Set<string>()).add(mark));
  }
  return plan;
}
