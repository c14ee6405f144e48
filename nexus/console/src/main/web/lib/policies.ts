import { api, type Schema } from "./api";
import type { Options } from "./http";

/** Those of `tenant`, or without one the caller's own: the system policies, or a pilot's tenant's. */
export async function listPolicies(tenant: string | undefined, options: Options): Promise<Schema["PolicyDetails"][]> {
  const { policies } = await (tenant ? api.tenantPolicies({ tenant }, options) : api.policies({}, options));
  return policies ?? [];
}
