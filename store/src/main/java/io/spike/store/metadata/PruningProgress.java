package io.spike.store.metadata;

import io.spike.store.entry.Fields;
import io.spike.store.tenant.Tenant;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * How far leaders have scanned the log for values to prune: a metadata record of the system tenant. Immutable.
 *
 * @param scannedUpTo everything up to this sequence is pruned or was not due, except in the deferred tenants
 * @param deferred by tenant number, the sequence after which its entries were skipped because it was not serving
 * @param coversRecords whether the scan also looked for replaced metadata records
 */
public record PruningProgress(long scannedUpTo, Map<Integer, Long> deferred, boolean coversRecords) {

  public static final PruningProgress NONE = new PruningProgress(0, Map.of());
  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_RECORDS = 2;

  public PruningProgress {
    deferred = Map.copyOf(deferred);
  }

  public PruningProgress(long scannedUpTo, Map<Integer, Long> deferred) {
    this(scannedUpTo, deferred, false);
  }

  /** The progress after a step that ended at {@code upTo}. */
  public PruningProgress advance(long upTo, Set<Integer> skippedTenants) {
    Map<Integer, Long> all = new HashMap<>(deferred);
    skippedTenants.forEach(tenant -> all.merge(tenant, scannedUpTo, Math::min));
    return new PruningProgress(upTo, all, coversRecords);
  }

  /** Goes back to the first skipped entry of the tenants that serve again, and forgets erased ones. */
  public PruningProgress rewind(IntFunction<Tenant.State> stateOfTenant) {
    long from = scannedUpTo;
    Map<Integer, Long> remaining = new HashMap<>();
    for (Map.Entry<Integer, Long> tenant : deferred.entrySet()) {
      switch (stateOfTenant.apply(tenant.getKey())) {
        case ACTIVE -> from = Math.min(from, tenant.getValue());
        case SUSPENDED, SEALED -> remaining.put(tenant.getKey(), tenant.getValue());
        case ERASED -> {
        }
      }
    }
    return new PruningProgress(from, remaining, coversRecords);
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(2 + 8 + deferred.size() * (4 + 8))
        .putShort((short) (coversRecords ? FORMAT_WITH_RECORDS : FORMAT))
        .putLong(scannedUpTo);
    new TreeMap<>(deferred).forEach((tenant, sequence) -> out.putInt(tenant).putLong(sequence));
    return out.array();
  }

  public static PruningProgress decode(byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    boolean coversRecords = in.getShort(0) == FORMAT_WITH_RECORDS;
    Fields.requireFormat(in, coversRecords ? FORMAT_WITH_RECORDS : FORMAT, "pruning record");
    long scannedUpTo = in.getLong();
    Map<Integer, Long> deferred = new HashMap<>();
    while (in.hasRemaining()) {
      deferred.put(in.getInt(), in.getLong());
    }
    return new PruningProgress(scannedUpTo, deferred, coversRecords);
  }
}
