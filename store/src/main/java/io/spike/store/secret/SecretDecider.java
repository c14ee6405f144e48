package io.spike.store.secret;

import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret.Version;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or rejects secret commands when they are applied: checks expected versions, assigns version numbers and
 * builds the resulting events. Pure.
 */
public final class SecretDecider {

  private SecretDecider() {}

  static Decision decide(SecretCommand command, LogView log) {
    byte[] head = log.head();
    return decide(command, log, head == null ? null : Secret.decode(head));
  }

  private static Decision decide(SecretCommand command, LogView log, @Nullable Secret secret) {
    return switch (command) {
      case SecretCommand.IfCurrent(long expected, SecretCommand inner) -> {
        long live = secret == null ? 0 : secret.current();
        yield live == expected
            ? decide(inner, log, secret)
            : Decision.refuse(new Refusal.VersionConflict(live));
      }
      case SecretCommand.IfNewest(long expected, SecretCommand inner) -> {
        long highest = secret == null ? 0 : secret.highest();
        yield highest == expected
            ? decide(inner, log, secret)
            : Decision.refuse(new Refusal.VersionConflict(highest));
      }
      case SecretCommand.WriteSecret c -> write(secret, c);
      case SecretCommand.WriteWithMaxVersions(int maxVersions) -> write(secret, maxVersions);
      case SecretCommand.DeleteVersions c -> delete(secret, c);
      case SecretCommand.UndeleteVersions c -> undelete(secret, c);
      case SecretCommand.DestroyVersions c -> destroy(secret, c, new StoredSecretEntries(log));
      case SecretCommand.PruneVersions c -> PruneDecider.prune(secret, c, new StoredSecretEntries(log), log.logTime());
      case SecretCommand.ImportSecret c -> importVersion(secret, c.atLevelOf(log),
          sequence -> log.entry(sequence).orElseThrow().header().kind() == EntryKind.SECRET_IMPORTED);
    };
  }

  /** {@code secret} is null while nothing was ever written. */
  public static Decision write(@Nullable Secret secret, SecretCommand.WriteSecret command) {
    long live = secret == null ? 0 : secret.current();
    if (command.expectedVersion().isPresent() && command.expectedVersion().getAsLong() != live) {
      return Decision.refuse(new Refusal.VersionConflict(live));
    }
    if (secret == null) {
      return Decision.acceptWrite(1, 1, new SecretEvent.SecretWritten(command.maxVersions(), List.of()));
    }
    return Decision.acceptWrite(secret.highest() + 1, secret.generation(),
        new SecretEvent.SecretWritten(secret.maxVersions(), versionsToDrop(secret)));
  }

  private static Decision write(@Nullable Secret secret, int maxVersions) {
    return secret == null
        ? Decision.acceptWrite(1, 1, new SecretEvent.SecretWritten(maxVersions, List.of()))
        : Decision.acceptWrite(secret.highest() + 1, secret.generation(),
            new SecretEvent.SecretWritten(maxVersions, versionsToDrop(secret, maxVersions)));
  }

  /** The versions that one more version would drop. */
  private static List<Long> versionsToDrop(Secret secret) {
    return versionsToDrop(secret, secret.maxVersions());
  }

  private static List<Long> versionsToDrop(Secret secret, int maxVersions) {
    int excess = secret.versions().size() + 1 - maxVersions;
    return secret.versions().stream().limit(Math.max(0, excess)).map(Version::number).toList();
  }

  /**
   * Numbers must increase but may have gaps. Nothing is imported on top of a version written in this cluster: readers
   * would revert to another deployment's data, under an ambiguous number.
   *
   * @param imported whether the entry at a sequence imported its version
   */
  public static Decision importVersion(@Nullable Secret secret, SecretCommand.ImportSecret command,
      LongPredicate imported) {
    if (secret == null) {
      return Decision.acceptWrite(command.version(), 1,
          new SecretEvent.SecretImported(command.maxVersions(), command.created(), command.secretCreated(), List.of()));
    }
    if (command.version() <= secret.highest() || !imported.test(secret.versions().getLast().sequence())) {
      return Decision.refuse(new Refusal.VersionConflict(secret.highest()));
    }
    int maxVersions = command.replacesMaxVersions() ? command.maxVersions() : secret.maxVersions();
    return Decision.acceptWrite(command.version(), secret.generation(),
        new SecretEvent.SecretImported(maxVersions, command.created(), command.secretCreated(),
            versionsToDrop(secret, maxVersions)));
  }

  /**
   * Skips unknown versions and gives an already soft-deleted one a new time. Accepted even if there is nothing to
   * delete.
   */
  public static Decision delete(@Nullable Secret secret, SecretCommand.DeleteVersions command) {
    if (secret == null) {
      return Decision.refuse(new Refusal.SecretUnknown());
    }
    return Decision.acceptChange(secret.generation(),
        new SecretEvent.SecretDeleted(undestroyedVersions(secret, command.versions())));
  }

  /**
   * Also destroys soft-deleted versions, and dropped ones if the command names their entries. Like Vault, skips unknown
   * and already destroyed ones.
   */
  public static Decision destroy(@Nullable Secret secret, SecretCommand.DestroyVersions command, SecretEntries log) {
    if (secret == null) {
      return Decision.refuse(new Refusal.SecretUnknown());
    }
    Set<Long> requested = new HashSet<>(command.versions());
    boolean valid = isAscending(command.entries())
        && command.entries().stream()
            .allMatch(entry -> versionWrittenBy(log, entry).filter(requested::contains).isPresent());
    return valid
        ? Decision.acceptChange(secret.generation(),
            new SecretEvent.SecretDestroyed(undestroyedVersions(secret, command.versions()), command.entries()))
        : Decision.refuse(new Refusal.Malformed());
  }

  static boolean isAscending(List<Long> sequences) {
    return IntStream.range(1, sequences.size()).allMatch(i -> sequences.get(i - 1) < sequences.get(i));
  }

  /** The number of the version that an entry of this secret wrote. */
  static Optional<Long> versionWrittenBy(SecretEntries log, long sequence) {
    return log.entry(sequence).filter(entry -> entry.event() instanceof SecretEvent.VersionAdded)
        .map(entry -> entry.header().version());
  }

  private static List<Long> undestroyedVersions(Secret secret, List<Long> requested) {
    return selectVersions(secret, requested, secret.current(), version -> version.destroyedAt() == 0);
  }

  /** The numbers of the requested versions, ascending. Both the request's list and the secret's may be long. */
  private static List<Long> selectVersions(Secret secret, List<Long> requested, long defaultVersion,
      Predicate<Version> eligible) {
    Set<Long> numbers = new HashSet<>(requested);
    if (numbers.isEmpty() || numbers.remove(0L)) {
      numbers.add(defaultVersion);
    }
    return secret.versions().stream().filter(eligible).map(Version::number).filter(numbers::contains).sorted().toList();
  }

  /**
   * Skips live, destroyed, unknown and negative versions; rejected if none is left.
   *
   * <p>If no version is live, 0 and an empty list mean the highest soft-deleted version. Go SPIKE's server skips 0 in
   * that case, so its command's default can never restore anything.
   */
  public static Decision undelete(@Nullable Secret secret, SecretCommand.UndeleteVersions command) {
    if (secret == null) {
      return Decision.refuse(new Refusal.SecretUnknown());
    }
    List<Long> numbers = selectVersions(secret, command.versions(), defaultUndeleteVersion(secret),
        Version::isSoftDeleted);
    return numbers.isEmpty()
        ? Decision.refuse(new Refusal.NothingRestored())
        : Decision.acceptChange(secret.generation(), new SecretEvent.SecretUndeleted(numbers));
  }

  private static long defaultUndeleteVersion(Secret secret) {
    return secret.current() != 0
        ? secret.current()
        : secret.versions().stream().filter(Version::isSoftDeleted).mapToLong(Version::number).max().orElse(0);
  }
}
