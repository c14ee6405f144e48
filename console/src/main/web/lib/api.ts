import type { components, paths } from "openapi";
import { type Options, send } from "./http";
import { members } from "./json";

/** Generated from openapi.yaml, so that the type checker notices a change of the API. */
export type Schema = components["schemas"];
export type Gap = Schema["AuditGap"];

type Target = keyof paths | `${keyof paths}?action=${string}`;

function post<Q extends keyof Schema, R extends keyof Schema>(target: Target) {
  return async (request: Schema[Q], options?: Options): Promise<Schema[R]> =>
    JSON.parse(await send(target, JSON.stringify(request), options));
}

function get<R extends keyof Schema>(target: Target) {
  return async (options?: Options): Promise<Schema[R]> => JSON.parse(await send(target, undefined, options));
}

/** `spike ui` forwards only the endpoints that ApiForwarder lists. */
export const api = {
  authorize: post<"AuthorizeRequest", "AuthorizeResponse">("/v1/acl/login?action=authorize"),
  login: post<"CodeLoginRequest", "LoginAnswer">("/v1/acl/login?action=code"),
  logout: post<"EmptyRequest", "EmptyRequest">("/v1/acl/logout"),
  whoami: get<"WhoAmIAnswer">("/v1/acl/whoami"),
  cluster: get<"ClusterAnswer">("/v1/cluster"),
  members: get<"MembersAnswer">("/v1/cluster/members"),
  names: post<"ListNamesRequest", "ListNamesAnswer">("/v1/secrets/names"),
  search: post<"SearchSecretsRequest", "SearchSecretsResponse">("/v1/secrets/search"),
  details: post<"GetSecretRequest", "SecretDetails">("/v1/secrets/details"),
  metadata: post<"ReadMetadataRequest", "ReadMetadataResponse">("/v1/secrets/metadata/read"),
  policies: post<"ListPoliciesRequest", "ListPoliciesAnswer">("/v1/acl/policy?action=list"),
  policy: post<"PolicyIdRequest", "PolicyDetails">("/v1/acl/policy?action=get"),
  putPolicy: post<"PutPolicyRequest", "EmptyRequest">("/v1/acl/policy"),
  deletePolicy: post<"PolicyIdRequest", "EmptyRequest">("/v1/acl/policy?action=delete"),
  policyHistory: post<"PolicyHistoryRequest", "PolicyHistoryAnswer">("/v1/acl/history"),
  lint: post<"LintRequest", "LintAnswer">("/v1/acl/lint"),
  simulate: post<"SimulateRequest", "SimulateAnswer">("/v1/acl/simulate"),
  explain: post<"ExplainRequest", "ExplainAnswer">("/v1/acl/explain"),
  query: post<"AuditQuery", "AuditPage">("/v1/audit/query"),
  uses: post<"SecretUsesRequest", "SecretUsesAnswer">("/v1/audit/uses"),
  whoCan: post<"WhoCanRequest", "WhoCanAnswer">("/v1/audit/who-can"),
  why: post<"WhyRequest", "WhyAnswer">("/v1/audit/why"),
  tenants: post<"EmptyRequest", "TenantAnswer">("/v1/tenants?action=list"),
  tenant: post<"TenantRequest", "TenantAnswer">("/v1/tenants?action=get"),

  /** A proof of an entry, as the text of a file. Only a span discloses access records. */
  async prove(sequence: number): Promise<string> {
    const bundle = await send("/v1/audit/prove", JSON.stringify({ sequence }));
    if (!["AccessRecorded", "AccessBatch"].includes(JSON.parse(bundle).record.kind)) return bundle;
    return send("/v1/audit/span", JSON.stringify({ first: sequence, last: sequence, support: true }));
  },

  /** The values as JSON text; "null" for a version without values. */
  async read(path: string, version: number, options?: Options): Promise<string> {
    const response = await send("/v1/secrets/json/read", JSON.stringify({ path, version }), options);
    return new Map(members(response)).get("data") ?? "null";
  },

  /** The current values as JSON text, even outside the validity period, which needs the write permission. */
  async readIgnoringValidity(path: string): Promise<{ secret: Schema["SecretInfo"]; data: string }> {
    const request: Schema["ReadTypedRequest"] = { path, ignoreValidity: true };
    const response = await send("/v1/secrets/typed/read", JSON.stringify(request));
    return { secret: JSON.parse(response).secret, data: new Map(members(response)).get("data") ?? "null" };
  },

  /** Writes a version and the attributes atomically. */
  async writeTyped(request: Schema["WriteTypedRequest"], data: string): Promise<Schema["WriteTypedResponse"]> {
    return JSON.parse(await send("/v1/secrets/typed/write", `${JSON.stringify(request).slice(0, -1)},"data":${data}}`));
  },

  async write(path: string, data: string, cas: number): Promise<Schema["WriteSecretAnswer"]> {
    const fields = `"path":${JSON.stringify(path)},"cas":${cas}`;
    return JSON.parse(
      await (data === "null"
        ? send("/v1/secrets/write", `{${fields}}`)
        : send("/v1/secrets/json/write", `{${fields},"data":${data}}`)),
    );
  },
};
