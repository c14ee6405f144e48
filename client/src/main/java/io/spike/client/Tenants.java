package io.spike.client;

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

/** What can be done with whole tenants; from {@link SpikeClient#tenants()}, and fails as that does. */
public final class Tenants {

  private final SpikeClient client;

  Tenants(SpikeClient client) {
    this.client = client;
  }

  /** Creates a tenant; a conflict where there is one of that name, or was. */
  public TenantDetails create(TenantRequest tenant) {
    return one(TenantEndpoints.CREATE_TENANT, tenant);
  }

  /** The tenant of that name. */
  public TenantDetails get(String name) {
    return one(TenantEndpoints.GET_TENANT, TenantRequest.of(name));
  }

  /** All tenants, by name. */
  public List<TenantDetails> list() {
    return client.call(TenantEndpoints.LIST_TENANTS).tenants();
  }

  /** Changes limits, class and labels; what {@code tenant} does not mention stays. */
  public TenantDetails update(TenantRequest tenant) {
    return one(TenantEndpoints.UPDATE_TENANT, tenant);
  }

  /**
   * Changes limits of a part of a tenant, which hold besides those of the tenant and of parts around it. For superusers and pilots of
   * more than that part.
   *
   * @param part its folder inside the tenant, such as {@code team-a} or {@code team-a/db}
   * @param limits by the names of {@link io.spike.api.TenantLimit}: secrets, versions, bytes and value-bytes; 0 for any number. What is
   *     missing stays
   */
  public TenantPartsAnswer.Part limitPart(String name, String part, Map<String, Long> limits) {
    return client.call(TenantEndpoints.UPDATE_SCOPE, new TenantPartRequest(name, part, limits)).parts().getFirst();
  }

  /** The parts of a tenant that have limits, by folder; a part's pilot and auditor are told of that part and those in it. */
  public List<TenantPartsAnswer.Part> parts(String name) {
    return client.call(TenantEndpoints.LIST_SCOPES, new TenantPartRequest(name, "", Map.of())).parts();
  }

  /** Has reads and writes refused, by kind {@link SpikeException.Kind#CLOSED}, until {@link #resume}; changes no data. */
  public TenantDetails suspend(String name) {
    return one(TenantEndpoints.SUSPEND_TENANT, TenantRequest.of(name));
  }

  /** Has them served again. */
  public TenantDetails resume(String name) {
    return one(TenantEndpoints.RESUME_TENANT, TenantRequest.of(name));
  }

  /** Closes its values to superusers: they get names, versions and counts from then on. */
  public TenantDetails close(String name) {
    return one(TenantEndpoints.CLOSE_TENANT, TenantRequest.of(name));
  }

  /** Opens them again; for the tenant's own pilot alone. */
  public TenantDetails open(String name) {
    return one(TenantEndpoints.OPEN_TENANT, TenantRequest.of(name));
  }

  /**
   * Gives superusers the values of a closed tenant for a time, on record.
   *
   * @param reason why, for the tenant's auditor
   * @param time from now, at most 24 hours; none ends the grant that there is
   */
  public TenantGrantsAnswer.Grant breakGlass(String name, String reason, Duration time) {
    TenantGrantRequest request = new TenantGrantRequest(name, reason, time.toSeconds());
    return client.call(TenantEndpoints.BREAK_GLASS, request).grants().getFirst();
  }

  /** The newest such grants, newest first. */
  public List<TenantGrantsAnswer.Grant> grants(String name) {
    return client.call(TenantEndpoints.LIST_GRANTS, new TenantGrantRequest(name, "", 0)).grants();
  }

  /** Has all nodes wipe the tenant's keys, until {@link #unseal}; others are served meanwhile. */
  public TenantDetails seal(String name) {
    return one(TenantEndpoints.SEAL_TENANT, TenantRequest.of(name));
  }

  /** Has them opened again. */
  public TenantDetails unseal(String name) {
    return one(TenantEndpoints.UNSEAL_TENANT, TenantRequest.of(name));
  }

  /**
   * Has the tenant's keys lie under a key that its holders have in shards, besides the cluster's own; for its own pilot. Make the key and
   * keep the shards before: no node keeps any, and without enough of them a tenant that was sealed is lost.
   *
   * @param threshold how many shards give the key
   * @param shards 32 bytes each, as SPIKE deals keys, by index from 1 without a gap; stay with the caller
   */
  public TenantDetails holdKey(String name, int threshold, SortedMap<Integer, byte[]> shards) {
    return one(TenantEndpoints.HOLD_TENANT_KEY, new TenantKeyRequest(name, threshold, shards));
  }

  /** Has the cluster's own key alone open the tenant again; for its own pilot. */
  public TenantDetails returnKey(String name) {
    return one(TenantEndpoints.RETURN_TENANT_KEY, new TenantKeyRequest(name, 0, null));
  }

  /**
   * Gives back a shard of a sealed tenant whose holders have its key; once enough are there, it is open.
   *
   * @param shard stays with the caller
   */
  public RestoreAnswer giveShard(String name, RestoreRequest shard) {
    byte[] bytes = shard.shard();
    return client.call(TenantEndpoints.SUBMIT_TENANT_SHARD, new TenantKeyRequest(name, 0, new TreeMap<>(
        Map.of((int) Math.min(shard.id(), Integer.MAX_VALUE), bytes == null ? new byte[0] : bytes))));
  }

  /**
   * Ends a tenant for good: nothing brings it back. Files of nodes lose it behind this; {@link TenantDetails#certificate} is the entry that
   * proves it then.
   */
  public TenantDetails erase(String name) {
    return one(TenantEndpoints.ERASE_TENANT, new TenantRequest(name, null, null, Map.of(), null, name, List.of()));
  }

  /**
   * Has secrets go back to what readers got at an earlier moment, by new entries, or says what that would change: a page of them. To be
   * repeated with {@link TenantRestoreAnswer#next}, {@link TenantRestoreAnswer#to} and {@link TenantRestoreAnswer#seen} of the answer.
   */
  public TenantRestoreAnswer restore(TenantRestoreRequest request) {
    return client.call(TenantEndpoints.TENANT_RESTORE, request);
  }

  /** The key that a tenant is encrypted for that is to come to this cluster; no secret. */
  public String importKey() {
    return client.call(TenantEndpoints.TENANT_IMPORT_KEY).strip();
  }

  /**
   * What was given out.
   *
   * @param secrets how many
   * @param versions of them, all together
   * @param notCarried what the file does not contain
   */
  public record Exported(long secrets, long versions, List<TenantImportAnswer.Loss> notCarried) {

    /** An export that lists nothing. */
    public Exported(long secrets, long versions) {
      this(secrets, versions, List.of());
    }
  }

  /**
   * Writes a tenant as of now into a file that one other cluster alone can open, a part at a time in memory.
   *
   * @param taker the {@link #importKey} of that one
   * @param file gets the bytes as they come, and is not closed; where this throws, it has some of them
   * @throws IOException where {@code file} cannot be written
   */
  public Exported export(String name, String taker, OutputStream file) throws IOException {
    return TenantFile.write(this, name, taker, file);
  }

  /** One part of such a file. */
  public TenantExportAnswer export(TenantExportRequest request) {
    return client.call(TenantEndpoints.TENANT_EXPORT, request);
  }

  /**
   * Takes over the tenant of a file that another cluster's {@link #export} wrote for this one, a part at a time in memory. What is here stays as
   * it is, so the same file can be taken again.
   *
   * @param file not closed
   * @param logKey the key of the log that the file must come from, as {@link SpikeClient#logKey} tells it there; empty for any
   * @param dryRun whether to change nothing, and say what would be done
   * @param each told of what became of each part
   * @throws IOException with one clause where the file cannot be read, or is not whole, or for another cluster
   */
  public void take(InputStream file, String logKey, boolean dryRun, Consumer<TenantImportAnswer> each)
      throws IOException {
    TenantFile.read(this, file, logKey, dryRun, each);
  }

  /** Takes one part of such a file. */
  public TenantImportAnswer take(TenantImportRequest request) {
    return client.call(TenantEndpoints.TENANT_IMPORT, request);
  }

  private <Q> TenantDetails one(Endpoint<Q, TenantAnswer> endpoint, Q request) {
    return client.call(endpoint, request).tenants().getFirst();
  }
}
