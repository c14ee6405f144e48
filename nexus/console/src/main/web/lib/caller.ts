import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { api, type Schema } from "./api";
import { ApiError } from "./http";

type Operation =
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

const EVERYTHING: Capabilities = { may: () => true, isAdministrator: true };

/** For one secret, or in general without a path. If the node cannot say, the requests themselves report the cause. */
export async function loadCapabilities(path: string, signal?: AbortSignal): Promise<Capabilities> {
  try {
    const { operations, administrator } = await api.capabilities({ path }, { signal });
    return { may: (operation) => operations.includes(operation), isAdministrator: administrator };
  } catch (error) {
    if (error instanceof ApiError) return EVERYTHING;
    throw error;
  }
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

export const UNKNOWN_CALLER: Caller = {
  ...EVERYTHING,
  spiffeId: "",
  login: "",
  groups: [],
  seesAudit: true,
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
