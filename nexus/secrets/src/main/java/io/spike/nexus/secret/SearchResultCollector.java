package io.spike.nexus.secret;

import io.spike.api.SecretInfo;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Collects one page of the secrets that match a search filter and whose metadata the caller may read. Not thread-safe.
 */
final class SearchResultCollector implements SecretNames.Selection {

  /** Bounds a page of secrets with large annotations. */
  private static final int MAX_METADATA_BYTES = 1 << 20;
  /** Bounds a page for which many values are searched for certificates. */
  private static final long MAX_NANOS = Duration.ofSeconds(2).toNanos();

  private final Call call;
  private final LogState state;
  private final SecretFilter filter;
  private final List<SecretInfo> matches = new ArrayList<>();
  private final Predicate<String> isOmitted;
  private final long started = System.nanoTime();
  private boolean isOutOfTime;
  private long bytes;

  SearchResultCollector(Call call, LogState state, SecretFilter filter, Predicate<String> isOmitted) {
    this.call = call;
    this.state = state;
    this.filter = filter;
    this.isOmitted = isOmitted;
  }

  @Override
  public boolean accept(String path, SecretState secret) {
    isOutOfTime = System.nanoTime() - started > MAX_NANOS;
    // The list permission reveals only names, so it must not reveal which secrets match.
    boolean matching = call.permissions().allows(Operation.SECRET_METADATA, path, state) && !isOmitted.test(path)
        && filter.matches(secret);
    if (matching) {
      matches.add(secret.info(path));
      bytes += secret.metadata().encode().length;
    }
    return matching;
  }

  @Override
  public boolean isFull() {
    return isOutOfTime || bytes >= MAX_METADATA_BYTES;
  }

  /** The tenants under {@code prefix} that are not serving, as far as the caller may know that. */
  static List<String> skippedTenants(Call call, LogState state, EventStore store, String prefix) {
    return state.tenants().values().stream()
        .filter(tenant -> tenant.state() == Tenant.State.SEALED || tenant.state() == Tenant.State.SUSPENDED)
        .flatMap(tenant -> store.tenants().name(tenant.number()).stream())
        .filter(name -> ("tenants/" + name + "/").startsWith(prefix)
            && call.permissions().allowsIgnoringTenantState(Operation.SECRET_METADATA, "tenants/" + name + "/-", state))
        .sorted().toList();
  }

  List<SecretInfo> matches() {
    return matches;
  }
}
