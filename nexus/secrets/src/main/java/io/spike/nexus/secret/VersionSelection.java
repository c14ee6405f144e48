package io.spike.nexus.secret;

import io.spike.api.secret.Validation;
import io.spike.nexus.access.Credential;
import io.spike.nexus.call.Call;
import io.spike.nexus.secret.SecretState.Version;
import io.spike.store.secret.Secret;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for choosing secret versions, in which the native API, Go SPIKE's and Vault's KV version 2 differ. The
 * methods implement the native rules.
 */
public enum VersionSelection {

  /**
   * The native API. A request without a number means the highest version, and none if that is deleted: an older one may
   * hold a password that was replaced because it had leaked. {@link MetadataReader#fallsBack} is the exception.
   */
  CURRENT,

  /**
   * Requests of Go SPIKE's clients. One without a number means the highest version that is not deleted. Version numbers
   * go to the log as they were sent, so a change without effect still has an entry.
   */
  FALLBACK {
    @Override
    long selectedVersionNumber(Secret stored, long removedUpTo) {
      return stored.current();
    }

    @Override
    boolean requiresNamedVersions() {
      return false;
    }

    @Override
    @Nullable
    String newPathError(String path) {
      return Validation.newGoSecretPath(path);
    }
  },

  /**
   * Vault's KV version 2. A request without a number means the highest version, even if it is deleted. Deleting the metadata removes all
   * versions from view. A change without effect succeeds and has no entry.
   */
  NEWEST {
    @Override
    long selectedVersionNumber(Secret stored, long removedUpTo) {
      return stored.highest() > removedUpTo ? stored.highest() : 0;
    }

    @Override
    boolean includes(long version, long removedUpTo) {
      return version > removedUpTo;
    }

    @Override
    boolean casMatches(SecretState secret, long cas) {
      return cas == secret.selectedVersionNumber(this);
    }

    @Override
    List<Version> select(SecretState secret, List<Long> numbers) {
      Set<Long> selected = numbers.isEmpty() ? Set.of(secret.selectedVersionNumber(this)) : Set.copyOf(numbers);
      return secret.versions(this).stream().filter(version -> selected.contains(version.number())).toList();
    }

    @Override
    Optional<List<Long>> versionsToDelete(SecretState secret, List<Long> numbers) {
      return Optional.of(select(secret, numbers).stream().filter(Version::isReadable).map(Version::number).toList())
          .filter(versions -> !versions.isEmpty());
    }

    /** Includes versions that the secret no longer keeps, because their values may still be stored. */
    @Override
    Optional<List<Long>> versionsToDestroy(SecretState secret, List<Long> numbers) {
      Set<Long> destroyed = secret.versions(this).stream().filter(Version::isDestroyed).map(Version::number)
          .collect(Collectors.toSet());
      return Optional.of(numbers.stream().filter(number -> number > secret.metadata().removed()
          && number <= secret.selectedVersionNumber(this) && !destroyed.contains(number)).toList())
          .filter(versions -> !versions.isEmpty());
    }

    /** Also restarts the lifetime of a version that is still readable. */
    @Override
    Optional<List<Version>> versionsToRenew(SecretState secret, List<Long> numbers) {
      return Optional.of(select(secret, numbers).stream().filter(version -> !version.isDestroyed()).toList());
    }

    @Override
    boolean requiresSecretToChange() {
      return false;
    }

    @Override
    boolean describesUnreadableVersions() {
      return true;
    }

    @Override
    boolean clientsSendRequestIds() {
      return false;
    }

    @Override
    boolean requiresNamedVersions() {
      return false;
    }
  };

  /**
   * For a route that Go SPIKE has too. Its clients send no request ID, no point in time and no token, while the Java
   * client and the CLI of every release send a request ID.
   */
  public static VersionSelection forSharedRoute(Call call) {
    return call.hasClientRequestId() || call.mode().asOf() != null
        || call.principal().credential().method() == Credential.Method.TOKEN ? CURRENT : FALLBACK;
  }

  /**
   * The version that a request without a number means, even if it has expired; 0 if there is none.
   *
   * @param removedUpTo the highest version that was deleted together with the metadata
   */
  long selectedVersionNumber(Secret stored, long removedUpTo) {
    return stored.current() == stored.highest() ? stored.current() : 0;
  }

  /** Whether the protocol shows this version at all; {@code removedUpTo} as in {@link #selectedVersionNumber}. */
  boolean includes(long version, long removedUpTo) {
    return true;
  }

  /**
   * Whether a check-and-set value allows a write. Callers see no current version once it is deleted or has expired, and
   * so expect 0. An undo, which also restores what Go SPIKE's clients read, expects the highest live version.
   */
  boolean casMatches(SecretState secret, long cas) {
    return cas == secret.currentVersionNumber() || cas == secret.selectedVersionNumber(FALLBACK);
  }

  /** The kept versions that a request names, ascending. 0 is the selected one or, without one, the highest restorable. */
  List<Version> select(SecretState secret, List<Long> numbers) {
    Set<Long> selected = new HashSet<>(numbers);
    if (numbers.isEmpty() || selected.contains(0L)) {
      selected.add(secret.version(this, 0).filter(Version::isReadable).map(Version::number).orElseGet(
          () -> secret.versions(this).stream().filter(Version::isRestorable).mapToLong(Version::number).max()
              .orElse(0)));
    }
    return secret.versions(this).stream().filter(version -> selected.contains(version.number())).toList();
  }

  /** The numbers for a delete command; empty if no entry is needed. */
  Optional<List<Long>> versionsToDelete(SecretState secret, List<Long> numbers) {
    // To the log, 0 means the highest live version, so a repeated delete would go on to an older one.
    return secret.selectedVersionNumber(this) == secret.selectedVersionNumber(FALLBACK)
        ? Optional.of(numbers)
        : Optional.of(numbers.stream().filter(number -> number != 0).toList()).filter(named -> !named.isEmpty());
  }

  /** The numbers for a destroy command; empty if no entry is needed. */
  Optional<List<Long>> versionsToDestroy(SecretState secret, List<Long> numbers) {
    return versionsToDelete(secret, numbers);
  }

  /** The numbers for an undelete command, if no lifetime is renewed. */
  List<Long> versionsToUndelete(SecretState secret, List<Long> numbers) {
    if (this != CURRENT || secret.fallsBack()) {
      return numbers;
    }
    // To the log, 0 can mean an older version, which no read without a number would return.
    long newest = Objects.requireNonNull(secret.stored()).highest();
    return numbers.isEmpty() ? List.of(newest) : numbers.stream().map(number -> number == 0 ? newest : number).toList();
  }

  /** The versions that an undelete makes readable with a new lifetime; empty to leave the numbers to the log. */
  Optional<List<Version>> versionsToRenew(SecretState secret, List<Long> numbers) {
    return Optional.of(select(secret, versionsToUndelete(secret, numbers)).stream().filter(Version::isRestorable)
        .toList()).filter(versions -> secret.mayExpire() && !versions.isEmpty());
  }

  /** Whether deleting, undeleting or destroying versions of a missing secret is an error. */
  boolean requiresSecretToChange() {
    return true;
  }

  /** Whether naming a missing version in such a request is an error. Otherwise it is skipped. */
  boolean requiresNamedVersions() {
    return true;
  }

  /** Whether the response for a version that cannot be read has that version's metadata. */
  boolean describesUnreadableVersions() {
    return false;
  }

  /** Otherwise retries are recognized by {@link IdempotencyCache}. */
  boolean clientsSendRequestIds() {
    return true;
  }

  /** Why no secret can be created at this full path; null if one can. */
  @Nullable
  String newPathError(String path) {
    return Validation.newSecretPath(path);
  }
}
