package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.SecretPathProjection;
import io.spike.store.projection.UnsealedState;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the current state and paths of secrets. A full path starts with {@code tenants/<name>/}, unless it
 * belongs to the system tenant. Thread-safe; throws {@link SealedException} while sealed, and for a tenant whose keys
 * this node does not have yet. Listings that span tenants omit such a tenant.
 */
public final class StoredSecrets {

  private final LogStore log;
  private final SealManager sealManager;

  StoredSecrets(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** A secret's state; empty when nothing was ever written there. */
  public Optional<Secret> find(int tenant, String path) {
    return log.secret(tenant,
        SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindPath(Subject.SECRET, path));
  }

  /** Whether a version came from another deployment instead of being written here. */
  public boolean isImported(Secret.Version version) {
    return log.requireEntry(version.sequence()).header().kind() == EntryKind.SECRET_IMPORTED;
  }

  /** The number of full paths that begin with {@code prefix} and sort before {@code end}, which must begin with it too. */
  public long countPaths(String prefix, String end) {
    return readPaths(prefix, secrets -> secrets.count(prefix, end));
  }

  /** Full paths that begin with {@code prefix}, sorted as strings, as of {@code view}. */
  public List<String> paths(String prefix, LogState view) {
    return paths(prefix, view.sequence());
  }

  /**
   * Full paths that begin with {@code prefix}, sorted as strings, of secrets whose first entry is at or before {@code
   * upTo}.
   */
  List<String> paths(String prefix, long upTo) {
    return readPaths(prefix, secrets -> secrets.find(prefix, upTo));
  }

  /**
   * The first full path, as of {@code view}, that begins with {@code prefix} and does not sort before {@code from}.
   * Does not scan the other secrets.
   */
  public Optional<String> firstPath(String prefix, String from, LogState view) {
    return firstPath(prefix, from, view.sequence());
  }

  Optional<String> firstPath(String prefix, String from, long upTo) {
    return readPaths(prefix, secrets -> secrets.first(prefix, from, upTo));
  }

  /** The same with up to {@code max} paths, as of the entry {@code upTo}. */
  public List<String> firstPaths(String prefix, String from, long upTo, int max) {
    return readPaths(prefix, secrets -> secrets.first(prefix, from, upTo, max));
  }

  /**
   * Whether {@code condition} holds for any full path that begins with {@code prefix}. Tests paths in order and stops
   * at the first match.
   */
  public boolean hasMatchingPath(String prefix, Predicate<String> condition) {
    return readPaths(prefix, secrets -> secrets.anyMatch(prefix, condition));
  }

  /**
   * Runs {@code read} below {@code prefix}. Fails if the names were wiped meanwhile, since the result could then be
   * wrongly empty.
   */
  private <T> T readPaths(String prefix, Function<SecretPathProjection, T> read) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    // The extra character turns a prefix that ends at the tenant name into a path in that tenant.
    T found = unsealedState.readTenant(StoredPolicies.tenantOf(unsealedState, prefix + "-"),
        () -> read.apply(unsealedState.secrets()));
    if (sealManager.unsealedOrNull() != unsealedState) {
      throw new SealedException("the store was sealed or replaced while listing secrets");
    }
    return found;
  }
}
