import { api, type Schema } from "./api";
import { ApiError } from "./http";

export type Step = Schema["UndoStep"];

/** The secrets that one command deleted. */
export interface Deletion {
  latest: Step;
  steps: Step[];
}

export interface Deletions {
  /** Newest first. The latest is included even if it was undone, so that an earlier one is never preselected. */
  deletions: Deletion[];
  unchecked: string[];
}

export async function loadDeletions(prefix: string, signal?: AbortSignal): Promise<Deletions> {
  const steps: Step[] = [];
  const unchecked: string[] = [];
  let after: string | undefined;
  do {
    const page = await api.undoPlan({ prefix, deletions: true, after }, { signal });
    steps.push(...page.steps);
    unchecked.push(...page.unchecked);
    after = page.next;
  } while (after);
  const sequence = (step: Step) => Number(step.before.split(".")[1]);
  const byId = new Map<string, Deletion>();
  for (const step of steps) {
    const deletion = byId.get(step.deletion) ?? { latest: step, steps: [] };
    if (sequence(step) > sequence(deletion.latest)) deletion.latest = step;
    deletion.steps.push(step);
    byId.set(step.deletion, deletion);
  }
  const deletions = [...byId.values()]
    .sort((a, b) => sequence(b.latest) - sequence(a.latest))
    .filter((each, i) => i === 0 || each.steps.some(({ status }) => status === "ready" || status === "needs-pilot"));
  return { deletions, unchecked };
}

/** Check-and-set cannot tell that a secret was undeleted and deleted again while its preview was open. */
export async function keepUnchanged(prefix: string, steps: Step[]): Promise<Step[]> {
  const { deletions } = await loadDeletions(prefix);
  const latest = new Map(deletions.flatMap((each) => each.steps).map((step) => [step.path, step.before]));
  return steps.filter((step) => latest.get(step.path) === step.before);
}

/** Skips a secret that has changed since the plan; the next plan shows why. */
export async function undelete(steps: Step[]): Promise<number> {
  let restored = 0;
  for (const { path, undelete: versions, current } of steps) {
    try {
      await api.undeleteVersions({ path, versions, cas: current });
      restored++;
    } catch (error) {
      if (!(error instanceof ApiError && (error.status === 409 || error.status === 404))) throw error;
    }
  }
  return restored;
}
