package io.spike.store.projection;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.scope.ScopeHead;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps tenant folders that have their own quotas (scopes) to the numbers that the log uses for them. One thread writes;
 * any thread may read. Throws {@link SealedException} for a tenant whose scopes are not loaded, since writes made
 * without them would bypass the limits.
 */
public final class TenantScopes extends KeyedProjection {

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<Integer, Known> tenants = new ConcurrentHashMap<>();
  private final Set<ScopeId> uncounted = ConcurrentHashMap.newKeySet();

  /**
   * One tenant's scopes. Immutable.
   *
   * @param largest the largest number ever assigned, even if its folder is unknown
   * @param numbers by folder
   */
  private record Known(int largest, SortedMap<String, Integer> numbers) {

    static final Known NONE = new Known(0, Collections.emptySortedMap());
  }

  /** A scope. */
  public record ScopeId(int tenant, int scope) {}

  TenantScopes(LogStore log, KeyRing keys, EntryDecryptor decryptor, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
  }

  @Override
  public String name() {
    return "scopes";
  }

  /** The number of the scope at {@code folder}, a path inside the tenant; the next free number if there is none. */
  public int number(int tenant, String folder) {
    Known known = known(tenant);
    return known.numbers.getOrDefault(folder, known.largest + 1);
  }

  /** Numbers of the scopes that the secret at {@code path} inside the tenant is in, outermost first. */
  public List<Integer> of(int tenant, String path) {
    SortedMap<String, Integer> numbers = known(tenant).numbers;
    if (numbers.isEmpty()) {
      return List.of();
    }
    List<Integer> found = new ArrayList<>();
    for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
      Integer number = numbers.get(path.substring(0, end));
      if (number != null) {
        found.add(number);
      }
    }
    return found;
  }

  /** All of a tenant's scopes, by folder. */
  public SortedMap<String, Integer> of(int tenant) {
    return known(tenant).numbers;
  }

  /** The folder of a scope; empty for one that is not known. */
  public Optional<String> folder(ScopeId id) {
    return tenants.getOrDefault(id.tenant, Known.NONE).numbers.entrySet().stream()
        .filter(each -> each.getValue() == id.scope).map(Map.Entry::getKey).findFirst();
  }

  /** Scopes whose usage does not yet include the secrets that predate them. */
  public Set<ScopeId> uncounted() {
    return Set.copyOf(uncounted);
  }

  private Known known(int tenant) {
    Known known = tenants.get(tenant);
    if (known == null) {
      throw new SealedException("the scopes of tenant " + tenant + " are not loaded on this node");
    }
    return known;
  }

  @Override
  void learn(LogState now) {
    now.tenants().keySet().forEach(this::reopen);
  }

  /** Reloads a tenant's scopes, after it may have been sealed or unsealed. */
  void reopen(int tenant) {
    forget(tenant);
    if (keys.isClosed(tenant)) {
      return;
    }
    SortedMap<String, Integer> numbers = new TreeMap<>();
    // Scope numbers have no gaps.
    int scope = 1;
    for (Optional<ScopeHead> head = log.scope(tenant, scope); head.isPresent(); head = log.scope(tenant, scope)) {
      long named = head.get().named();
      Header header = log.requireEntry(named).header();
      try {
        numbers.put(folder(header, log.payload(named, PayloadType.DESCRIPTOR).orElseThrow()), scope);
        if (head.get().counted() == 0) {
          uncounted.add(new ScopeId(tenant, scope));
        }
      } catch (DecryptionException e) {
        skip(header, e);
      }
      scope++;
    }
    tenants.put(tenant, new Known(scope - 1, numbers));
  }

  private void forget(int tenant) {
    tenants.remove(tenant);
    uncounted.removeIf(id -> id.tenant == tenant);
  }

  @Override
  void learn(StoredEntry next) throws DecryptionException {
    Header header = next.header();
    if (keys.isClosed(header.tenant())) {
      return;
    }
    switch (next.entry().event()) {
      case ScopeEvent.ScopeLimited e when header.previous() == 0 ->
        add(header.tenant(), e.scope(), header, next.stored(PayloadType.DESCRIPTOR).orElseThrow());
      case ScopeEvent.ScopeCounted e -> uncounted.remove(new ScopeId(header.tenant(), e.scope()));
      case TenantEvent.TenantCreated e -> tenants.putIfAbsent(e.number(), Known.NONE);
      case TenantEvent.TenantErased e -> forget(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) ->
        reopen(e.tenant());
      default -> {
      }
    }
  }

  private void add(int tenant, int scope, Header header, byte[] descriptor) throws DecryptionException {
    Known known = known(tenant);
    // A scope loaded from its head may arrive again through its entry.
    int largest = Math.max(known.largest, scope);
    tenants.put(tenant, new Known(largest, known.numbers));
    SortedMap<String, Integer> numbers = new TreeMap<>(known.numbers);
    numbers.put(folder(header, descriptor), scope);
    uncounted.add(new ScopeId(tenant, scope));
    tenants.put(tenant, new Known(largest, numbers));
  }

  private String folder(Header header, byte[] descriptor) throws DecryptionException {
    return decryptor.descriptor(header, descriptor).getPath();
  }
}
