package io.spike.store.log;

import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.policy.Policy;
import io.spike.store.secret.Secret;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * Counts the secrets, versions, bytes and policies of all tenants by scanning their heads (stored current state). Runs
 * once, at the entry that starts incremental tracking, so that older logs also get the same counts on all nodes.
 */
final class UsageCounter {

  private final Map<Integer, Usage> usageByTenant = new TreeMap<>();
  private final LongUnaryOperator valueBytes;
  private int tenant;
  /** The first {@link #count} elements are the entries that hold the current tenant's values. */
  private long[] valueSequences = new long[1024];
  private int count;

  private UsageCounter(LongUnaryOperator valueBytes) {
    this.valueBytes = valueBytes;
  }

  /**
   * Usage by tenant number, ascending; omits tenants without usage.
   *
   * @param valueBytes returns the size of an entry's value
   */
  static Map<Integer, Usage> of(Transaction rows, LongUnaryOperator valueBytes) {
    UsageCounter counter = new UsageCounter(valueBytes);
    rows.forEachHead(counter::count);
    counter.finishTenant();
    return counter.usageByTenant;
  }

  private void count(byte[] key, byte[] head) {
    ByteBuffer in = ByteBuffer.wrap(key);
    int rowTenant = in.getInt();
    int subject = Byte.toUnsignedInt(in.get());
    if (rowTenant != tenant) {
      finishTenant();
      tenant = rowTenant;
    }
    if (subject == Subject.SECRET.code()) {
      Secret secret = Secret.decode(head);
      int before = count;
      secret.versions().stream().filter(Secret.Version::hasValue).forEach(version -> add(version.sequence()));
      add(new Usage(count > before ? 1 : 0, count - before, 0, 0));
    } else if (subject == Subject.POLICY.code() && Policy.decode(head).isActive()) {
      add(new Usage(0, 0, 0, 1));
    }
  }

  private void add(long entry) {
    valueSequences = count == valueSequences.length ? Arrays.copyOf(valueSequences, 2 * count) : valueSequences;
    valueSequences[count++] = entry;
  }

  /** Reads in entry order, for locality. */
  private void finishTenant() {
    Arrays.sort(valueSequences, 0, count);
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      bytes += valueBytes.applyAsLong(valueSequences[i]);
    }
    add(new Usage(0, 0, bytes, 0));
    count = 0;
  }

  private void add(Usage more) {
    if (!more.equals(Usage.NONE)) {
      usageByTenant.merge(tenant, more, Usage::plus);
    }
  }
}
