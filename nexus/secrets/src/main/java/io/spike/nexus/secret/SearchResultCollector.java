package io.spike.nexus.secret;

import io.spike.api.SecretInfo;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects one page of the secrets that match a search filter and whose metadata the caller may read. Not thread-safe.
 */
final class SearchResultCollector implements SecretNames.Selection {

  /** Bounds a page of secrets with large annotations. */
  private static final int MAX_METADATA_BYTES = 1 << 20;

  private final Call call;
  private final LogState state;
  private final SecretFilter filter;
  private final List<SecretInfo> matches = new ArrayList<>();
  private long bytes;

  SearchResultCollector(Call call, LogState state, SecretFilter filter) {
    this.call = call;
    this.state = state;
    this.filter = filter;
  }

  @Override
  public boolean accept(String path, SecretState secret) {
    // The list permission reveals only names, so it must not reveal which secrets match.
    boolean matching = filter.matches(secret) && call.permissions().allows(Operation.SECRET_METADATA, path, state);
    if (matching) {
      matches.add(secret.info(path));
      bytes += secret.metadata().encode().length;
    }
    return matching;
  }

  @Override
  public boolean isFull() {
    return bytes >= MAX_METADATA_BYTES;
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
