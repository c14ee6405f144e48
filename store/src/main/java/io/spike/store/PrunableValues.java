package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.Secret;
import io.spike.store.secret.Secret.Version;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.secret.VersionEntries;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds values that have been unreadable for the whole history period. Thread-safe.
 *
 * <p>Every version becomes unreadable through some entry, so this scans the log up to the entries of that age instead
 * of scanning secrets. Once it has caught up, a day's work is proportional to a day's writes.
 */
public final class PrunableValues {

  private static final Logger LOG = LoggerFactory.getLogger(PrunableValues.class);

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  PrunableValues(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * The result of one scan step.
   *
   * @param upTo the last entry scanned
   * @param mutations prune mutations by tenant number; at most one per secret
   */
  public record Step(long upTo, Map<Integer, List<Mutation>> mutations) {}

  /** Identifies a secret. */
  private record Place(int tenant, Blinded stream) {}

  /** A secret's unreadable versions: hidden ones, and dropped ones with the entry that dropped them. */
  private record Lost(TreeSet<Long> hidden, Map<Long, Long> dropped) {}

  /** The newest entry that is at least as old as the history period, in log time; 0 if none. */
  public long end(LogState view) {
    return log.sequenceAt(view.logTime() - PruneDecider.HISTORY, view.sequence());
  }

  /**
   * Scans the entries after {@code from}, up to {@code end} at most.
   *
   * @param end the result of {@link #end}, greater than {@code from}
   * @param most maximum number of entries to scan
   * @throws SealedException while the store is sealed
   */
  public Step step(long from, long end, int most) {
    Unsealed open = unsealed.get();
    Map<Place, Lost> found = new LinkedHashMap<>();
    long upTo = Math.min(end, from + most);
    for (long sequence = from + 1; sequence <= upTo; sequence++) {
      add(log.requireEntry(sequence), found);
    }
    long over = log.requireEntry(end).header().logTime();
    Map<Integer, List<Mutation>> mutations = new TreeMap<>();
    // A tenant that is not serving accepts no writes; a later leader scans from the start again.
    found.keySet().removeIf(place -> Optional.ofNullable(log.state().tenants().get(place.tenant))
        .filter(tenant -> tenant.state() == Tenant.State.ACTIVE).isEmpty());
    found.forEach((place, lost) -> mutation(open, place, lost, over)
        .ifPresent(mutation -> mutations.computeIfAbsent(place.tenant, _ -> new ArrayList<>()).add(mutation)));
    return new Step(upTo, mutations);
  }

  private static void add(Entry entry, Map<Place, Lost> found) {
    List<Long> numbers = switch (entry.event()) {
      case SecretEvent.SecretDeleted e -> e.versions();
      case SecretEvent.VersionArrived e -> e.dropped();
      default -> List.of();
    };
    if (!numbers.isEmpty()) {
      Lost lost = found.computeIfAbsent(new Place(entry.header().tenant(), entry.header().stream()),
          _ -> new Lost(new TreeSet<>(), new HashMap<>()));
      if (entry.event() instanceof SecretEvent.SecretDeleted) {
        lost.hidden.addAll(numbers);
      } else {
        numbers.forEach(number -> lost.dropped.put(number, entry.header().sequence()));
      }
    }
  }

  /** Prunes the remaining values. A version that was restored, or hidden again after {@code over}, is not due. */
  private Optional<Mutation> mutation(Unsealed open, Place place, Lost lost, long over) {
    Secret head = log.secret(place.tenant, place.stream).orElseThrow();
    TreeSet<Long> entries = new TreeSet<>();
    TreeSet<Long> drops = new TreeSet<>();
    head.versions(lost.hidden).stream().filter(version -> version.hidden() && version.deleted() <= over)
        .map(Version::sequence).forEach(entries::add);
    long newestDrop = lost.dropped.values().stream().mapToLong(Long::longValue).max().orElse(0);
    Map<Long, Long> written = VersionEntries.before(newestDrop, lost.dropped.keySet(), log::requireEntry);
    lost.dropped.forEach((number, drop) -> {
      Long entry = written.get(number);
      if (entry != null && log.holds(entry, Part.VALUE)) {
        entries.add(entry);
        drops.add(drop);
      }
    });
    return entries.isEmpty()
        ? Optional.empty()
        : path(open, place, head)
            .map(path -> Mutation.of(path, new SecretCommand.PruneVersions(List.copyOf(entries), List.copyOf(drops))));
  }

  /** Empty if the path cannot be determined: one faulty proposer must not block the pruning of all other values. */
  private Optional<String> path(Unsealed open, Place place, Secret head) {
    Header named = log.requireEntry(head.named()).header();
    try {
      String path = open.opener().descriptor(named, log.payload(head.named(), Part.DESCRIPTOR).orElseThrow()).getPath();
      if (open.keys().of(place.tenant).filter(keys -> keys.stream(Subject.SECRET, path).equals(place.stream))
          .isPresent()) {
        return Optional.of(path);
      }
      LOG.error("entry {} contains the path of a different secret; not pruning its history", head.named());
    } catch (UnopenableException e) {
      LOG.error("cannot decrypt entry {}; not pruning the history of its secret: {}", head.named(), e.getMessage());
    }
    return Optional.empty();
  }
}
