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
public final class TenantScopes extends SynchronousProjection {

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<Integer, ScopeTable> tenants = new ConcurrentHashMap<>();
  private final Set<ScopeId> uncountedScopes = ConcurrentHashMap.newKeySet();

  /**
   * One tenant's scopes. Immutable.
   *
   * @param largestNumber the largest number ever assigned, even if its folder is unknown
   * @param numbers by folder
   */
  private record ScopeTable(int largestNumber, SortedMap<String, Integer> numbers) {

    static final ScopeTable NONE = new ScopeTable(0, Collections.emptySortedMap());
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
    ScopeTable table = requireTable(tenant);
    return table.numbers.getOrDefault(folder, table.largestNumber + 1);
  }

  /** Numbers of the scopes that the secret at {@code path} inside the tenant is in, outermost first. */
  public List<Integer> of(int tenant, String path) {
    SortedMap<String, Integer> numbers = requireTable(tenant).numbers;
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
    return requireTable(tenant).numbers;
  }

  /** The folder of a scope; empty for one that is not known. */
  public Optional<String> folder(ScopeId id) {
    return tenants.getOrDefault(id.tenant, ScopeTable.NONE).numbers.entrySet().stream()
        .filter(each -> each.getValue() == id.scope).map(Map.Entry::getKey).findFirst();
  }

  /** Scopes whose usage does not yet include the secrets that predate them. */
  public Set<ScopeId> uncountedScopes() {
    return Set.copyOf(uncountedScopes);
  }

  private ScopeTable requireTable(int tenant) {
    ScopeTable table = tenants.get(tenant);
    if (table == null) {
      throw new SealedException("the scopes of tenant " + tenant + " are not loaded on this node");
    }
    return table;
  }

  @Override
  void updateFrom(LogState now) {
    now.tenants().keySet().forEach(this::reloadTenant);
  }

  /** Reloads a tenant's scopes, after it may have been sealed or unsealed. */
  void reloadTenant(int tenant) {
    removeTenant(tenant);
    if (keys.isUnavailable(tenant)) {
      return;
    }
    SortedMap<String, Integer> numbers = new TreeMap<>();
    // Scope numbers have no gaps.
    int scope = 1;
    for (Optional<ScopeHead> head = log.scope(tenant, scope); head.isPresent(); head = log.scope(tenant, scope)) {
      long firstSequence = head.get().firstSequence();
      Header header = log.requireEntry(firstSequence).header();
      try {
        numbers.put(folder(header, log.payload(firstSequence, PayloadType.DESCRIPTOR).orElseThrow()), scope);
        if (head.get().countSequence() == 0) {
          uncountedScopes.add(new ScopeId(tenant, scope));
        }
      } catch (DecryptionException e) {
        skip(header, e);
      }
      scope++;
    }
    tenants.put(tenant, new ScopeTable(scope - 1, numbers));
  }

  private void removeTenant(int tenant) {
    tenants.remove(tenant);
    uncountedScopes.removeIf(id -> id.tenant == tenant);
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    Header header = next.header();
    if (keys.isUnavailable(header.tenant())) {
      return;
    }
    switch (next.entry().event()) {
      case ScopeEvent.ScopeLimited e when header.previousSequence() == 0 ->
        add(header.tenant(), e.scope(), header, next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow());
      case ScopeEvent.ScopeCounted e -> uncountedScopes.remove(new ScopeId(header.tenant(), e.scope()));
      case TenantEvent.TenantCreated e -> tenants.putIfAbsent(e.number(), ScopeTable.NONE);
      case TenantEvent.TenantErased e -> removeTenant(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) ->
        reloadTenant(e.tenant());
      default -> {
      }
    }
  }

  private void add(int tenant, int scope, Header header, byte[] descriptor) throws DecryptionException {
    ScopeTable table = requireTable(tenant);
    // A scope loaded from its head may arrive again through its entry.
    int largestNumber = Math.max(table.largestNumber, scope);
    tenants.put(tenant, new ScopeTable(largestNumber, table.numbers));
    SortedMap<String, Integer> numbers = new TreeMap<>(table.numbers);
    numbers.put(folder(header, descriptor), scope);
    uncountedScopes.add(new ScopeId(tenant, scope));
    tenants.put(tenant, new ScopeTable(largestNumber, numbers));
  }

  private String folder(Header header, byte[] descriptor) throws DecryptionException {
    return decryptor.descriptor(header, descriptor).getPath();
  }
}
