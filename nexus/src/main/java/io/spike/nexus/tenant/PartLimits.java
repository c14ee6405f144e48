package io.spike.nexus.tenant;

import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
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

/** Limits of parts of tenants, and what these use. Thread-safe. */
public final class PartLimits {

  /** Of one tenant, with limits: all of them are in one answer. */
  static final int MAX = 10_000;
  /** That the pilot of a part gives limits, so that it leaves the rest of the tenant some. */
  static final int MAX_IN_PART = 1000;

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final PartCounting counting;

  /** Of this store. */
  public PartLimits(EventStore store, Tenants tenants, Reader reader, Writer writer, PartCounting counting) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.counting = counting;
  }

  /**
   * Changes limits of a part; they hold once this returns. For whoever administers more than the part: its own pilot does not.
   *
   * @param folder inside the tenant, such as {@code team-a}
   */
  public Result<StoredScopes.Scope> change(Call call, String tenant, String folder, TenantSettings limits)
      throws Exception {
    call.rights().requireWithin("tenants/" + tenant + "/" + folder);
    int number = tenants.existing(call, tenant);
    call.rights().on(store.state());
    requireKeys(store.state(), number);
    Set<String> limited = limited(store.scopes().of(number)).keySet();
    String full = limited.contains(folder)
        ? null
        : full(limited, call.principal().scope().map(Scope::inner).orElse(""));
    if (full != null) {
      throw Failure.badRequest(full);
    }
    Result<Long> written = writer.write(call, number,
        Mutation.of(folder, new ScopeLimited(ScopeLimited.AT_PATH, limits)));
    Await.on(store.await(written.position().sequence()), call.deadline());
    counting.count(number, folder, call.deadline());
    return new Result<>(store.scopes().find(number, folder).orElseThrow(), store.state().position());
  }

  /** The limits of those that have any, by folder. */
  public static SortedMap<String, TenantSettings> limited(List<StoredScopes.Scope> parts) {
    SortedMap<String, TenantSettings> limited = new TreeMap<>();
    parts.stream().filter(part -> !part.limits().values().isEmpty())
        .forEach(part -> limited.put(part.folder(), part.limits()));
    return limited;
  }

  /**
   * Null when one more part of a tenant can have limits, else one sentence.
   *
   * @param limited folders that have some
   * @param own what the folders begin with that are the caller's; empty for the whole tenant
   */
  public static @Nullable String full(Set<String> limited, String own) {
    if (limited.size() >= MAX) {
      return "a tenant has at most " + MAX + " parts with limits";
    }
    return !own.isEmpty() && limited.stream().filter(folder -> folder.startsWith(own)).count() >= MAX_IN_PART
        ? "the pilot of a part gives limits to at most " + MAX_IN_PART + " parts in it"
        : null;
  }

  private static void requireKeys(LogState state, int tenant) throws Failure, TenantClosedException {
    TenantClosedException
        .requireKeys(Optional.ofNullable(state.tenants().get(tenant)).orElseThrow(Tenants::unknown).state());
  }

  /** The parts that have limits and are the caller's to see, by folder: all of the tenant, or those of the caller's own part. */
  public Result<List<StoredScopes.Scope>> all(Call call, String tenant) throws Exception {
    Optional<Scope> confined = call.principal().scope();
    if (confined.isPresent() && !confined.get().tenant().equals(tenant)) {
      call.rights().deny("outside " + confined.get());
    }
    return reader.read(call, view -> {
      int number = tenants.known(tenant);
      requireKeys(view.state(), number);
      return store.scopes().of(number).stream().filter(scope -> !scope.limits().values().isEmpty()
          && confined.stream().allMatch(own -> own.covers("tenants/" + tenant + "/" + scope.folder() + "/-"))).toList();
    });
  }
}
