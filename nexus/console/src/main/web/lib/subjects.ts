import { api, type Schema } from "./api";
import type { Caller } from "./caller";
import { tenantOf } from "./paths";
import { listPolicies } from "./policies";

export const SUBJECT_HINT = "ann@example.org, role:…, serviceaccount:…, spiffe://…";

const RECENT_LOGINS = 200;

/** A grant names a job's project, not its branch. */
const CI_JOB = /:(?:repo|project_path):([^:]+\/[^:]+):.*/;

export type AuditFilter = Pick<Schema["ResolveSubjectResponse"], "actor" | "login">;

/** As logins, groups and roles name the issuer. */
export function qualifiedName({ tenant, name }: Schema["Issuer"]): string {
  return tenant ? `tenants/${tenant}/${name}` : name;
}

/** The filter that selects a subject's audit records; without a subject, all records. */
export async function resolveSubject(text: string | undefined, signal: AbortSignal): Promise<AuditFilter> {
  const subject = text?.trim();
  if (!subject) return {};
  // A login with a wildcard is not a subject, but a filter already.
  if (subject.includes("*") && !subject.startsWith("spiffe:")) {
    return { login: subject.includes(":") ? subject : `*:${subject}` };
  }
  const { actor, login } = await api.resolveSubject({ subject, subjectAsActor: true }, { signal });
  return { actor, login };
}

/** Splits a login as the server spells it. */
export function splitLogin(login: string): Schema["BlockLoginRequest"] {
  const [, tenant, issuer = "", subject = ""] = /^(?:tenants\/([^/:]+)\/)?([^:]+):(.+)$/s.exec(login) ?? [];
  return { tenant, issuer, subject };
}

/** Known subjects for a grant on `path`. Sends only requests that the caller is allowed, and omits those that fail. */
export async function suggestSubjects(caller: Caller, path: string, signal: AbortSignal): Promise<string[]> {
  const tenants = caller.isSuperuser ? [...new Set(["", tenantOf(path)])] : [caller.tenant];
  const listRoles = async (tenant: string) => {
    const { issuers } = await api.issuers({ tenant, extendedSettings: true }, { signal });
    // A role with a claim in its ID can stand for a whole organization.
    return issuers.flatMap((issuer) =>
      (issuer.roles ?? [])
        .filter(({ spiffeId }) => !spiffeId.includes("{"))
        .map(({ name }) => `role:${qualifiedName(issuer)}:${name}`),
    );
  };
  const listGroups = async (tenant: string) => {
    const policies = await listPolicies(caller.isSuperuser ? tenant : "", { signal });
    return policies.map((policy) => policy.spiffiedPattern).filter((pattern) => pattern.startsWith("group:"));
  };
  const listLogins = async () => {
    const { records } = await api.query({ operation: "login", outcome: "done", limit: RECENT_LOGINS }, { signal });
    const logins = [...new Set(records.flatMap((record) => record.login || []))];
    // No other tenant's issuer reaches the path.
    return logins
      .filter((login) => ["", tenantOf(path)].includes(splitLogin(login).tenant ?? ""))
      .map((login) => login.replace(CI_JOB, (_, project) => `:${project.replace(/@\d+/g, "")}`));
  };
  const results = await Promise.allSettled([
    caller.groups.map((group) => `group:${group}`),
    ...(caller.may("issuer list") ? tenants.map(listRoles) : []),
    ...(caller.may("policy list") ? tenants.map(listGroups) : []),
    caller.seesAudit ? listLogins() : [],
  ]);
  return [...new Set(results.flatMap((result) => (result.status === "fulfilled" ? result.value : [])))].sort();
}
