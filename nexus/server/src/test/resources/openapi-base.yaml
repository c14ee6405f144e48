# The parts of openapi.yaml that all endpoints share. OpenApiDocument adds the paths and the message schemas.
openapi: 3.1.0
info:
  title: SPIKE for Java
  version: set from BuildVersion
  summary: The SPIKE-compatible and native API of a Nexus node.
  description: The caller is the SPIFFE ID in its X.509-SVID or, on the token listener, in its token.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
servers:
  - url: https://127.0.0.1:8553
security:
  - svid: []
  - token: []
paths: {}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: A token from a login; only on the token listener}
    svid: { type: mutualTLS, description: An X.509-SVID from a trust domain whose bundle the node has }
  parameters:
    RequestId:
      name: X-Spike-Request-Id
      in: header
      required: false
      description: 1 to 128 printable ASCII characters. The node generates an ID if there is none.
      schema: { type: string, minLength: 1, maxLength: 128, pattern: '^[ -~]+$' }
    AsOf:
      name: X-Spike-As-Of
      in: header
      required: false
      description: Reads the state at a log position or an RFC 3339 time. Returns 410 `value_erased` or `position_lost` if that state is gone.
      schema: { type: string, examples: ['1.42', '2026-01-02T03:04:05Z'] }
    Consistency:
      name: X-Spike-Consistency
      in: header
      required: false
      description: How current a read must be. Writes ignore it.
      schema: { type: string, default: linearizable, pattern: '^(linearizable|local|at-least=[0-9]+\.[0-9]+)$' }
  headers:
    RequestId: { description: 'The request ID, as sent or generated', schema: { type: string } }
    Node: { description: The name of the node that responded, schema: { type: string } }
    Leader: { description: "The leader's URL, if known", schema: { type: string, format: uri } }
    Members: { description: 'The URLs of all members, comma-separated, each followed by `;zone=NAME` if it has a zone', schema: { type: string } }
    Position: { description: 'The log position that the response reflects, `<cluster epoch>.<sequence>`', schema: { type: string } }
    Message: { description: An explanation of the error, schema: { type: string } }
    Reason:
      description: Why the node is not ready. Sent only with status 503.
      schema: { type: string, enum: [uninitialized, sealed, no-leader, lagging, overloaded, timeout, archive-unavailable, disk-full, upgrade-pending, frozen, shards-not-exported] }
    Cause:
      description: Distinguishes errors that share a code. Treat an unknown value as `other`.
      schema: { type: string, enum: [other, invalid-token, explained-denial, jwt-rejected, secret-id-rejected, unknown-route, unsafe-policy, issuer-of-closed-tenant, node-not-waiting, already-unsealed, reached-by-imported-policy] }
  responses:
    Error:
      description: >-
        400: invalid request. 401: not authorized. 404: not found. 409: conflict. 410: the data is permanently gone.
        423: the tenant is suspended or sealed. 503: the node is not ready. 507: a tenant limit is reached.
        Some endpoints add the fields of their success response with zero values.
      headers:
        X-Spike-Message: { $ref: '#/components/headers/Message' }
        X-Spike-Reason: { $ref: '#/components/headers/Reason' }
        X-Spike-Cause: { $ref: '#/components/headers/Cause' }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Error' }
  schemas:
    Error:
      type: object
      required: [err]
      properties:
        err: { type: string, examples: [state_not_ready, access_unauthorized] }
    TenantLimits:
      type: object
      description: 0 means no limit. An omitted limit is unchanged in a request and unlimited in a response.
      properties:
        secrets: { type: integer, format: int64 }
        versions: { type: integer, format: int64, description: Total of all secrets }
        bytes: { type: integer, format: int64, description: Total size of all versions }
        policies: { type: integer, format: int64 }
        stored-bytes: { type: integer, format: int64, description: Size of all of a tenant's data with its history }
        value-bytes: { type: integer, format: int64, description: Size of one value }
        requests: { type: integer, format: int64, description: Requests per second on each node }
# Keywords that are added to generated fields whose Java type does not say what they contain.
x-refinements:
  PutPolicyRequest.permissions:
    items:
      type: string
      enum: [read, write, list, execute, super, put, metadata, get, delete, undelete]
  TenantRequest.limits: { $ref: '#/components/schemas/TenantLimits' }
  TenantDetails.limits: { $ref: '#/components/schemas/TenantLimits' }
  TenantDetails.use: { $ref: '#/components/schemas/TenantLimits' }
  TenantPartRequest.limits: { $ref: '#/components/schemas/TenantLimits' }
  TenantPartsAnswerPart.limits: { $ref: '#/components/schemas/TenantLimits' }
  TenantPartsAnswerPart.use: { $ref: '#/components/schemas/TenantLimits' }
