package io.spike.store.secret;

import io.spike.store.entry.Entry;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a command to permanently remove secret values only if their versions were soft-deleted, or dropped by the
 * version limit, at least 30 days ago. Pure.
 */
public final class PruneDecider {

  /**
   * The history period: how long a value is kept after its version was soft-deleted or dropped. 30 days of log time, in
   * nanoseconds.
   */
  public static final long HISTORY_PERIOD_NANOS = 30L * 24 * 60 * 60 * 1_000_000_000;

  private PruneDecider() {}

  /**
   * Accepts all or none.
   *
   * @param secret null if nothing was ever written
   * @param now log time of the entry to be appended
   */
  public static Decision prune(@Nullable Secret secret, SecretCommand.PruneVersions command, SecretEntries log,
      long now) {
    if (secret == null) {
      return Decision.refuse(new Refusal.SecretUnknown());
    }
    if (command.entries().isEmpty() || !SecretDecider.isAscending(command.entries())) {
      return Decision.refuse(new Refusal.Malformed());
    }
    Set<Long> dropped = new HashSet<>();
    for (long drop : command.droppingEntries()) {
      Optional<Entry> entry = log.entry(drop).filter(found -> hasHistoryPeriodElapsed(found.header().logTime(), now));
      if (entry.isPresent() && entry.get().event() instanceof SecretEvent.VersionAdded added) {
        dropped.addAll(added.dropped());
      }
    }
    Map<Long, Version> present = new HashMap<>();
    secret.versions().forEach(version -> present.put(version.number(), version));
    List<Long> versions = new ArrayList<>();
    for (long entry : command.entries()) {
      Optional<Long> number = SecretDecider.versionWrittenBy(log, entry);
      if (number.isEmpty()) {
        return Decision.refuse(new Refusal.Malformed());
      }
      Optional<Version> retained = Optional.ofNullable(present.get(number.get()));
      boolean due = retained
          .map(version -> version.isSoftDeleted() && hasHistoryPeriodElapsed(version.softDeletedAt(), now))
          .orElse(dropped.contains(number.get()));
      if (!due || !log.hasValue(entry)) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      retained.ifPresent(version -> versions.add(version.number()));
    }
    return Decision.acceptChange(secret.generation(),
        new SecretEvent.SecretPruned(List.copyOf(versions), command.entries()));
  }

  private static boolean hasHistoryPeriodElapsed(long since, long now) {
    return now - since >= HISTORY_PERIOD_NANOS;
  }
}
