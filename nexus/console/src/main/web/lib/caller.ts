import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { api, type Schema } from "./api";

export type Operation =
  | `secret ${"get" | "put" | "delete" | "undelete" | "metadata" | "terms"}`
  | `policy ${"list" | "get" | "put" | "delete" | "explain" | "lint"}`
  | `issuer ${"list" | "put"}`
  | `tenant ${"get" | "list"}`
  | "audit query"
  | "cluster read";

/** What Nexus would authorize. It decides only what the console offers. */
export interface Capabilities {
  may(operation: Operation): boolean;
  /** A superuser, or the pilot of a whole tenant. */
  isAdministrator: boolean;
}

/** For one secret, or in general without a path. */
export async function loadCapabilities(path: string, signal?: AbortSignal): Promise<Capabilities> {
  const { operations, administrator } = await api.capabilities({ path }, { signal });
  return { may: (operation) => operations.includes(operation), isAdministrator: administrator };
}

/** For a secret that does not exist yet, in the folder or with the prefix. */
export function loadFolderCapabilities(prefix: string, signal: AbortSignal): Promise<Capabilities> {
  return loadCapabilities(`${prefix}${/^tenants\/[^/]*$/.test(prefix) ? "new/" : ""}new`, signal);
}

export interface Caller extends Capabilities {
  /** Empty while the cluster cannot say. */
  spiffeId: string;
  login: string;
  groups: string[];
  seesAudit: boolean;
  hasRole: boolean;
  isAuditor: boolean;
  isSuperuser: boolean;
  /** The tenant of a scoped pilot or auditor, and its folder with a trailing slash; otherwise empty. */
  tenant: string;
  folder: string;
}

/** Is offered only the status of the cluster, which explains why the caller is unknown. */
export const UNKNOWN_CALLER: Caller = {
  may: (operation) => operation === "cluster read",
  isAdministrator: false,
  spiffeId: "",
  login: "",
  groups: [],
  seesAudit: false,
  hasRole: true,
  isAuditor: false,
  isSuperuser: false,
  tenant: "",
  folder: "",
};

function toCaller(identity: Schema["WhoAmIAnswer"], capabilities: Capabilities): Caller {
  const { spiffeId, roles, login = "", groups = [] } = identity;
  const scope = roles.map((role) => /^scope (tenants\/([^/]+).*?)(\/role\/auditor)?$/.exec(role)).find(Boolean);
  return {
    ...capabilities,
    spiffeId,
    login,
    groups,
    seesAudit: capabilities.may("audit query"),
    hasRole: roles.includes("superuser") || roles.includes("auditor") || Boolean(scope),
    isAuditor: roles.includes("auditor") || Boolean(scope?.[3]),
    isSuperuser: roles.includes("superuser"),
    tenant: scope?.[2] ?? "",
    folder: scope ? `${scope[1]}/` : "",
  };
}

export async function loadCaller(signal: AbortSignal): Promise<Caller> {
  return toCaller(await api.whoami({ signal }), await loadCapabilities("", signal));
}

export const CallerContext = createContext(UNKNOWN_CALLER);

export function useCaller(): Caller {
  return useContext(CallerContext);
}
