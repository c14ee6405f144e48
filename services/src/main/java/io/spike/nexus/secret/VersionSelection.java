package io.spike.nexus.secret;

import io.spike.api.Validation;
import io.spike.nexus.secret.SecretState.Version;
import io.spike.store.secret.Secret;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The rules for choosing secret versions, in which the main API and Vault's KV version 2 API differ. */
public enum VersionSelection {

  /**
   * The main API, as in Go SPIKE. A request without a number means the highest version that is not deleted. Version
   * numbers go to the log as they were sent, so a change without effect still has an entry.
   */
  CURRENT {
    @Override
    long selectedVersionNumber(Secret stored, long removedUpTo) {
      return stored.current();
    }

    @Override
    boolean includes(long version, long removedUpTo) {
      return true;
    }

    /** Callers see no current version once it has expired, and so expect 0. */
    @Override
    boolean casMatches(SecretState secret, long cas) {
      return cas == secret.selectedVersionNumber(this) || cas == secret.currentVersionNumber();
    }

    /** 0 is the current version or, without one, the highest restorable one. */
    @Override
    List<Version> select(SecretState secret, List<Long> numbers) {
      Set<Long> selected = new HashSet<>(numbers);
      if (numbers.isEmpty() || selected.contains(0L)) {
        selected.add(secret.currentVersionNumber() != 0
            ? secret.currentVersionNumber()
            : secret.versions(this).stream().filter(Version::isRestorable).mapToLong(Version::number).max().orElse(0));
      }
      return secret.versions(this).stream().filter(version -> selected.contains(version.number())).toList();
    }

    @Override
    Optional<List<Long>> versionsToDelete(SecretState secret, List<Long> numbers) {
      return Optional.of(numbers);
    }

    @Override
    Optional<List<Long>> versionsToDestroy(SecretState secret, List<Long> numbers) {
      return Optional.of(numbers);
    }

    @Override
    Optional<List<Version>> versionsToRenew(SecretState secret, List<Long> numbers) {
      return Optional.of(select(secret, numbers).stream().filter(Version::isRestorable).toList())
          .filter(versions -> secret.mayExpire() && !versions.isEmpty());
    }

    @Override
    boolean requiresSecretToChange() {
      return true;
    }

    @Override
    boolean describesUnreadableVersions() {
      return false;
    }

    @Override
    boolean clientsSendRequestIds() {
      return true;
    }

    @Override
    @Nullable
    String newPathError(String path) {
      return Validation.newSecretPath(path);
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
    @Nullable
    String newPathError(String path) {
      return Validation.newVaultSecretPath(path);
    }
  };

  /**
   * The version that a request without a number means, even if it has expired; 0 if there is none.
   *
   * @param removedUpTo the highest version that was deleted together with the metadata
   */
  abstract long selectedVersionNumber(Secret stored, long removedUpTo);

  /** Whether the protocol shows this version at all; {@code removedUpTo} as in {@link #selectedVersionNumber}. */
  abstract boolean includes(long version, long removedUpTo);

  /** Whether a check-and-set value allows a write. */
  abstract boolean casMatches(SecretState secret, long cas);

  /** The kept versions that a request names, ascending. */
  abstract List<Version> select(SecretState secret, List<Long> numbers);

  /** The numbers for a delete command; empty if no entry is needed. */
  abstract Optional<List<Long>> versionsToDelete(SecretState secret, List<Long> numbers);

  /** The numbers for a destroy command; empty if no entry is needed. */
  abstract Optional<List<Long>> versionsToDestroy(SecretState secret, List<Long> numbers);

  /** The versions that an undelete makes readable with a new lifetime; empty to leave the numbers to the log. */
  abstract Optional<List<Version>> versionsToRenew(SecretState secret, List<Long> numbers);

  /** Whether deleting, undeleting or destroying versions of a missing secret is an error. */
  abstract boolean requiresSecretToChange();

  /** Whether the response for a version that cannot be read has that version's metadata. */
  abstract boolean describesUnreadableVersions();

  /** Otherwise retries are recognized by {@link IdempotencyCache}. */
  abstract boolean clientsSendRequestIds();

  /** Why no secret can be created at this full path; null if one can. */
  abstract @Nullable String newPathError(String path);
}
