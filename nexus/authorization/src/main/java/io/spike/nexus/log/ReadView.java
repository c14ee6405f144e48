package io.spike.nexus.log;

import io.spike.api.AsOf;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.secret.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state that a read is served from: the latest, or that of an earlier time. For one read. */
public final class ReadView {

  private final EventStore store;
  private final LogState state;
  private final @Nullable PointInTimeView past;
  private final @Nullable AsOf moment;

  /**
   * @param state the state whose permissions allowed the read
   * @param past the requested point in time; null for that of {@code state}
   * @param moment as it was requested
   */
  ReadView(EventStore store, LogState state, @Nullable PointInTimeView past, @Nullable AsOf moment) {
    this.moment = moment;
    this.store = store;
    this.state = state;
    this.past = past;
  }

  /** The state whose permissions allowed the read; never a past state. */
  public LogState state() {
    return state;
  }

  public boolean isPast() {
    return past != null;
  }

  /** The position that the response reflects. */
  public LogPosition position() {
    return past == null ? state.position() : new LogPosition(state.position().clusterEpoch(), past.sequence());
  }

  /** The number of the tenant of this name; empty where there was none. */
  public Optional<Integer> tenantNumber(String name) {
    return past == null ? store.tenants().number(name) : past.tenant(name);
  }

  public Optional<Secret> secret(int tenant, String path) {
    return past == null ? store.secrets().find(tenant, path) : past.secret(tenant, path);
  }

  /**
   * The live version with this number; empty also if the secret did not exist.
   *
   * @param number 0 for the newest version
   * @param fallsBack whether 0 means an older version if the newest is deleted
   */
  public Optional<Secret.Version> version(int tenant, String path, long number, boolean fallsBack) {
    boolean isNewest = number == 0 && !fallsBack;
    if (past != null) {
      return isNewest ? past.newestVersion(tenant, path) : past.version(tenant, path, number);
    }
    return store.secrets().find(tenant, path).flatMap(secret -> secret.live(isNewest ? secret.highest() : number));
  }

  /** The full paths of all secrets that begin with {@code prefix}, in order. */
  public List<String> paths(String prefix) {
    return past == null ? store.secrets().paths(prefix, state) : past.paths(prefix);
  }

  /** The first full path that begins with {@code prefix} and is not before {@code from}. */
  public Optional<String> firstPath(String prefix, String from) {
    return past == null ? store.secrets().firstPath(prefix, from, state) : past.firstPath(prefix, from);
  }

  /** Up to {@code max} paths, of which the first is that of {@link #firstPath}. */
  public List<String> firstPaths(String prefix, String from, int max) {
    return past == null
        ? store.secrets().firstPaths(prefix, from, state.sequence(), max)
        : past.firstPaths(prefix, from, max);
  }

  public List<ActivePolicy> policies(int tenant) {
    return past == null ? store.policies().activePolicies(tenant).all() : past.policies(tenant);
  }

  /** A tenant's policies, deciding at the view's time. */
  public PolicySet policySet(int tenant) {
    return past == null
        ? store.policies().activePolicies(tenant)
        : PolicySet.of(store.tenants().name(tenant).orElse(""), past.policies(tenant)).at(() -> timeOf(past));
  }

  private long timeOf(PointInTimeView view) {
    return moment instanceof AsOf.When(Instant time)
        ? Clocks.nanos(time)
        : store.auditLog().newReader().timeOf(view.sequence());
  }

  public Optional<ActivePolicy> policy(int tenant, String name) {
    return past == null ? store.policies().activePolicies(tenant).policy(name) : past.policy(tenant, name);
  }

  /** Which policy allowed an access, or which nearly matched. */
  public Explanation explain(String caller, String path, Permission permission) {
    return past == null
        ? store.policies().explain(caller, path, permission)
        : past.explain(caller, path, permission, () -> timeOf(past));
  }
}
