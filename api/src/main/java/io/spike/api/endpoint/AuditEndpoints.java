package io.spike.api.endpoint;

import io.spike.api.AuditBundle;
import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditSpan;
import io.spike.api.AuditStorageRequest;
import io.spike.api.AuditStorageResponse;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.LogAnswer;
import io.spike.api.LogRequest;
import io.spike.api.NonSecretKeysRequest;
import io.spike.api.NonSecretKeysResponse;
import io.spike.api.ProveRequest;
import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.Routes;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SpanRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhoCanRequest;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;

/** Endpoints for the event log, audit queries and proofs. A tenant's pilot and auditor see only that tenant's data. */
public final class AuditEndpoints {

  /**
   * List log entries with their descriptors decrypted, without secret values. A page has up to 1000 entries in
   * ascending order. The listing is complete when {@code next} is above {@code newest} or the requested {@code to}.
   * With a {@code kind} filter, a page can be empty even if more pages follow. An AccessBatch is listed as one
   * AccessRecorded per tenant, all in one page even if they are more than 1000, and a range of removed entries as one
   * EntriesRemoved.
   */
  public static final Endpoint<LogRequest, LogAnswer> AUDIT_LOG = Endpoint
      .read(Routes.AUDIT_LOG, LogRequest.class, LogAnswer.class, "log read");

  /**
   * Search or count audit records, newest first. A page can be empty even if more pages follow; the last page has an
   * empty {@code next}. Returns 400 for a filter that no record can match, and 503 while the node's index is behind the
   * log.
   */
  public static final Endpoint<AuditQuery, AuditPage> AUDIT_QUERY = Endpoint
      .read(Routes.AUDIT_QUERY, AuditQuery.class, AuditPage.class, "audit query");

  /**
   * List who read or wrote each version of a secret. Without {@code path} and {@code actor}, lists versions whose
   * values are still current and are known to identities that may no longer read them.
   */
  public static final Endpoint<SecretUsesRequest, SecretUsesAnswer> AUDIT_USES = Endpoint
      .read(Routes.AUDIT_USES, SecretUsesRequest.class, SecretUsesAnswer.class, "audit query");

  /** List the keys that exposure reports ignore in all secrets of a tenant. */
  public static final Endpoint<NonSecretKeysRequest, NonSecretKeysResponse> GET_NON_SECRET_KEYS = Endpoint
      .read(Routes.AUDIT_NON_SECRET_KEYS, NonSecretKeysRequest.class, NonSecretKeysResponse.class, "secret metadata")
      .withAction(Routes.ACTION_GET);

  /** Add or remove keys that exposure reports ignore in all secrets of a tenant. A tenant can have 512. */
  public static final Endpoint<NonSecretKeysRequest, NonSecretKeysResponse> UPDATE_NON_SECRET_KEYS = Endpoint
      .write(Routes.AUDIT_NON_SECRET_KEYS, NonSecretKeysRequest.class, NonSecretKeysResponse.class, "tenant terms");

  /** List who can access a secret, now or at an earlier time. */
  public static final Endpoint<WhoCanRequest, WhoCanAnswer> AUDIT_WHO_CAN = Endpoint
      .read(Routes.AUDIT_WHO_CAN, WhoCanRequest.class, WhoCanAnswer.class, "audit query");

  /** List secrets that were not read and policies that allowed no request. */
  public static final Endpoint<UnusedRequest, UnusedAnswer> AUDIT_UNUSED = Endpoint
      .read(Routes.AUDIT_UNUSED, UnusedRequest.class, UnusedAnswer.class, "audit query");

  /**
   * List what changed between two points in time and who changed it, without secret values. A page covers up to 20000
   * entries. Request the next page with {@code next} and the {@code to} of the first response; the last page has no
   * {@code next}. An item can appear on several pages.
   */
  public static final Endpoint<DiffRequest, DiffAnswer> AUDIT_DIFF = Endpoint
      .read(Routes.AUDIT_DIFF, DiffRequest.class, DiffAnswer.class, "log read");

  /**
   * Explain why a request was denied. Returns the rule, the closest policies and the change that removed the access.
   * Above ten denials per second, a caller's denials are aggregated, and all but the last return 404.
   */
  public static final Endpoint<WhyRequest, WhyAnswer> AUDIT_WHY = Endpoint
      .read(Routes.AUDIT_WHY, WhyRequest.class, WhyAnswer.class, "audit query");

  /**
   * Read or set how a tenant's requests are recorded. {@code folded} writes one record per request, but counts up to
   * ten minutes of repeated reads in one. {@code full} writes one record per request. {@code strict} commits the
   * record to the log before the response is sent.
   */
  public static final Endpoint<Recording, Recording> AUDIT_RECORDING = Endpoint
      .write(Routes.AUDIT_RECORDING, Recording.class, Recording.class, "tenant update");

  /**
   * Read or set how long a tenant's access records and denials are kept. Older records are removed within a day.
   * Existing proofs stay valid.
   */
  public static final Endpoint<Retention, Retention> AUDIT_RETENTION = Endpoint
      .write(Routes.AUDIT_RETENTION, Retention.class, Retention.class, "tenant update");

  /** Get the audit log's storage settings and sizes. */
  public static final Endpoint<EmptyRequest, AuditStorageResponse> GET_AUDIT_STORAGE = Endpoint
      .read(Routes.AUDIT_STORAGE, EmptyRequest.class, AuditStorageResponse.class, "cluster read")
      .withAction(Routes.ACTION_GET);

  /**
   * Set the audit log's size limit and archive. Without the archive, records beyond the limit are deleted.
   * Returns 503 if the archive is requested and fails a round trip.
   */
  public static final Endpoint<AuditStorageRequest, AuditStorageResponse> SET_AUDIT_STORAGE = Endpoint
      .write(Routes.AUDIT_STORAGE, AuditStorageRequest.class, AuditStorageResponse.class, "storage configured");

  /**
   * Get the node's latest signed checkpoint of the log, in C2SP tlog-checkpoint format. Sealed nodes also serve it. See
   * docs/reference/verify.md.
   */
  public static final Endpoint<EmptyRequest, String> AUDIT_CHECKPOINT = Endpoint
      .get(Routes.AUDIT_CHECKPOINT, EmptyRequest.class, String.class, "checkpoint read");

  /**
   * Get the public key that verifies checkpoints. The response is one line, a C2SP signed-note verifier key:
   * {@code <name>+<hash>+<key>}. Sealed nodes also serve it.
   */
  public static final Endpoint<EmptyRequest, String> AUDIT_KEY = Endpoint
      .get(Routes.AUDIT_KEY, EmptyRequest.class, String.class, "checkpoint read");

  /**
   * Get a proof bundle for one log entry, without its secret value. Waits up to three seconds for a checkpoint that
   * covers the entry, then returns 503 {@code lagging}. Returns 404 if the entry does not exist, and 410 if it was
   * removed. The format is
   * {@code spike-audit-bundle/1}; see docs/reference/verify.md.
   */
  public static final Endpoint<ProveRequest, AuditBundle> AUDIT_PROVE = Endpoint
      .read(Routes.AUDIT_PROVE, ProveRequest.class, AuditBundle.class, "entry prove");

  /**
   * Get a proof that a range of log entries is complete. Waits up to three seconds for a checkpoint that covers the
   * range. With {@code support}, adds the entries that name tenants and prove removals ({@code spike-audit-span/2}).
   * A range with an AccessBatch has the format {@code spike-audit-span/3}. Returns 410 if an entry was removed.
   * See docs/reference/verify.md.
   */
  public static final Endpoint<SpanRequest, AuditSpan> AUDIT_SPAN = Endpoint
      .read(Routes.AUDIT_SPAN, SpanRequest.class, AuditSpan.class, "entry prove");

  /**
   * Get the latest checkpoint and a proof that it extends an earlier one. Sealed nodes also serve it. If the checkpoint
   * covers fewer entries than {@code size}, there is no proof: the log was truncated. See docs/reference/verify.md.
   */
  public static final Endpoint<ConsistencyRequest, ConsistencyProof> AUDIT_CONSISTENCY = Endpoint
      .read(Routes.AUDIT_CONSISTENCY, ConsistencyRequest.class, ConsistencyProof.class, "entry prove");

  private AuditEndpoints() {}
}
