package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.RecordKind;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Mutation;
import io.spike.store.proto.CompactLog;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.Secret;
import io.spike.store.secret.Secret.Version;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.secret.VersionEntries;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds secret values that can be permanently removed because their version was soft-deleted, or dropped by the version
 * limit, at least 30 days ago (the history period), and metadata records that were replaced that long ago. Thread-safe.
 *
 * <p>Every version becomes unreadable through some entry, so this scans the log up to the entries of that age instead
 * of scanning secrets. Once it has caught up, a day's work is proportional to a day's writes.
 */
public final class PrunableValues {

  private static final Logger LOG = LoggerFactory.getLogger(PrunableValues.class);

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  PrunableValues(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * The result of one scan step.
   *
   * @param upTo the last entry scanned
   * @param mutations prune mutations by tenant number; at most one per secret
   * @param skippedTenants tenants that may have values to prune in this range, but are not serving
   * @param replacingEntries entries of metadata records whose previous content is due, for {@link #proposeErasure}
   */
  public record ScanResult(long upTo, Map<Integer, List<Mutation>> mutations, Set<Integer> skippedTenants,
      List<Long> replacingEntries) {

    public ScanResult(long upTo, Map<Integer, List<Mutation>> mutations) {
      this(upTo, mutations, Set.of(), List.of());
    }
  }

  /** Identifies a secret. */
  private record SecretId(int tenant, BlindedName stream) {}

  /** A secret's unreadable versions: soft-deleted ones, and dropped ones with the entry that dropped them. */
  private record UnreadableVersions(TreeSet<Long> softDeleted, Map<Long, Long> dropped) {}

  /** The newest entry that is at least as old as the history period, in log time; 0 if none. */
  public long newestPrunableSequence(LogState view) {
    return log.sequenceAt(view.logTime() - PruneDecider.HISTORY_PERIOD_NANOS, view.sequence());
  }

  /**
   * Scans the entries after {@code from}, up to {@code end} at most.
   *
   * @param end the result of {@link #newestPrunableSequence}, greater than {@code from}
   * @param maxEntries maximum number of entries to scan
   * @throws SealedException while the store is sealed
   */
  public ScanResult scan(long from, long end, int maxEntries) {
    UnsealedState unsealedState = unsealed.get();
    Map<SecretId, UnreadableVersions> found = new LinkedHashMap<>();
    List<StoredEntry> entries = log.readEntries(from + 1, end, maxEntries);
    long upTo = entries.size() < maxEntries ? end : entries.getLast().header().sequence();
    entries.forEach(each -> collectUnreadable(each.entry(), found));
    long cutoff = Math.min(log.latestTimeOf(end), log.state().logTime() - PruneDecider.HISTORY_PERIOD_NANOS);
    Map<Integer, List<Mutation>> mutations = new TreeMap<>();
    // A tenant that is not serving accepts no writes.
    Set<Integer> skipped = found.keySet().stream().map(SecretId::tenant)
        .filter(tenant -> stateOf(tenant) != Tenant.State.ACTIVE).collect(Collectors.toCollection(HashSet::new));
    found.keySet().removeIf(secret -> skipped.contains(secret.tenant));
    found.forEach((secret, unreadable) -> buildPruneMutation(unsealedState, secret, unreadable, cutoff)
        .ifPresent(mutation -> mutations.computeIfAbsent(secret.tenant, _ -> new ArrayList<>()).add(mutation)));
    List<Long> replacing = new ArrayList<>();
    entries.stream().map(StoredEntry::header).filter(this::replacesStoredRecord).forEach(header -> {
      if (stateOf(header.tenant()) != Tenant.State.ACTIVE) {
        skipped.add(header.tenant());
      } else if (kindOf(unsealedState, header).filter(kind -> kind.retention().erasesAfterHistoryPeriod())
          .isPresent()) {
        replacing.add(header.sequence());
      }
    });
    return new ScanResult(upTo, mutations, skipped, replacing);
  }

  private boolean replacesStoredRecord(Header header) {
    return header.kind() == EntryKind.NOTE_WRITTEN && log.hasPayload(header.previousSequence(), PayloadType.VALUE);
  }

  private Optional<RecordKind<?>> kindOf(UnsealedState unsealedState, Header header) {
    try {
      byte[] stored = log.payload(header.sequence(), PayloadType.DESCRIPTOR).orElse(null);
      return stored == null
          ? Optional.empty()
          : RecordKind.of(unsealedState.decryptor().descriptor(header, stored).getPath());
    } catch (DecryptionException e) {
      SealManager.requireKeys(unsealedState, header.tenant());
      LOG.error("cannot decrypt entry {}; not erasing the record that it replaced: {}", header.sequence(),
          e.getMessage());
      return Optional.empty();
    }
  }

  /** The control proposal that erases what these entries replaced. It is refused if a compaction step comes first. */
  public byte[] proposeErasure(List<Long> replacingEntries) {
    try (SecretBytes logKey = unsealed.get().keys().logKey()) {
      return CompactCommand.propose(CompactLog.newBuilder().setStep(CompactionStep.ERASE_REPLACED.code())
          .setRevision(log.storage().revision()).setFirst(replacingEntries.getFirst())
          .setLast(replacingEntries.getLast())
          .addAllTokens(replacingEntries).build(), log.state().requireCluster(), logKey);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt the log key: " + e.getMessage(), e);
    }
  }

  /** A tenant's state for pruning: one whose keys this node lacks counts as sealed. */
  public Tenant.State stateOf(int tenant) {
    Tenant.State state = Optional.ofNullable(log.state().tenants().get(tenant)).map(Tenant::state)
        .orElse(Tenant.State.ERASED);
    return state == Tenant.State.ACTIVE && unsealed.get().keys().of(tenant).isEmpty() ? Tenant.State.SEALED : state;
  }

  private static void collectUnreadable(Entry entry, Map<SecretId, UnreadableVersions> found) {
    List<Long> numbers = switch (entry.event()) {
      case SecretEvent.SecretDeleted e -> e.versions();
      case SecretEvent.VersionAdded e -> e.dropped();
      default -> List.of();
    };
    if (!numbers.isEmpty()) {
      UnreadableVersions unreadable = found.computeIfAbsent(
          new SecretId(entry.header().tenant(), entry.header().stream()),
          _ -> new UnreadableVersions(new TreeSet<>(), new HashMap<>()));
      if (entry.event() instanceof SecretEvent.SecretDeleted) {
        unreadable.softDeleted.addAll(numbers);
      } else {
        numbers.forEach(number -> unreadable.dropped.put(number, entry.header().sequence()));
      }
    }
  }

  /**
   * Prunes the remaining values. A version that was restored, or soft-deleted again after {@code cutoff}, is not due.
   */
  private Optional<Mutation> buildPruneMutation(UnsealedState unsealedState, SecretId secret,
      UnreadableVersions unreadable, long cutoff) {
    Secret head = log.secret(secret.tenant, secret.stream).orElseThrow();
    TreeSet<Long> entries = new TreeSet<>();
    TreeSet<Long> droppingEntries = new TreeSet<>();
    head.versions(unreadable.softDeleted).stream()
        .filter(version -> version.isSoftDeleted() && version.softDeletedAt() <= cutoff)
        .map(Version::sequence).forEach(entries::add);
    long newestDrop = unreadable.dropped.values().stream().mapToLong(Long::longValue).max().orElse(0);
    Map<Long, Long> written = VersionEntries.ofDroppedVersions(newestDrop, unreadable.dropped.keySet(),
        log::requireEntry);
    unreadable.dropped.forEach((number, drop) -> {
      Long entry = written.get(number);
      if (entry != null && log.hasPayload(entry, PayloadType.VALUE)) {
        entries.add(entry);
        droppingEntries.add(drop);
      }
    });
    return entries.isEmpty()
        ? Optional.empty()
        : path(unsealedState, secret, head)
            .map(path -> Mutation.of(path,
                new SecretCommand.PruneVersions(List.copyOf(entries), List.copyOf(droppingEntries))));
  }

  /** Empty if the path cannot be determined: one faulty proposer must not block the pruning of all other values. */
  private Optional<String> path(UnsealedState unsealedState, SecretId secret, Secret head) {
    Header firstHeader = log.requireEntry(head.firstSequence()).header();
    try {
      String path = unsealedState.decryptor()
          .descriptor(firstHeader, log.payload(head.firstSequence(), PayloadType.DESCRIPTOR).orElseThrow())
          .getPath();
      if (unsealedState.keys().of(secret.tenant)
          .filter(keys -> keys.blindPath(Subject.SECRET, path).equals(secret.stream))
          .isPresent()) {
        return Optional.of(path);
      }
      LOG.error("entry {} contains the path of a different secret; not pruning its history", head.firstSequence());
    } catch (DecryptionException e) {
      // Keys that were wiped meanwhile must fail the step, because no leader scans this range again.
      SealManager.requireKeys(unsealedState, secret.tenant);
      LOG.error("cannot decrypt entry {}; not pruning the history of its secret: {}", head.firstSequence(),
          e.getMessage());
    }
    return Optional.empty();
  }
}
