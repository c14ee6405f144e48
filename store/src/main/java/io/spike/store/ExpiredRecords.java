package io.spike.store;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionHead;
import io.spike.store.audit.RetentionHead.Records;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlEncrypter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds records of answers and denials that are older than their tenant keeps them. It walks over the log, up to the entries that are as
 * old as that. Thread-safe.
 */
public final class ExpiredRecords {

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  ExpiredRecords(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** Records of one tenant, by its number. */
  public record Place(int tenant, Records which) {}

  /** How many days each stays, of those that do not stay for ever and whose tenant has its keys. */
  public Map<Place, Integer> terms() {
    Map<Place, Integer> terms = new LinkedHashMap<>();
    for (int tenant : new TreeMap<>(log.state().tenants()).keySet()) {
      RetentionHead head = log.retention(tenant);
      for (Records which : Records.values()) {
        if (head.days(which) > 0 && unsealed.get().keys().of(tenant).isPresent()) {
          terms.put(new Place(tenant, which), head.days(which));
        }
      }
    }
    return terms;
  }

  /** The newest entry that is {@code days} old, by the log's clock; 0 for none. */
  public long end(LogState view, int days) {
    return log.sequenceAt(view.logTime() - Duration.ofDays(days).toNanos(), view.sequence());
  }

  /**
   * Entries behind {@code from}, up to {@code upTo}, that tell of records which stay for {@code days} and are still there.
   *
   * @param terms as {@link #terms} gave them
   */
  public Map<Place, List<Long>> find(Map<Place, Integer> terms, int days, long from, long upTo) {
    Map<Place, List<Long>> found = new LinkedHashMap<>();
    for (long sequence = from + 1; sequence <= upTo; sequence++) {
      Header header = log.requireEntry(sequence).header();
      for (Records which : Records.values()) {
        Place place = new Place(header.tenant(), which);
        if (which.areIn(header.kind()) && terms.getOrDefault(place, 0) == days
            && sequence > log.retention(header.tenant()).removed(which)) {
          found.computeIfAbsent(place, _ -> new ArrayList<>()).add(sequence);
        }
      }
    }
    return found;
  }

  /**
   * The control entry that removes the records of these entries, at most {@link RetentionHead#MAX_REMOVED}.
   *
   * @param caller this node, with the reason as policy
   */
  public byte[] propose(Place place, List<Long> entries, Caller caller) {
    Unsealed open = unsealed.get();
    return new ControlEncrypter(open.keys().root(), Unsealing.keys(open, place.tenant), caller,
        new AuditEvent.RecordsRemoved(place.which, List.copyOf(entries))).encrypt();
  }
}
