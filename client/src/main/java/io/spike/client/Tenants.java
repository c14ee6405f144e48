package io.spike.client;

import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.Routes;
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
import io.spike.api.wire.Codec;
import io.spike.api.wire.EmptyCodecs;
import io.spike.api.wire.OperatorCodecs;
import io.spike.api.wire.TenantCodecs;
import io.spike.api.wire.TenantGrantCodecs;
import io.spike.api.wire.TenantMoveCodecs;
import io.spike.api.wire.TenantPartCodecs;
import io.spike.api.wire.TenantRestoreCodecs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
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
    return one(Routes.ACTION_NONE, tenant);
  }

  /** The tenant of that name. */
  public TenantDetails get(String name) {
    return one(Routes.ACTION_GET, TenantRequest.of(name));
  }

  /** All tenants, by name. */
  public List<TenantDetails> list() {
    return send(Routes.ACTION_LIST, EmptyCodecs.request()).tenants();
  }

  /** Changes limits, class and labels; what {@code tenant} does not mention stays. */
  public TenantDetails update(TenantRequest tenant) {
    return one(Routes.ACTION_UPDATE, tenant);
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
    return parts(Routes.ACTION_UPDATE, new TenantPartRequest(name, part, limits)).getFirst();
  }

  /** The parts of a tenant that have limits, by folder; a part's pilot and auditor are told of that part and those in it. */
  public List<TenantPartsAnswer.Part> parts(String name) {
    return parts(Routes.ACTION_LIST, new TenantPartRequest(name, "", Map.of()));
  }

  private List<TenantPartsAnswer.Part> parts(String action, TenantPartRequest request) {
    TenantPartsAnswer answer = client.post(Routes.TENANT_PARTS, action, TenantPartCodecs.REQUEST.encode(request),
        TenantPartCodecs.ANSWER);
    client.check(answer.err());
    return answer.parts();
  }

  /** Has reads and writes refused, by kind {@link SpikeException.Kind#CLOSED}, until {@link #resume}; changes no data. */
  public TenantDetails suspend(String name) {
    return one(Routes.ACTION_SUSPEND, TenantRequest.of(name));
  }

  /** Has them served again. */
  public TenantDetails resume(String name) {
    return one(Routes.ACTION_RESUME, TenantRequest.of(name));
  }

  /** Closes its values to superusers: they get names, versions and counts from then on. */
  public TenantDetails close(String name) {
    return one(Routes.ACTION_CLOSE, TenantRequest.of(name));
  }

  /** Opens them again; for the tenant's own pilot alone. */
  public TenantDetails open(String name) {
    return one(Routes.ACTION_OPEN, TenantRequest.of(name));
  }

  /**
   * Gives superusers the values of a closed tenant for a time, on record.
   *
   * @param reason why, for the tenant's auditor
   * @param time from now, at most 24 hours; none ends the grant that there is
   */
  public TenantGrantsAnswer.Grant breakGlass(String name, String reason, Duration time) {
    return grants(Routes.ACTION_NONE, new TenantGrantRequest(name, reason, time.toSeconds())).getFirst();
  }

  /** The newest such grants, newest first. */
  public List<TenantGrantsAnswer.Grant> grants(String name) {
    return grants(Routes.ACTION_LIST, new TenantGrantRequest(name, "", 0));
  }

  private List<TenantGrantsAnswer.Grant> grants(String action, TenantGrantRequest request) {
    TenantGrantsAnswer answer = client.post(Routes.TENANT_GRANTS, action, TenantGrantCodecs.REQUEST.encode(request),
        TenantGrantCodecs.ANSWER);
    client.check(answer.err());
    return answer.grants();
  }

  /** Has all nodes wipe the tenant's keys, until {@link #unseal}; others are served meanwhile. */
  public TenantDetails seal(String name) {
    return one(Routes.ACTION_SEAL, TenantRequest.of(name));
  }

  /** Has them opened again. */
  public TenantDetails unseal(String name) {
    return one(Routes.ACTION_UNSEAL, TenantRequest.of(name));
  }

  /**
   * Has the tenant's keys lie under a key that its holders have in shards, besides the cluster's own; for its own pilot. Make the key and
   * keep the shards before: no node keeps any, and without enough of them a tenant that was sealed is lost.
   *
   * @param threshold how many shards give the key
   * @param shards 32 bytes each, as SPIKE deals keys, by index from 1 without a gap; stay with the caller
   */
  public TenantDetails holdKey(String name, int threshold, SortedMap<Integer, byte[]> shards) {
    return key(Routes.ACTION_NONE, new TenantKeyRequest(name, threshold, shards), TenantCodecs.ANSWER).tenants()
        .getFirst();
  }

  /** Has the cluster's own key alone open the tenant again; for its own pilot. */
  public TenantDetails returnKey(String name) {
    return key(Routes.ACTION_RETURN, new TenantKeyRequest(name, 0, null), TenantCodecs.ANSWER).tenants().getFirst();
  }

  /**
   * Gives back a shard of a sealed tenant whose holders have its key; once enough are there, it is open.
   *
   * @param shard stays with the caller
   */
  public RestoreAnswer giveShard(String name, RestoreRequest shard) {
    byte[] bytes = shard.shard();
    return key(Routes.ACTION_SHARD, new TenantKeyRequest(name, 0, new TreeMap<>(
        Map.of((int) Math.min(shard.id(), Integer.MAX_VALUE), bytes == null ? new byte[0] : bytes))),
        OperatorCodecs.RESTORE_ANSWER);
  }

  private <T> T key(String action, TenantKeyRequest request, Codec<T> answer) {
    byte[] body = TenantCodecs.KEY_REQUEST.encode(request);
    try {
      return client.post(Routes.TENANT_KEY, action, body, answer);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  /**
   * Ends a tenant for good: nothing brings it back. Files of nodes lose it behind this; {@link TenantDetails#certificate} is the entry that
   * proves it then.
   */
  public TenantDetails erase(String name) {
    return one(Routes.ACTION_ERASE, new TenantRequest(name, null, null, Map.of(), null, name, List.of()));
  }

  /**
   * Has secrets go back to what readers got at an earlier moment, by new entries, or says what that would change: a page of them. To be
   * repeated with {@link TenantRestoreAnswer#next}, {@link TenantRestoreAnswer#to} and {@link TenantRestoreAnswer#seen} of the answer.
   */
  public TenantRestoreAnswer restore(TenantRestoreRequest request) {
    TenantRestoreAnswer answer = client.post(Routes.TENANT_RESTORE, Routes.ACTION_NONE,
        TenantRestoreCodecs.REQUEST.encode(request), TenantRestoreCodecs.ANSWER);
    client.check(answer.err());
    return answer;
  }

  /** The key that a tenant is encrypted for that is to come to this cluster; no secret. */
  public String importKey() {
    return client.line(Routes.TENANT_IMPORT_KEY);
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
    TenantExportAnswer answer = client.post(Routes.TENANT_EXPORT, Routes.ACTION_NONE,
        TenantMoveCodecs.EXPORT_REQUEST.encode(request), TenantMoveCodecs.EXPORT_ANSWER);
    client.check(answer.err());
    return answer;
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
    TenantImportAnswer answer = client.post(Routes.TENANT_IMPORT, Routes.ACTION_NONE,
        TenantMoveCodecs.IMPORT_REQUEST.encode(request), TenantMoveCodecs.IMPORT_ANSWER);
    client.check(answer.err());
    return answer;
  }

  private TenantDetails one(String action, TenantRequest tenant) {
    return send(action, TenantCodecs.REQUEST.encode(tenant)).tenants().getFirst();
  }

  private TenantAnswer send(String action, byte[] body) {
    TenantAnswer answer = client.post(Routes.TENANTS, action, body, TenantCodecs.ANSWER);
    client.check(answer.err());
    return answer;
  }
}
