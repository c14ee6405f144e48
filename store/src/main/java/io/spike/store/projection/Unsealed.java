package io.spike.store.projection;

import io.spike.store.SealedException;
import io.spike.store.crypto.RootKeys;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * What an unsealed node has in memory beyond a sealed one: the projections that every request needs. They are as new as the view
 * that readers see, and closing wipes and forgets all of them.
 *
 * <p>One thread changes it, any thread reads.
 */
public final class Unsealed implements AutoCloseable {

  private final LogStore log;
  private final SkippedEntries leftOut = new SkippedEntries();
  private final KeyRing keys;
  private final EntryOpener opener;
  private final TenantNames tenants;
  private final TenantPolicies policies;
  private final TenantScopes scopes;
  private final KnownPaths secrets;
  private final MetadataUse metadata;
  /** Each after those that it asks. */
  private final List<Projection> all;
  /** Tenants whose keys may be here before all is that they open. */
  private final Set<Integer> opening = ConcurrentHashMap.newKeySet();

  /** Takes ownership of {@code roots}; knows nothing else yet. {@code holders} stays with the caller. */
  public Unsealed(LogStore log, RootKeys roots, HoldersKeys holders) {
    this.log = log;
    keys = new KeyRing(log, roots, holders, leftOut);
    opener = new EntryOpener(keys);
    tenants = new TenantNames(log, opener, leftOut);
    policies = new TenantPolicies(log, keys, opener, tenants, leftOut);
    scopes = new TenantScopes(log, keys, opener, leftOut);
    secrets = new KnownPaths(log, keys, opener, tenants, leftOut);
    metadata = new MetadataUse(log, keys, opener, leftOut);
    all = List.of(keys, scopes, tenants, policies, secrets, metadata);
  }

  /** Root keys, tenants' keys. */
  public KeyRing keys() {
    return keys;
  }

  /** Opens parts of entries with these keys. */
  public EntryOpener opener() {
    return opener;
  }

  /** Names of tenants. */
  public TenantNames tenants() {
    return tenants;
  }

  /** Policies in force. */
  public TenantPolicies policies() {
    return policies;
  }

  /** Parts of tenants that are counted by themselves. */
  public TenantScopes scopes() {
    return scopes;
  }

  /** Paths of secrets. */
  public KnownPaths secrets() {
    return secrets;
  }

  /** What the metadata of secrets adds to usage. */
  public MetadataUse metadata() {
    return metadata;
  }

  /** The entries that these do without. */
  public SkippedEntries leftOut() {
    return leftOut;
  }

  /** Sequence of the newest entry that all of them hold. */
  public long position() {
    return keys.position();
  }

  /** Has all of them hold what {@code now} does; the log may go on meanwhile. */
  public void rebuild(LogState now) {
    all.forEach(each -> each.rebuild(now));
  }

  /** Tells all of them of the entries that follow {@link #position()}. */
  public void take(List<? extends StoredEntry> entries) {
    all.forEach(each -> each.take(entries));
  }

  /** Opens a tenant that the log does not seal, now that its keys can be opened; with the log standing still. */
  public void reopen(int tenant) {
    if (isClosed(tenant)) {
      opening.add(tenant);
      keys.reopen(tenant);
      scopes.reopen(tenant);
      policies.reopen(tenant);
      secrets.reopen(tenant, position());
      opening.remove(tenant);
    }
  }

  /** Whether nothing of a tenant opens here, or not all of it is known yet, whatever the log says. */
  public boolean isClosed(int tenant) {
    // In the order in which they change where it is opened.
    return keys.isClosed(tenant) || opening.contains(tenant);
  }

  /**
   * What {@code read} finds of a tenant. One that the log seals has nothing here.
   *
   * @throws SealedException where the log does not seal it and it is closed here all the same: nobody can tell then what it has
   */
  public <T> T ofTenant(int tenant, Supplier<T> read) {
    requireKnown(tenant);
    T found = read.get();
    requireKnown(tenant);
    return found;
  }

  private void requireKnown(int tenant) {
    if (isClosed(tenant)) {
      Tenant record = log.state().tenants().get(tenant);
      if (record != null && !record.isWithoutKeys()) {
        throw new SealedException("the keys of tenant " + tenant + " are not here yet");
      }
    }
  }

  @Override
  public void close() {
    keys.close();
    secrets.clear();
    metadata.clear();
  }
}
