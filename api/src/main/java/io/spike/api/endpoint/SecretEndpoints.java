package io.spike.api.endpoint;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.CompareRequest;
import io.spike.api.CompareResponse;
import io.spike.api.CopyPlanRequest;
import io.spike.api.CopyPlanResponse;
import io.spike.api.EmptyAnswer;
import io.spike.api.EmptyRequest;
import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.ImportSecretAnswer;
import io.spike.api.ImportSecretRequest;
import io.spike.api.ListKeysRequest;
import io.spike.api.ListKeysResponse;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.ListSecretsAnswer;
import io.spike.api.OfflineCopyRequest;
import io.spike.api.OfflineCopyResponse;
import io.spike.api.ParseEnvRequest;
import io.spike.api.ParseEnvResponse;
import io.spike.api.PutSecretRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.ReadTypedRequest;
import io.spike.api.ReadTypedResponse;
import io.spike.api.RemoveVersionsAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.Routes;
import io.spike.api.SearchSecretsRequest;
import io.spike.api.SearchSecretsResponse;
import io.spike.api.SecretDetails;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretVersionsRequest;
import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoPlanResponse;
import io.spike.api.WatchLine;
import io.spike.api.WatchRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteMetadataResponse;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.WriteTypedResponse;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Endpoints for secrets. Those under {@code /v1/store} are compatible with SPIKE. */
public final class SecretEndpoints {

  /** Write a new version of a secret. */
  public static final Endpoint<PutSecretRequest, EmptyAnswer> PUT_SECRET = Endpoint
      .write(Routes.SECRETS, PutSecretRequest.class, EmptyAnswer.class, "secret put");

  /** Read the values of one version of a secret. */
  public static final Endpoint<GetSecretRequest, GetSecretAnswer> GET_SECRET = Endpoint
      .read(Routes.SECRETS, GetSecretRequest.class, GetSecretAnswer.class, "secret get").withAction(Routes.ACTION_GET)
      .fromNearestNode().withErrorsAs(GetSecretAnswer.class);

  /** List the paths of all secrets. */
  public static final Endpoint<EmptyRequest, ListSecretsAnswer> LIST_SECRETS = Endpoint
      .read(Routes.SECRETS, EmptyRequest.class, ListSecretsAnswer.class, "secret list").withAction(Routes.ACTION_LIST)
      .fromNearestNode().withErrorsAs(ListSecretsAnswer.class);

  /** Soft-delete versions of a secret. */
  public static final Endpoint<SecretVersionsRequest, EmptyAnswer> DELETE_SECRET = Endpoint
      .write(Routes.SECRETS, SecretVersionsRequest.class, EmptyAnswer.class, "secret delete")
      .withAction(Routes.ACTION_DELETE);

  /** Restore soft-deleted versions of a secret. */
  public static final Endpoint<SecretVersionsRequest, EmptyAnswer> UNDELETE_SECRET = Endpoint
      .write(Routes.SECRETS, SecretVersionsRequest.class, EmptyAnswer.class, "secret undelete")
      .withAction(Routes.ACTION_UNDELETE);

  /** Permanently remove the values of versions. SPIKE does not have this action. */
  public static final Endpoint<SecretVersionsRequest, EmptyAnswer> DESTROY_SECRET = Endpoint
      .write(Routes.SECRETS, SecretVersionsRequest.class, EmptyAnswer.class, "secret destroy")
      .withAction(Routes.ACTION_DESTROY);

  /** Read the metadata of a secret in SPIKE's format. */
  public static final Endpoint<GetSecretRequest, SecretMetadataAnswer> METADATA = Endpoint
      .read(Routes.SECRETS_METADATA, GetSecretRequest.class, SecretMetadataAnswer.class, "secret metadata")
      .withAction(Routes.ACTION_GET).fromNearestNode().withErrorsAs(SecretMetadataAnswer.class);

  /** Write or patch a secret, with optional check-and-set. */
  public static final Endpoint<WriteSecretRequest, WriteSecretAnswer> WRITE_SECRET = Endpoint
      .write(Routes.SECRETS_WRITE, WriteSecretRequest.class, WriteSecretAnswer.class, "secret put")
      .withErrorsAs(WriteSecretAnswer.class);

  /** Read one version as a JSON object with values of any type. Numbers keep their digits, and keys their order. */
  public static final Endpoint<GetSecretRequest, ReadJsonResponse> READ_JSON = Endpoint
      .read(Routes.SECRETS_JSON_READ, GetSecretRequest.class, ReadJsonResponse.class, "secret get").fromNearestNode();

  /** Write a JSON object with values of any type, or apply it as a merge patch, with optional check-and-set. */
  public static final Endpoint<WriteJsonRequest, WriteSecretAnswer> WRITE_JSON = Endpoint
      .write(Routes.SECRETS_JSON_WRITE, WriteJsonRequest.class, WriteSecretAnswer.class, "secret put");

  /** Read the metadata that is set on a secret itself, without the defaults of its tenant. */
  public static final Endpoint<ReadMetadataRequest, ReadMetadataResponse> READ_METADATA = Endpoint
      .read(Routes.SECRETS_METADATA_READ, ReadMetadataRequest.class, ReadMetadataResponse.class, "secret metadata")
      .fromNearestNode();

  /** Update a secret's metadata. Settings that are not sent stay as they are. The secret need not have a version yet. */
  public static final Endpoint<WriteMetadataRequest, WriteMetadataResponse> WRITE_METADATA = Endpoint
      .write(Routes.SECRETS_METADATA_WRITE, WriteMetadataRequest.class, WriteMetadataResponse.class, "secret terms");

  /** Read the current version of a secret together with its type, labels and validity period. */
  public static final Endpoint<ReadTypedRequest, ReadTypedResponse> READ_TYPED = Endpoint
      .read(Routes.SECRETS_TYPED_READ, ReadTypedRequest.class, ReadTypedResponse.class, "secret get").fromNearestNode();

  /**
   * Replace a secret's type, labels and validity period, and optionally write a new version in the same atomic step. Returns 409 if
   * the secret does not have the expected revision.
   */
  public static final Endpoint<WriteTypedRequest, WriteTypedResponse> WRITE_TYPED = Endpoint
      .write(Routes.SECRETS_TYPED_WRITE, WriteTypedRequest.class, WriteTypedResponse.class, "secret terms");

  /**
   * Find secrets by type, labels and expiry, one page at a time. Returns only secrets that have a live version and whose metadata the
   * caller may read. A page can be empty even if more pages follow.
   */
  public static final Endpoint<SearchSecretsRequest, SearchSecretsResponse> SEARCH_SECRETS = Endpoint
      .read(Routes.SECRETS_SEARCH, SearchSecretsRequest.class, SearchSecretsResponse.class, "secret names")
      .fromNearestNode();

  /** Soft-delete versions and return the new current version. */
  public static final Endpoint<RemoveVersionsRequest, RemoveVersionsAnswer> DELETE_VERSIONS = Endpoint
      .write(Routes.SECRETS_DELETE, RemoveVersionsRequest.class, RemoveVersionsAnswer.class, "secret delete")
      .withErrorsAs(RemoveVersionsAnswer.class);

  /** Restore soft-deleted versions and return the new current version. */
  public static final Endpoint<RemoveVersionsRequest, RemoveVersionsAnswer> UNDELETE_VERSIONS = Endpoint
      .write(Routes.SECRETS_UNDELETE, RemoveVersionsRequest.class, RemoveVersionsAnswer.class, "secret undelete")
      .withErrorsAs(RemoveVersionsAnswer.class);

  /**
   * Plan how to undo deletions or writes in a folder with the caller's permissions, one page at a time. Changes nothing.
   * Covers the secrets whose metadata the caller may read. A page can be empty even if more pages follow. Deletes whose
   * request IDs are {@code deletion-ID-SUFFIX}, with the same ID of 12 hexadecimal digits, count as one deletion.
   */
  public static final Endpoint<UndoPlanRequest, UndoPlanResponse> PLAN_UNDO = Endpoint
      .read(Routes.SECRETS_UNDO_PLAN, UndoPlanRequest.class, UndoPlanResponse.class, "secret names");

  /**
   * Compare two folders, secrets or versions, one page at a time. No value is returned, but each one that is compared needs the
   * permission to read it, and is recorded as a read. A page can be empty even if more pages follow.
   */
  public static final Endpoint<CompareRequest, CompareResponse> COMPARE = Endpoint
      .read(Routes.SECRETS_COMPARE, CompareRequest.class, CompareResponse.class, "secret names").fromNearestNode();

  /**
   * Plan copies or moves, which the caller carries out with ordinary requests. Changes nothing. It needs the permission to read
   * the metadata of both paths. If it compares values, it also needs the permission to read them, and is recorded as those reads.
   */
  public static final Endpoint<CopyPlanRequest, CopyPlanResponse> PLAN_COPY = Endpoint
      .read(Routes.SECRETS_COPY_PLAN, CopyPlanRequest.class, CopyPlanResponse.class, "secret names");

  /** Parse a {@code .env} file as the CLI does. Nothing is stored or recorded. */
  public static final Endpoint<ParseEnvRequest, ParseEnvResponse> PARSE_ENV = Endpoint
      .read(Routes.SECRETS_PARSE_ENV, ParseEnvRequest.class, ParseEnvResponse.class, "capabilities read")
      .fromNearestNode();

  /** Permanently remove the values of versions and return the new current version. */
  public static final Endpoint<RemoveVersionsRequest, RemoveVersionsAnswer> DESTROY_VERSIONS = Endpoint
      .write(Routes.SECRETS_DESTROY, RemoveVersionsRequest.class, RemoveVersionsAnswer.class, "secret destroy")
      .withErrorsAs(RemoveVersionsAnswer.class);

  /** List the paths that the caller may see, one page at a time. A page can be empty even if more pages follow. */
  public static final Endpoint<ListNamesRequest, ListNamesAnswer> SECRET_NAMES = Endpoint
      .read(Routes.SECRETS_NAMES, ListNamesRequest.class, ListNamesAnswer.class, "secret names").fromNearestNode()
      .withErrorsAs(ListNamesAnswer.class);

  /**
   * List secrets with their key names, or search paths and key names for words, one page at a time. Key names need the
   * permission to read the secret's metadata. Values are never searched. A page can be empty even if more pages follow.
   */
  public static final Endpoint<ListKeysRequest, ListKeysResponse> SECRET_KEYS = Endpoint
      .read(Routes.SECRETS_KEYS, ListKeysRequest.class, ListKeysResponse.class, "secret names").fromNearestNode();

  /** Read the metadata of a secret and of its newest 100 versions. Works even if no version is live. */
  public static final Endpoint<GetSecretRequest, SecretDetails> SECRET_DETAILS = Endpoint
      .read(Routes.SECRETS_DETAILS, GetSecretRequest.class, SecretDetails.class, "secret metadata")
      .withErrorsAs(SecretDetails.class);

  /**
   * Import one version of a secret from another deployment. The version keeps its number and timestamp. Numbers must
   * increase and can have gaps. Importing the same version with the same values again changes nothing. Returns 409 if
   * another version has that number or a higher one, or if the newest version was written on this cluster.
   */
  public static final Endpoint<ImportSecretRequest, ImportSecretAnswer> IMPORT_SECRET = Endpoint
      .write(Routes.OPERATOR_IMPORT, ImportSecretRequest.class, ImportSecretAnswer.class, "secret import")
      .withErrorsAs(ImportSecretAnswer.class);

  /**
   * Stream changes to secrets and policies. Each change is authorized separately: the caller needs permission to read
   * the secret's metadata or the policy. The response has one JSON object per line, oldest first. The first line, and
   * one after every 10 seconds without changes, is a heartbeat without a {@code kind}: nothing else happened up to its
   * {@code position}. The response ends after 5 minutes, or when the node stops or is sealed; reconnect to any node
   * from the last position. A line with {@code err} ends the watch permanently, because the caller can no longer read
   * anything that it watches. Returns 503 {@code overloaded} above 1000 watches per node or 500 per identity.
   */
  public static final Endpoint<WatchRequest, WatchLine> WATCH = Endpoint
      .get(Routes.WATCH, WatchRequest.class, WatchLine.class, "watch");

  /**
   * Keep a cache of secrets current. The request names the cached secrets, and the response reports each one that changes or
   * that the caller may no longer read. It has one JSON object per line: one at the start, one for each change, and one per
   * interval while the node has a quorum. It ends after 5 minutes, or when no secret is left; repeat the request on any node.
   * Counts against the limits on watches.
   */
  public static final Endpoint<CacheWatchRequest, CacheWatchLine> WATCH_CACHE = Endpoint
      .read(Routes.WATCH_CACHE, CacheWatchRequest.class, CacheWatchLine.class, "watch").fromNearestNode();

  /**
   * Declare that the caller keeps a copy of secrets for outages. It may keep them until the requested age, the
   * first expiry of a secret, or the end of its temporary access. Each secret is authorized and recorded as a read.
   * Returns 409 if one has changed since its position or is no longer readable, and 503 {@code upgrade-pending} below
   * feature level 8.
   */
  public static final Endpoint<OfflineCopyRequest, OfflineCopyResponse> KEEP_OFFLINE = Endpoint
      .read(Routes.SECRETS_OFFLINE_COPY, OfflineCopyRequest.class, OfflineCopyResponse.class, "offline copy")
      .fromNearestNode();

  /**
   * Send many requests at once: reads and writes of JSON and typed secrets and of metadata, details, deletes and undeletes,
   * and the requests with which {@code spike config} and {@code spike tenancy check} examine a tenant.
   * Each is authorized, limited, audited and retried like a request of its own, and they succeed or fail independently. Once the
   * values in the response exceed 4 MiB, further reads get 503 {@code overloaded}; repeat those alone.
   */
  public static final Endpoint<BatchRequest, BatchResponse> BATCH = Endpoint
      .write(Routes.SECRETS_BATCH, BatchRequest.class, BatchResponse.class, "capabilities read");

  /** A class of its own, so that a command without batches does not load the other endpoints. */
  private static final class Batched {
    static final Set<String> TARGETS = Stream
        .of(READ_JSON, WRITE_JSON, WRITE_SECRET, READ_TYPED, WRITE_TYPED, READ_METADATA, WRITE_METADATA, SECRET_DETAILS,
            DELETE_VERSIONS, UNDELETE_VERSIONS, PolicyEndpoints.LIST_TENANT_POLICIES, PolicyEndpoints.PREVIEW_GRANT,
            PolicyEndpoints.EXPLAIN,
            AuthEndpoints.LIST_ISSUERS, MountEndpoints.LIST_MOUNTS, CipherEndpoints.LIST_TRANSIT_KEYS,
            TenantEndpoints.LIST_SCOPES, RotationEndpoints.LIST_ROTATIONS, AuditEndpoints.GET_NON_SECRET_KEYS,
            AuditEndpoints.AUDIT_RECORDING, AuditEndpoints.AUDIT_RETENTION)
        .map(Endpoint::target).collect(Collectors.toUnmodifiableSet());
  }

  private SecretEndpoints() {}

  /** Whether {@link #BATCH} accepts requests with this path and query. */
  public static boolean isBatched(String target) {
    return Batched.TARGETS.contains(target);
  }
}
