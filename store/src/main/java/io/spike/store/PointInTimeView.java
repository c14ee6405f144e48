package io.spike.store;

import io.spike.store.log.LogStore;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.Permission;
import io.spike.store.secret.PastSecret;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A read-only view of the store as of one entry. Thread-safe, and valid while the store is unsealed. Entries are
 * immutable, so results never change, except that a value may have been removed since ({@link SecretValueAccess#value}).
 */
public final class PointInTimeView {

  private final LogStore log;
  private final StoredTenants tenants;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;
  private final long sequence;

  PointInTimeView(LogStore log, StoredTenants tenants, StoredSecrets secrets, StoredPolicies policies, long sequence) {
    this.log = log;
    this.tenants = tenants;
    this.secrets = secrets;
    this.policies = policies;
    this.sequence = sequence;
  }

  /** Sequence of the newest entry in this view; 0 before the first entry. */
  public long sequence() {
    return sequence;
  }

  /** The number of a tenant by name, "" for the system tenant; empty when it did not exist. */
  public Optional<Integer> tenant(String name) {
    return tenants.number(name).map(number -> log.state().tenants().get(number))
        .filter(tenant -> tenant.firstSequence() <= sequence).map(Tenant::number);
  }

  /** A secret's state; empty when nothing had been written there. */
  public Optional<Secret> secret(int tenant, String path) {
    return secretAsOfView(tenant, path).map(PastSecret::state);
  }

  /**
   * The live version with this number (0 means the highest live one); empty if there was none. Cheaper than loading the
   * whole state.
   */
  public Optional<Secret.Version> version(int tenant, String path, long number) {
    return secretAsOfView(tenant, path).flatMap(past -> past.liveVersion(number));
  }

  /** The highest version; empty if it was deleted. */
  public Optional<Secret.Version> newestVersion(int tenant, String path) {
    return secretAsOfView(tenant, path).flatMap(PastSecret::liveNewestVersion);
  }

  private Optional<PastSecret> secretAsOfView(int tenant, String path) {
    return secrets.find(tenant, path).flatMap(head -> PastSecret.of(head, sequence, log::requireEntry));
  }

  /**
   * The tenant's policies that were active, sorted by name. For explaining past decisions only, never for
   * authorization.
   */
  public List<ActivePolicy> policies(int tenant) {
    return policies.activeAt(tenant, sequence);
  }

  public Optional<ActivePolicy> policy(int tenant, String name) {
    return policies.activeAt(tenant, name, sequence);
  }

  /**
   * Explains why the policies active at that time allowed or denied a request.
   *
   * @param time when it was made, because a policy can end between two entries
   */
  public Explanation explain(String caller, String path, Permission permission, LongSupplier time) {
    return policies.explain(caller, path, permission, sequence, time);
  }

  /** The first full path that began with {@code prefix} and is not before {@code from}. */
  public Optional<String> firstPath(String prefix, String from) {
    return secrets.firstPath(prefix, from, sequence);
  }

  /** The same with up to {@code max} paths. */
  public List<String> firstPaths(String prefix, String from, int max) {
    return secrets.firstPaths(prefix, from, sequence, max);
  }

  /** Full paths that began with {@code prefix}, sorted as strings. */
  public List<String> paths(String prefix) {
    return secrets.paths(prefix, sequence);
  }
}
