package io.spike.api.endpoint;

import io.spike.api.EmptyRequest;
import io.spike.api.RestoreAnswer;
import io.spike.api.Routes;
import io.spike.api.TenantAnswer;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantGrantRequest;
import io.spike.api.TenantGrantsAnswer;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportRequest;
import io.spike.api.TenantKeyRequest;
import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;
import io.spike.api.TenantRequest;
import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreRequest;

/** Endpoints for tenants. */
public final class TenantEndpoints {

  /**
   * Create a tenant. The limits are {@code secrets}, {@code policies}, {@code versions} and {@code bytes} (totals of
   * all secrets), {@code stored-bytes} (everything stored, history included), {@code value-bytes} (per value)
   * and {@code requests} (per node and second); 0 means no limit.
   */
  public static final Endpoint<TenantRequest, TenantAnswer> CREATE_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant create")
      .withErrorsAs(TenantAnswer.class);

  /** Read a tenant's state, limits and usage. */
  public static final Endpoint<TenantRequest, TenantAnswer> GET_TENANT = Endpoint
      .read(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant get").withAction(Routes.ACTION_GET)
      .fromNearestNode().withErrorsAs(TenantAnswer.class);

  /** List all tenants by name. */
  public static final Endpoint<EmptyRequest, TenantAnswer> LIST_TENANTS = Endpoint
      .read(Routes.TENANTS, EmptyRequest.class, TenantAnswer.class, "tenant list").withAction(Routes.ACTION_LIST)
      .fromNearestNode().withErrorsAs(TenantAnswer.class);

  /** Change a tenant's class, labels or limits. */
  public static final Endpoint<TenantRequest, TenantAnswer> UPDATE_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant update")
      .withAction(Routes.ACTION_UPDATE).withErrorsAs(TenantAnswer.class);

  /** Suspend a tenant. Its reads and writes then return 423 {@code tenant_suspended}. */
  public static final Endpoint<TenantRequest, TenantAnswer> SUSPEND_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant suspend")
      .withAction(Routes.ACTION_SUSPEND).withErrorsAs(TenantAnswer.class);

  /** Resume a suspended tenant. */
  public static final Endpoint<TenantRequest, TenantAnswer> RESUME_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant resume")
      .withAction(Routes.ACTION_RESUME).withErrorsAs(TenantAnswer.class);

  /**
   * Seal a tenant. All nodes wipe its keys, and its reads and writes return 423 {@code tenant_sealed}. The tenant's
   * pilot can do this only if the tenant has key holders; their shards then unseal it through {@code /v1/tenants/key}.
   */
  public static final Endpoint<TenantRequest, TenantAnswer> SEAL_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant seal").withAction(Routes.ACTION_SEAL)
      .withErrorsAs(TenantAnswer.class);

  /** Unseal a tenant. */
  public static final Endpoint<TenantRequest, TenantAnswer> UNSEAL_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant unseal")
      .withAction(Routes.ACTION_UNSEAL).withErrorsAs(TenantAnswer.class);

  /** Permanently erase a tenant. {@code confirm} must repeat the name. */
  public static final Endpoint<TenantRequest, TenantAnswer> ERASE_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant erase").withAction(Routes.ACTION_ERASE)
      .withErrorsAs(TenantAnswer.class);

  /** Close a tenant's secret values to superusers. They can still see names, versions and counts. */
  public static final Endpoint<TenantRequest, TenantAnswer> CLOSE_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant close").withAction(Routes.ACTION_CLOSE)
      .withErrorsAs(TenantAnswer.class);

  /** Reopen a closed tenant to superusers. Only the tenant's own pilot can do this. */
  public static final Endpoint<TenantRequest, TenantAnswer> OPEN_TENANT = Endpoint
      .write(Routes.TENANTS, TenantRequest.class, TenantAnswer.class, "tenant open").withAction(Routes.ACTION_OPEN)
      .withErrorsAs(TenantAnswer.class);

  /**
   * Give superusers temporary access to the values of a closed tenant. {@code reason} is required, up to 500 bytes.
   * The access ends by log time or the node's clock, whichever is later.
   */
  public static final Endpoint<TenantGrantRequest, TenantGrantsAnswer> BREAK_GLASS = Endpoint
      .write(Routes.TENANT_GRANTS, TenantGrantRequest.class, TenantGrantsAnswer.class, "tenant break-glass")
      .withErrorsAs(TenantGrantsAnswer.class);

  /** List a tenant's newest 100 break-glass periods, newest first. */
  public static final Endpoint<TenantGrantRequest, TenantGrantsAnswer> LIST_GRANTS = Endpoint
      .read(Routes.TENANT_GRANTS, TenantGrantRequest.class, TenantGrantsAnswer.class, "tenant grants")
      .withAction(Routes.ACTION_LIST).fromNearestNode().withErrorsAs(TenantGrantsAnswer.class);

  /**
   * Change the limits of a scope within a tenant. A pilot can change the limits of scopes inside its own, but not its
   * own limits. A write must stay within the limits of the tenant and of every scope that contains the secret, or it
   * returns 507 {@code tenant_limit_reached}.
   */
  public static final Endpoint<TenantPartRequest, TenantPartsAnswer> UPDATE_SCOPE = Endpoint
      .write(Routes.TENANT_PARTS, TenantPartRequest.class, TenantPartsAnswer.class, "tenant part update")
      .withAction(Routes.ACTION_UPDATE).withErrorsAs(TenantPartsAnswer.class);

  /** List the scopes of a tenant that have limits. A scope's pilot and auditor see that scope and those inside it. */
  public static final Endpoint<TenantPartRequest, TenantPartsAnswer> LIST_SCOPES = Endpoint
      .read(Routes.TENANT_PARTS, TenantPartRequest.class, TenantPartsAnswer.class, "tenant part list")
      .withAction(Routes.ACTION_LIST).fromNearestNode().withErrorsAs(TenantPartsAnswer.class);

  /**
   * Restore a tenant's secrets to an earlier time by writing new entries, or preview the changes. Superusers need
   * break-glass access if the tenant is closed. Returns a page of the secrets that differ. Request the next page with {@code next}
   * and the {@code to} and {@code seen} of the first response. Repeating a request does not change secrets that are
   * already restored. A secret is left unchanged if its old values are gone ({@code lost}) or it was modified after
   * {@code seen} ({@code conflict}).
   */
  public static final Endpoint<TenantRestoreRequest, TenantRestoreAnswer> TENANT_RESTORE = Endpoint
      .write(Routes.TENANT_RESTORE, TenantRestoreRequest.class, TenantRestoreAnswer.class, "tenant restore");

  /**
   * Get this cluster's public key for tenant imports. The response is one line that starts with {@code spike-import+}.
   */
  public static final Endpoint<EmptyRequest, String> TENANT_IMPORT_KEY = Endpoint
      .get(Routes.TENANT_IMPORT_KEY, EmptyRequest.class, String.class, "checkpoint read");

  /**
   * Export one chunk of a tenant, encrypted for another cluster. {@code taker} is that cluster's
   * {@code /v1/tenants/import-key}. Superusers need break-glass access if the tenant is closed. All chunks reflect the time of the
   * first. The last chunk has no {@code next}.
   */
  public static final Endpoint<TenantExportRequest, TenantExportAnswer> TENANT_EXPORT = Endpoint
      .read(Routes.TENANT_EXPORT, TenantExportRequest.class, TenantExportAnswer.class, "tenant export");

  /**
   * Import one chunk of a tenant export. Send the chunks in order. Existing data changes only as {@code approved}
   * allows, so a chunk can be sent again. {@code notCarried} lists all that still differs. If {@code logKey} is set to
   * the source cluster's {@code /v1/audit/key}, a chunk signed by another key is rejected.
   */
  public static final Endpoint<TenantImportRequest, TenantImportAnswer> TENANT_IMPORT = Endpoint
      .write(Routes.TENANT_IMPORT, TenantImportRequest.class, TenantImportAnswer.class, "tenant import");

  /**
   * Protect a tenant's keys with a key that is split among its key holders. Only the tenant's own pilot can do this.
   * The caller generates the key, splits it like the root key and keeps all shards. Nodes store only what they need to
   * verify a shard.
   */
  public static final Endpoint<TenantKeyRequest, TenantAnswer> HOLD_TENANT_KEY = Endpoint
      .write(Routes.TENANT_KEY, TenantKeyRequest.class, TenantAnswer.class, "tenant hold-key")
      .withErrorsAs(TenantAnswer.class);

  /** Stop using key holders for a tenant. Only the tenant's own pilot can do this. */
  public static final Endpoint<TenantKeyRequest, TenantAnswer> RETURN_TENANT_KEY = Endpoint
      .write(Routes.TENANT_KEY, TenantKeyRequest.class, TenantAnswer.class, "tenant return-key")
      .withAction(Routes.ACTION_RETURN).withErrorsAs(TenantAnswer.class);

  /** Submit one key holder's shard to unseal a tenant. The tenant is unsealed when {@code remaining} reaches 0. */
  public static final Endpoint<TenantKeyRequest, RestoreAnswer> SUBMIT_TENANT_SHARD = Endpoint
      .write(Routes.TENANT_KEY, TenantKeyRequest.class, RestoreAnswer.class, "tenant shard")
      .withAction(Routes.ACTION_SHARD).withErrorsAs(RestoreAnswer.class);

  private TenantEndpoints() {}
}
