package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoreClosedException;
import io.spike.store.log.StoredEntry;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.scope.ScopeHead;
import io.spike.store.tenant.TenantEvent;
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
 * Maps tenant folders that have their own quotas (scopes) to the numbers that the log uses for them. A tenant's scopes
 * are loaded on first use. One thread writes; any thread may read. Throws {@link SealedException} for a tenant whose
 * scopes cannot be loaded, since writes made without them would bypass the limits.
 */
public final class TenantScopes extends SynchronousProjection {

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<Integer, ScopeTable> tenants = new ConcurrentHashMap<>();
  private final Set<ScopeId> uncountedScopes = ConcurrentHashMap.newKeySet();
  /** Tenants that may not be loaded and yet have an uncounted scope. Its monitor is held while they are checked. */
  private final Set<Integer> uncheckedTenants = ConcurrentHashMap.newKeySet();
  private final TenantAvailability availability;
  private final TenantLoader loader;

  /**
   * One tenant's scopes. Immutable.
   *
   * @param largestNumber the largest number ever assigned, even if its folder is unknown
   * @param numbers by folder
   */
  private record ScopeTable(int largestNumber, SortedMap<String, Integer> numbers) {

    static final ScopeTable NONE = new ScopeTable(0, Collections.emptySortedMap());

    ScopeTable with(String folder, int scope) {
      SortedMap<String, Integer> next = new TreeMap<>(numbers);
      next.put(folder, scope);
      return new ScopeTable(largestNumber, next);
    }
  }

  /** A scope. */
  public record ScopeId(int tenant, int scope) {}

  TenantScopes(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantAvailability availability,
      SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.availability = availability;
    this.loader = new TenantLoader(name(), availability, this::readTenant);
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
    loader.load(id.tenant);
    return tenants.getOrDefault(id.tenant, ScopeTable.NONE).numbers.entrySet().stream()
        .filter(each -> each.getValue() == id.scope).map(Map.Entry::getKey).findFirst();
  }

  /** Scopes whose usage does not yet include the secrets that predate them. */
  public Set<ScopeId> uncountedScopes() {
    synchronized (uncheckedTenants) {
      for (int tenant : uncheckedTenants.isEmpty() ? List.<Integer>of() : List.copyOf(uncheckedTenants)) {
        // Removed first: a new scope during the check adds it again.
        uncheckedTenants.remove(tenant);
        if (!loadIfUncounted(tenant)) {
          uncheckedTenants.add(tenant);
        }
      }
    }
    return Set.copyOf(uncountedScopes);
  }

  /** Returns whether the tenant's uncounted scopes are known now. */
  private boolean loadIfUncounted(int tenant) {
    try {
      if (!loader.isDeferred(tenant) || availability.readStored(name(), tenant, () -> heads(tenant)).stream()
          .noneMatch(head -> head.countSequence() == 0)) {
        return true;
      }
      loader.load(tenant);
      return !loader.isDeferred(tenant);
    } catch (SealedException | StoreClosedException _) {
      // It was logged, and must not keep the other tenants' scopes from being counted.
      return false;
    }
  }

  void load(int tenant) {
    loader.load(tenant);
  }

  private ScopeTable requireTable(int tenant) {
    loader.load(tenant);
    ScopeTable table = tenants.get(tenant);
    if (table == null) {
      throw new SealedException("the scopes of tenant " + tenant + " are not loaded on this node");
    }
    return table;
  }

  @Override
  void updateFrom(LogState now) {
    now.tenants().keySet().stream().filter(tenant -> !keys.isUnavailable(tenant)).forEach(tenant -> {
      loader.defer(tenant);
      uncheckedTenants.add(tenant);
    });
  }

  /** Forgets a tenant's scopes, after its keys came or went. */
  void resetTenant(int tenant) {
    loader.reset(tenant, !keys.isUnavailable(tenant), () -> {
      tenants.remove(tenant);
      uncountedScopes.removeIf(id -> id.tenant == tenant);
    });
    uncheckedTenants.add(tenant);
  }

  /** The heads of a tenant's scopes, whose numbers start at 1 and have no gaps. */
  private List<ScopeHead> heads(int tenant) {
    List<ScopeHead> heads = new ArrayList<>();
    for (var head = log.scope(tenant, 1); head.isPresent(); head = log.scope(tenant, heads.size() + 1)) {
      heads.add(head.get());
    }
    return heads;
  }

  private Runnable readTenant(int tenant) {
    List<ScopeHead> heads = heads(tenant);
    SortedMap<String, Integer> numbers = new TreeMap<>();
    List<ScopeId> uncounted = new ArrayList<>();
    for (int scope = 1; scope <= heads.size(); scope++) {
      ScopeHead head = heads.get(scope - 1);
      Header header = log.requireEntry(head.firstSequence()).header();
      try {
        numbers.put(folder(header, log.payload(head.firstSequence(), PayloadType.DESCRIPTOR).orElseThrow()), scope);
        if (head.countSequence() == 0) {
          uncounted.add(new ScopeId(tenant, scope));
        }
      } catch (DecryptionException e) {
        if (!availability.isUnavailable(tenant)) {
          skip(header, e);
        }
      }
    }
    ScopeTable table = heads.isEmpty() ? ScopeTable.NONE : new ScopeTable(heads.size(), numbers);
    return () -> {
      tenants.put(tenant, table);
      uncountedScopes.addAll(uncounted);
    };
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
      case ScopeEvent.ScopeCounted e ->
        loader.update(header.tenant(), () -> uncountedScopes.remove(new ScopeId(header.tenant(), e.scope())));
      case TenantEvent.TenantCreated e -> tenants.putIfAbsent(e.number(), ScopeTable.NONE);
      default -> {
      }
    }
  }

  private void add(int tenant, int scope, Header header, byte[] descriptor) throws DecryptionException {
    // The number is taken even if its folder cannot be decrypted.
    loader.update(tenant, () -> tenants.computeIfPresent(tenant,
        (_, table) -> new ScopeTable(Math.max(table.largestNumber, scope), table.numbers)));
    String folder = folder(header, descriptor);
    loader.update(tenant, () -> {
      tenants.computeIfPresent(tenant, (_, table) -> table.with(folder, scope));
      uncountedScopes.add(new ScopeId(tenant, scope));
    });
    uncheckedTenants.add(tenant);
  }

  private String folder(Header header, byte[] descriptor) throws DecryptionException {
    return decryptor.descriptor(header, descriptor).getPath();
  }
}
