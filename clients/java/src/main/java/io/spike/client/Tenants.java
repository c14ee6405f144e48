package io.spike.client;

import io.spike.api.AuditGap;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.TenantAnswer;
import io.spike.api.TenantDetails;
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
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.TenantEndpoints;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tenant management. Obtained from {@link SpikeClient#tenants()}; throws the same exceptions. A pilot is an
 * administrator. A scope, called a part in method names, is a folder in a tenant with its own limits and pilot.
 */
public final class Tenants {

  private final SpikeClient client;

  Tenants(SpikeClient client) {
    this.client = client;
  }

  /** Creates a tenant. Fails with a conflict if the name is or ever was in use. */
  public TenantDetails create(TenantRequest tenant) {
    return callForTenant(TenantEndpoints.CREATE_TENANT, tenant);
  }

  /** Returns the named tenant. */
  public TenantDetails get(String name) {
    return callForTenant(TenantEndpoints.GET_TENANT, TenantRequest.of(name));
  }

  /** Lists all tenants, sorted by name. */
  public List<TenantDetails> list() {
    return client.call(TenantEndpoints.LIST_TENANTS).tenants();
  }

  /** Updates limits, class and labels. Anything not set in {@code tenant} is unchanged. */
  public TenantDetails update(TenantRequest tenant) {
    return callForTenant(TenantEndpoints.UPDATE_TENANT, tenant);
  }

  /**
   * Updates the limits of a scope. They apply in addition to those of the tenant and enclosing scopes. Requires a
   * superuser or the pilot of a wider scope.
   *
   * @param part the scope's folder within the tenant, such as {@code team-a} or {@code team-a/db}
   * @param limits keyed by {@link io.spike.api.secret.TenantLimit} name (secrets, versions, bytes, value-bytes); 0 for
   *     unlimited. Omitted limits are unchanged
   */
  public TenantPartsAnswer.Part limitPart(String name, String part, Map<String, Long> limits) {
    return client.call(TenantEndpoints.UPDATE_SCOPE, new TenantPartRequest(name, part, limits)).parts().getFirst();
  }

  /**
   * Lists the scopes that have limits, sorted by folder. A scope's pilot and auditor see only that scope and those
   * within it.
   */
  public List<TenantPartsAnswer.Part> parts(String name) {
    return client.call(TenantEndpoints.LIST_SCOPES, new TenantPartRequest(name, "", Map.of())).parts();
  }

  /**
   * Suspends a tenant: reads and writes fail with {@link SpikeException.Kind#CLOSED} until {@link #resume}. No data is
   * changed.
   */
  public TenantDetails suspend(String name) {
    return callForTenant(TenantEndpoints.SUSPEND_TENANT, TenantRequest.of(name));
  }

  /** Resumes a suspended tenant. */
  public TenantDetails resume(String name) {
    return callForTenant(TenantEndpoints.RESUME_TENANT, TenantRequest.of(name));
  }

  /** Hides the tenant's values from superusers, who can still see names, versions and counts. */
  public TenantDetails close(String name) {
    return callForTenant(TenantEndpoints.CLOSE_TENANT, TenantRequest.of(name));
  }

  /** Lets superusers read the tenant's values again. Requires the tenant's own pilot. */
  public TenantDetails open(String name) {
    return callForTenant(TenantEndpoints.OPEN_TENANT, TenantRequest.of(name));
  }

  /**
   * Grants superusers temporary, audited access to a closed tenant's values.
   *
   * @param reason the justification, shown to the tenant's auditor
   * @param time the duration, at most 24 hours; zero ends the current grant
   */
  public TenantGrantsAnswer.Grant breakGlass(String name, String reason, Duration time) {
    TenantGrantRequest request = new TenantGrantRequest(name, reason, time.toSeconds());
    return client.call(TenantEndpoints.BREAK_GLASS, request).grants().getFirst();
  }

  /** Lists recent break-glass periods, newest first. */
  public List<TenantGrantsAnswer.Grant> grants(String name) {
    return client.call(TenantEndpoints.LIST_GRANTS, new TenantGrantRequest(name, "", 0)).grants();
  }

  /** Seals a tenant: all nodes wipe its keys until {@link #unseal}. Other tenants are unaffected. */
  public TenantDetails seal(String name) {
    return callForTenant(TenantEndpoints.SEAL_TENANT, TenantRequest.of(name));
  }

  /** Unseals a tenant. */
  public TenantDetails unseal(String name) {
    return callForTenant(TenantEndpoints.UNSEAL_TENANT, TenantRequest.of(name));
  }

  /**
   * Switches to a tenant-held key, which protects the tenant's keys in addition to the cluster's key. Requires the
   * tenant's own pilot. Generate the key and store its shards first: no node keeps them, and a sealed tenant is lost
   * without enough of them.
   *
   * @param threshold the number of shards needed to reconstruct the key
   * @param shards 32-byte shards in Go SPIKE's format, indexed consecutively from 1; still owned by the caller
   */
  public TenantDetails holdKey(String name, int threshold, SortedMap<Integer, byte[]> shards) {
    return callForTenant(TenantEndpoints.HOLD_TENANT_KEY, new TenantKeyRequest(name, threshold, shards));
  }

  /** Switches back from a tenant-held key to the cluster's key. Requires the tenant's own pilot. */
  public TenantDetails returnKey(String name) {
    return callForTenant(TenantEndpoints.RETURN_TENANT_KEY, new TenantKeyRequest(name, 0, null));
  }

  /**
   * Submits a shard of a sealed tenant's tenant-held key. The tenant is unsealed once the threshold is reached.
   *
   * @param shard not closed by this method
   */
  public RestoreAnswer giveShard(String name, RestoreRequest shard) {
    byte[] bytes = shard.shard();
    return client.call(TenantEndpoints.SUBMIT_TENANT_SHARD, new TenantKeyRequest(name, 0, new TreeMap<>(
        Map.of((int) Math.min(shard.id(), Integer.MAX_VALUE), bytes == null ? new byte[0] : bytes))));
  }

  /**
   * Permanently erases a tenant. Its data is removed from the nodes' files afterwards; {@link
   * TenantDetails#certificate} then identifies the entry that proves it.
   */
  public TenantDetails erase(String name) {
    return callForTenant(TenantEndpoints.ERASE_TENANT,
        new TenantRequest(name, null, null, Map.of(), null, name, List.of()));
  }

  /**
   * Restores one page of secrets to their state at an earlier time by appending new entries, or previews the changes.
   * To continue, repeat with the response's {@link TenantRestoreAnswer#next}, {@link TenantRestoreAnswer#to} and {@link
   * TenantRestoreAnswer#seen}.
   */
  public TenantRestoreAnswer restore(TenantRestoreRequest request) {
    return client.call(TenantEndpoints.TENANT_RESTORE, request);
  }

  /** Returns this cluster's public key for tenant imports. */
  public String importKey() {
    return client.call(TenantEndpoints.TENANT_IMPORT_KEY).strip();
  }

  /**
   * A summary of an export.
   *
   * @param secrets the number of secrets
   * @param versions the total number of versions
   * @param notCarried what the file does not contain
   * @param gaps why the history may lack records; empty if no node holds any back
   */
  public record Exported(long secrets, long versions, List<TenantImportAnswer.Loss> notCarried, List<AuditGap> gaps) {

    /** A summary with no gaps. */
    public Exported(long secrets, long versions, List<TenantImportAnswer.Loss> notCarried) {
      this(secrets, versions, notCarried, List.of());
    }

    /** A summary with no omissions. */
    public Exported(long secrets, long versions) {
      this(secrets, versions, List.of());
    }
  }

  /**
   * Exports a tenant's current state to a file that only the destination cluster can decrypt. Holds one chunk in memory
   * at a time.
   *
   * @param importKey the destination cluster's {@link #importKey}
   * @param file receives the export and is not closed; holds partial output if this method throws
   * @throws IOException if {@code file} cannot be written
   */
  public Exported export(String name, String importKey, OutputStream file) throws IOException {
    return TenantFile.write(this, name, importKey, false, file);
  }

  /** Likewise without the audit history, and so without reading the audit archive. */
  public Exported exportWithoutHistory(String name, String importKey, OutputStream file) throws IOException {
    return TenantFile.write(this, name, importKey, true, file);
  }

  /** Exports one chunk of a tenant. */
  public TenantExportAnswer export(TenantExportRequest request) {
    return client.call(TenantEndpoints.TENANT_EXPORT, request);
  }

  /**
   * Imports a tenant from a file that another cluster's {@link #export} wrote for this cluster. Holds one chunk in
   * memory at a time. Existing data is not changed, so the import can be repeated. Before you repeat it with a newer
   * file, check that a dry run lists nothing as {@link TenantImportAnswer#unrevoked}: new values would reach it.
   *
   * @param file not closed by this method
   * @param logKey the source cluster's {@link SpikeClient#logKey}; empty to accept any source
   * @param dryRun whether to report what would be done without changing anything
   * @param each called with the result of each chunk
   * @throws IOException if the file is unreadable, incomplete or for another cluster
   */
  public void take(InputStream file, String logKey, boolean dryRun, Consumer<TenantImportAnswer> each)
      throws IOException {
    TenantFile.read(this, file, logKey, dryRun, Map.of(), false, each);
  }

  /**
   * Likewise, and applies changes to existing data that a dry run of this file has listed. Call it twice: first with
   * {@link TenantImportRequest#preparing preparing} set, then without.
   *
   * @param approved the IDs of the changes, by the number of their chunk
   */
  public void importWithChanges(InputStream file, String logKey, Map<Long, List<String>> approved, boolean preparing,
      Consumer<TenantImportAnswer> each) throws IOException {
    TenantFile.read(this, file, logKey, /* dryRun= */ preparing, approved, preparing, each);
  }

  /** Imports one chunk of an export file. */
  public TenantImportAnswer take(TenantImportRequest request) {
    return client.call(TenantEndpoints.TENANT_IMPORT, request);
  }

  private <Q> TenantDetails callForTenant(Endpoint<Q, TenantAnswer> endpoint, Q request) {
    return client.call(endpoint, request).tenants().getFirst();
  }
}
