import type { components, paths } from "openapi";
import { ApiError, type Options, send, sendWrite } from "./http";
import { members } from "./json";

/** Generated from openapi.yaml, so that the type checker notices a change of the API. */
export type Schema = components["schemas"];
export type Gap = Schema["AuditGap"];

type Target = keyof paths | `${keyof paths}?action=${string}`;

function post<Q extends keyof Schema, R extends keyof Schema>(target: Target) {
  return async (request: Schema[Q], options?: Options): Promise<Schema[R]> =>
    JSON.parse(await send(target, JSON.stringify(request), options));
}

function write<Q extends keyof Schema, R extends keyof Schema>(target: Target) {
  return async (request: Schema[Q]): Promise<Schema[R]> => JSON.parse(await sendWrite(target, JSON.stringify(request)));
}

function get<R extends keyof Schema>(target: Target) {
  return async (options?: Options): Promise<Schema[R]> => JSON.parse(await send(target, undefined, options));
}

/** Adds JSON text as it is, so that numbers keep their digits. */
function withData(request: object, data?: string): string {
  const json = JSON.stringify(request);
  return data === undefined ? json : `${json.slice(0, -1)},"data":${data}}`;
}

/** `spike ui` forwards only the endpoints that ApiForwarder lists. */
export const api = {
  authorize: post<"AuthorizeRequest", "AuthorizeResponse">("/v1/acl/login?action=authorize"),
  login: post<"CodeLoginRequest", "LoginAnswer">("/v1/acl/login?action=code"),
  logout: post<"EmptyRequest", "EmptyRequest">("/v1/acl/logout"),
  whoami: get<"WhoAmIAnswer">("/v1/acl/whoami"),
  capabilities: post<"CapabilitiesRequest", "CapabilitiesResponse">("/v1/acl/capabilities"),
  issuers: post<"IssuerRequest", "IssuersAnswer">("/v1/acl/issuers?action=list"),
  block: write<"BlockLoginRequest", "BlockLoginResponse">("/v1/acl/issuers?action=block"),
  blockId: write<"BlockIdRequest", "BlockIdResponse">("/v1/acl/blocked-ids?action=block"),
  unblock: write<"BlockLoginRequest", "BlockLoginResponse">("/v1/acl/issuers?action=unblock"),
  revokeToken: write<"RevokeTokenRequest", "RevokeTokenResponse">("/v1/acl/tokens?action=revoke-accessor"),
  cluster: get<"ClusterAnswer">("/v1/cluster"),
  members: get<"MembersAnswer">("/v1/cluster/members"),
  names: post<"ListNamesRequest", "ListNamesAnswer">("/v1/secrets/names"),
  keys: post<"ListKeysRequest", "ListKeysResponse">("/v1/secrets/keys"),
  compare: post<"CompareRequest", "CompareResponse">("/v1/secrets/compare"),
  copyPlan: post<"CopyPlanRequest", "CopyPlanResponse">("/v1/secrets/copy-plan"),
  parseEnv: post<"ParseEnvRequest", "ParseEnvResponse">("/v1/secrets/parse-env"),
  search: post<"SearchSecretsRequest", "SearchSecretsResponse">("/v1/secrets/search"),
  details: post<"GetSecretRequest", "SecretDetails">("/v1/secrets/details"),
  metadata: post<"ReadMetadataRequest", "ReadMetadataResponse">("/v1/secrets/metadata/read"),
  writeMetadata: write<"WriteMetadataRequest", "WriteMetadataResponse">("/v1/secrets/metadata/write"),
  writeValues: write<"WriteSecretRequest", "WriteSecretAnswer">("/v1/secrets/write"),
  deleteVersions: write<"RemoveVersionsRequest", "RemoveVersionsAnswer">("/v1/secrets/delete"),
  undeleteVersions: write<"RemoveVersionsRequest", "RemoveVersionsAnswer">("/v1/secrets/undelete"),
  undoPlan: post<"UndoPlanRequest", "UndoPlanResponse">("/v1/secrets/undo-plan"),
  setRotation: write<"SetRotationRequest", "RotationResponse">("/v1/secrets/rotation"),
  copies: post<"ReadMetadataRequest", "RotationCopiesResponse">("/v1/secrets/rotation?action=copies"),
  impact: post<"ReadMetadataRequest", "RevocationImpactResponse">("/v1/secrets/rotation?action=impact"),
  rotationPlan: post<"RotationPlanRequest", "RotationPlanResponse">("/v1/secrets/rotation?action=plan"),
  rotate: write<"RotateSecretRequest", "RotationResponse">("/v1/secrets/rotation?action=rotate"),
  holders: post<"ReadMetadataRequest", "RotationHoldersResponse">("/v1/secrets/rotation?action=holders"),
  rotations: post<"ListRotationsRequest", "ListRotationsResponse">("/v1/secrets/rotation?action=list"),
  tenantPolicies: post<"TenantPoliciesRequest", "ListPoliciesAnswer">("/v1/acl/policy?action=list-tenant"),
  policies: post<"ListPoliciesRequest", "ListPoliciesAnswer">("/v1/acl/policy?action=list"),
  policy: post<"PolicyIdRequest", "PolicyDetails">("/v1/acl/policy?action=get"),
  putPolicy: write<"PutPolicyRequest", "EmptyRequest">("/v1/acl/policy"),
  deletePolicy: write<"PolicyIdRequest", "EmptyRequest">("/v1/acl/policy?action=delete"),
  policyHistory: post<"PolicyHistoryRequest", "PolicyHistoryAnswer">("/v1/acl/history"),
  lint: post<"LintRequest", "LintAnswer">("/v1/acl/lint"),
  simulate: post<"SimulateRequest", "SimulateAnswer">("/v1/acl/simulate"),
  explain: post<"ExplainRequest", "ExplainAnswer">("/v1/acl/explain"),
  grantAccess: write<"GrantAccessRequest", "GrantAccessResponse">("/v1/acl/access"),
  grantLimitedAccess: write<"GrantAccessRequest", "GrantAccessResponse">("/v1/acl/limited-access"),
  startAccess: write<"StartAccessRequest", "StartAccessResponse">("/v1/acl/limited-access?action=start"),
  ownOnDemandGrants: post<"AccessPathRequest", "OnDemandGrantsResponse">("/v1/acl/limited-access?action=own"),
  revokeAccess: write<"RevokeAccessRequest", "RevokeAccessResponse">("/v1/acl/access?action=revoke"),
  listAccess: post<"ListAccessRequest", "ListAccessResponse">("/v1/acl/access?action=list"),
  resolveSubject: post<"ResolveSubjectRequest", "ResolveSubjectResponse">("/v1/acl/access?action=resolve"),
  query: post<"AuditQuery", "AuditPage">("/v1/audit/query"),
  uses: post<"SecretUsesRequest", "SecretUsesAnswer">("/v1/audit/uses"),
  whoCan: post<"WhoCanRequest", "WhoCanAnswer">("/v1/audit/who-can"),
  why: post<"WhyRequest", "WhyAnswer">("/v1/audit/why"),
  updateNonSecretKeys: write<"NonSecretKeysRequest", "NonSecretKeysResponse">("/v1/audit/non-secret-keys"),
  incidents: post<"ListIncidentsRequest", "ListIncidentsResponse">("/v1/audit/incidents?action=list"),
  incident: post<"IncidentRequest", "IncidentResponse">("/v1/audit/incidents?action=get"),
  rewritePlan: post<"RewritePlanRequest", "RewritePlanResponse">("/v1/audit/incidents?action=rewrite"),
  openIncident: write<"OpenIncidentRequest", "OpenIncidentResponse">("/v1/audit/incidents"),
  resolveItems: write<"ResolveIncidentRequest", "EmptyRequest">("/v1/audit/incidents?action=resolve"),
  closeIncident: write<"IncidentRequest", "IncidentResponse">("/v1/audit/incidents?action=close"),
  discardIncident: write<"IncidentRequest", "IncidentResponse">("/v1/audit/incidents?action=discard"),
  previewMarks: post<"MarkPlanRequest", "MarkPlanResponse">("/v1/audit/incidents?action=preview-marks"),
  planMarks: write<"MarkPlanRequest", "MarkPlanResponse">("/v1/audit/incidents?action=marks"),
  incidentReport: post<"IncidentRequest", "IncidentReportResponse">("/v1/audit/incidents?action=report"),
  tenants: post<"EmptyRequest", "TenantAnswer">("/v1/tenants?action=list"),
  tenant: post<"TenantRequest", "TenantAnswer">("/v1/tenants?action=get"),

  /** A proof of an entry, as the text of a file. Only a span discloses access records. */
  async prove(sequence: number): Promise<string> {
    const bundle = await send("/v1/audit/prove", JSON.stringify({ sequence }));
    if (!["AccessRecorded", "AccessBatch"].includes(JSON.parse(bundle).record.kind)) return bundle;
    return send("/v1/audit/span", JSON.stringify({ first: sequence, last: sequence, support: true }));
  },

  /** Undefined if there is no such secret. */
  async findMetadata(path: string): Promise<Schema["ReadMetadataResponse"] | undefined> {
    try {
      return await api.metadata({ path });
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
    }
  },

  /** The values as JSON text; "null" for a version without values. Version 0 is the current one. */
  async readVersion(path: string, version: number, options?: Options): Promise<{ version: number; data: string }> {
    const response = await send("/v1/secrets/json/read", JSON.stringify({ path, version }), options);
    return { version: JSON.parse(response).version, data: new Map(members(response)).get("data") ?? "null" };
  },

  async read(path: string, version: number, options?: Options): Promise<string> {
    return (await api.readVersion(path, version, options)).data;
  },

  /** The current values as JSON text, even outside the validity period, which needs the write permission. */
  async readIgnoringValidity(path: string): Promise<{ secret: Schema["SecretInfo"]; data: string }> {
    const request: Schema["ReadTypedRequest"] = { path, ignoreValidity: true };
    const response = await send("/v1/secrets/typed/read", JSON.stringify(request));
    return { secret: JSON.parse(response).secret, data: new Map(members(response)).get("data") ?? "null" };
  },

  /** Writes the attributes, and atomically a version if there is `data`. */
  async writeTyped(request: Schema["WriteTypedRequest"], data?: string): Promise<Schema["WriteTypedResponse"]> {
    return JSON.parse(await sendWrite("/v1/secrets/typed/write", withData(request, data)));
  },

  async mergePatch(path: string, data: string, cas: number): Promise<Schema["WriteSecretAnswer"]> {
    return JSON.parse(await sendWrite("/v1/secrets/json/write", withData({ path, cas, patch: true }, data)));
  },

  async write(path: string, data: string, cas: number): Promise<Schema["WriteSecretAnswer"]> {
    if (data === "null") return api.writeValues({ path, cas });
    return JSON.parse(await sendWrite("/v1/secrets/json/write", withData({ path, cas }, data)));
  },
};
