package io.spike.nexus.tenant;

import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.StoredScopes;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Mutation;
import io.spike.store.scope.ScopeEvent.ScopeLimited;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sets and lists the quotas and usage of scopes, which are folders within a tenant. A pilot is the administrator of a
 * tenant or scope. Thread-safe.
 */
public final class ScopeLimits {

  /** The maximum scopes with limits per tenant; one response lists them all. */
  static final int MAX_SCOPES = 10_000;
  /** The maximum that a scope's pilot may give limits to, leaving some for the rest of the tenant. */
  static final int MAX_SCOPES_PER_PILOT = 1000;

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;
  private final ScopeUsageTask usageTask;

  public ScopeLimits(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, ScopeUsageTask usageTask) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.usageTask = usageTask;
  }

  /**
   * Changes a scope's limits, which apply once this returns. Requires an administrator of a wider scope.
   *
   * @param folder within the tenant, such as {@code team-a}
   */
  public Result<StoredScopes.Scope> change(Call call, String tenant, String folder, TenantSettings limits)
      throws Exception {
    call.permissions().requireWithinScope("tenants/" + tenant + "/" + folder);
    int number = tenants.requireNumberAfterCatchUp(call, tenant);
    call.permissions().authorize(store.state());
    requireKeys(store.state(), number);
    Set<String> limited = limitsByFolder(store.scopes().list(number)).keySet();
    String error = limited.contains(folder)
        ? null
        : capacityError(limited, call.principal().scope().map(Scope::prefixInTenant).orElse(""));
    if (error != null) {
      throw Failure.badRequest(error);
    }
    Result<Long> written = writer.write(call, number,
        Mutation.of(folder, new ScopeLimited(ScopeLimited.AT_PATH, limits)));
    Await.on(store.log().await(written.position().sequence()), call.deadline());
    usageTask.count(number, folder, call.deadline());
    return new Result<>(store.scopes().find(number, folder).orElseThrow(), store.state().position());
  }

  /** The limits of the scopes that have any, by folder. */
  public static SortedMap<String, TenantSettings> limitsByFolder(List<StoredScopes.Scope> scopes) {
    SortedMap<String, TenantSettings> limited = new TreeMap<>();
    scopes.stream().filter(scope -> !scope.limits().values().isEmpty())
        .forEach(scope -> limited.put(scope.folder(), scope.limits()));
    return limited;
  }

  /**
   * Null if one more scope can have limits; otherwise an error message.
   *
   * @param limited the folders that have limits
   * @param own the prefix of the caller's folders; empty for the whole tenant
   */
  public static @Nullable String capacityError(Set<String> limited, String own) {
    if (limited.size() >= MAX_SCOPES) {
      return "a tenant can have at most " + MAX_SCOPES + " scopes with limits";
    }
    return !own.isEmpty() && limited.stream().filter(folder -> folder.startsWith(own)).count() >= MAX_SCOPES_PER_PILOT
        ? "a scope's pilot can set limits on at most " + MAX_SCOPES_PER_PILOT + " nested scopes"
        : null;
  }

  private static void requireKeys(LogState state, int tenant) throws Failure, TenantClosedException {
    TenantClosedException
        .requireKeys(Optional.ofNullable(state.tenants().get(tenant)).orElseThrow(Tenants::notFound).state());
  }

  /** The scopes with limits that the caller may see, by folder: all of the tenant's, or those within its own scope. */
  public Result<List<StoredScopes.Scope>> list(Call call, String tenant) throws Exception {
    Optional<Scope> callerScope = call.principal().scope();
    if (callerScope.isPresent() && !callerScope.get().tenant().equals(tenant)) {
      call.permissions().deny("outside " + callerScope.get());
    }
    return reader.read(call, view -> {
      int number = tenants.requireNumber(tenant);
      requireKeys(view.state(), number);
      return store.scopes().list(number).stream().filter(scope -> !scope.limits().values().isEmpty()
          && callerScope.stream().allMatch(own -> own.covers("tenants/" + tenant + "/" + scope.folder() + "/-")))
          .toList();
    });
  }
}
