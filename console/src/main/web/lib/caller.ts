import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Schema } from "./api";

/** Decides only what the console offers, so that opening a page causes no needless denials. Nexus authorizes. */
export interface Caller {
  /** Empty while the cluster cannot say. */
  spiffeId: string;
  seesCluster: boolean;
  /** False for the pilot or auditor of a scope within a tenant. */
  seesAudit: boolean;
  hasRole: boolean;
  isAuditor: boolean;
  /** The tenant of a scoped pilot or auditor, and its folder with a trailing slash; otherwise empty. */
  tenant: string;
  folder: string;
}

export const UNKNOWN_CALLER: Caller = {
  spiffeId: "",
  seesCluster: true,
  seesAudit: true,
  hasRole: true,
  isAuditor: false,
  tenant: "",
  folder: "",
};

export function toCaller({ spiffeId, roles }: Schema["WhoAmIAnswer"]): Caller {
  const scope = roles.map((role) => /^scope (tenants\/([^/]+).*?)(\/role\/auditor)?$/.exec(role)).find(Boolean);
  const seesCluster = roles.includes("superuser") || roles.includes("auditor");
  return {
    spiffeId,
    seesCluster,
    seesAudit: seesCluster || scope?.[1] === `tenants/${scope?.[2]}`,
    hasRole: seesCluster || Boolean(scope),
    isAuditor: roles.includes("auditor") || Boolean(scope?.[3]),
    tenant: scope?.[2] ?? "",
    folder: scope ? `${scope[1]}/` : "",
  };
}

export const CallerContext = createContext(UNKNOWN_CALLER);

export function useCaller(): Caller {
  return useContext(CallerContext);
}
