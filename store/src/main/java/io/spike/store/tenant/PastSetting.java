package io.spike.store.tenant;

import io.spike.store.entry.Entry;
import java.util.function.LongFunction;

/**
 * A tenant setting as of an earlier log entry.
 *
 * @param value 0 if it had never been set
 * @param setAtSequence sequence of the entry that set it, 0 for none
 */
public record PastSetting(long value, long setAtSequence) {

  /**
   * As of {@code sequence}. Walks the tenant's log entries back from its current state, {@code head}.
   *
   * @param log gives the entry of a sequence, one that exists
   */
  public static PastSetting of(Tenant head, TenantSetting setting, long sequence, LongFunction<Entry> log) {
    for (long at = head.lastSequence(); at != 0;) {
      Entry entry = log.apply(at);
      if (at <= sequence && entry.event() instanceof TenantEvent.TenantChanged changed
          && changed.changes().values().containsKey(setting)) {
        return new PastSetting(changed.changes().get(setting), at);
      }
      at = entry.header().previousSequence();
    }
    return new PastSetting(0, 0);
  }
}
