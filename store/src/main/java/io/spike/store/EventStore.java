package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.RevokedPermission;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyHistory;
import io.spike.store.policy.PolicySet;
import io.spike.store.projection.EntryOpener;
import io.spike.store.projection.OpenedDescriptor;
import io.spike.store.projection.Projections;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Encrypter;
import io.spike.store.proposal.Mutation;
import io.spike.store.rocks.DiskWatch;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantMutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The server's interface to one node's store: the replicated log and, while unsealed, keys, names and values.
 *
 * <p>Thread-safe. Methods that need a key throw {@link SealedException} while the store is sealed, and for a tenant
 * that is unsealed in the log but whose keys this node does not have yet. A read is at least as new as any view that
 * {@link #state()} returned before it.
 */
public final class EventStore implements AutoCloseable {

  private final LogStore log;
  private final Unsealing unsealing;
  private final Projections projections;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;
  private final StoredMetadata notes;
  private final StoredIssuers issuers;
  private final StoredScopes scopes;
  private final MetadataLimits metadataLimits;
  private final ControlProposals control;
  private final RootRotation rootRotation;
  private final TenantRotation tenantRotation;
  private final TenantErasure tenantErasure;
  private final TenantHolders tenantHolders;
  private final PrunableValues prunable;
  private final ExpiredRecords expired;
  private final Accesses accesses;
  private final Backups backups;
  private final TenantParts tenantParts;

  private EventStore(LogStore log) {
    this.log = log;
    this.unsealing = new Unsealing(log);
    this.projections = new Projections(log);
    this.secrets = new StoredSecrets(log, unsealing);
    this.policies = new StoredPolicies(log, unsealing);
    this.notes = new StoredMetadata(log, unsealing);
    this.issuers = new StoredIssuers(log, unsealing, notes);
    this.scopes = new StoredScopes(log, unsealing::open);
    this.metadataLimits = new MetadataLimits(log, unsealing::open);
    this.control = new ControlProposals(log, unsealing);
    this.rootRotation = new RootRotation(log, unsealing::open);
    this.tenantRotation = new TenantRotation(log, unsealing::open);
    this.tenantErasure = new TenantErasure(log, unsealing::open);
    this.tenantHolders = new TenantHolders(log, unsealing);
    this.prunable = new PrunableValues(log, unsealing::open);
    this.expired = new ExpiredRecords(log, unsealing::open);
    this.accesses = new Accesses(log, unsealing::open);
    this.backups = new Backups(log, unsealing::open);
    this.tenantParts = new TenantParts(log, unsealing::open);
    log.follow(unsealing);
    log.follow(projections);
  }

  /**
   * Opens or creates the store in {@code directory}. An {@link IOException} has a one-sentence message that names the
   * directory.
   */
  public static EventStore open(Path directory) throws IOException {
    return open(directory, DiskWatch.NONE);
  }

  public static EventStore open(Path directory, DiskWatch watch) throws IOException {
    return new EventStore(LogStore.open(directory, watch));
  }

  /** The interface that replication drives. */
  public Replica replica() {
    return log;
  }

  /** The log itself, for tools that need no key. */
  public LogStore log() {
    return log;
  }

  /** Asynchronous projections of the log, which may lag. */
  public Projections projections() {
    return projections;
  }

  public ControlProposals control() {
    return control;
  }

  public RootRotation rootRotation() {
    return rootRotation;
  }

  public TenantRotation tenantRotation() {
    return tenantRotation;
  }

  /** Removes the keys and payloads of erased tenants. */
  public TenantErasure tenantErasure() {
    return tenantErasure;
  }

  public TenantHolders tenantHolders() {
    return tenantHolders;
  }

  /** Finds values that have been unreadable for the history period. */
  public PrunableValues prunable() {
    return prunable;
  }

  /** Finds audit records past their tenant's retention period. */
  public ExpiredRecords expired() {
    return expired;
  }

  public StoredMetadata notes() {
    return notes;
  }

  public StoredIssuers issuers() {
    return issuers;
  }

  /** Usage and limits with the metadata of secrets included. */
  public MetadataLimits metadataLimits() {
    return metadataLimits;
  }

  /** Scopes that have their own limits. */
  public StoredScopes scopes() {
    return scopes;
  }

  public Accesses accesses() {
    return accesses;
  }

  public Backups backups() {
    return backups;
  }

  public TenantParts tenantParts() {
    return tenantParts;
  }

  /**
   * Opens the audit index in its own directory. It receives entries once it is registered with {@link #projections()}.
   * The caller owns it and closes it after this store.
   */
  public AuditIndex auditIndex(Path directory, AuditIndex.PolicyOwners owners) throws IOException {
    return AuditIndex.open(directory, log, unsealing::open, owners);
  }

  /** The same with {@link AuditIndex.PolicyOwners#RECORDS_TENANT}. */
  public AuditIndex auditIndex(Path directory) throws IOException {
    return auditIndex(directory, AuditIndex.PolicyOwners.RECORDS_TENANT);
  }

  public LogState state() {
    return log.state();
  }

  public boolean hasPermissionsOf(LogState view) {
    return log.hasPermissionsOf(view);
  }

  /**
   * Checks only the permissions that {@link #allowing} uses for {@code path}: those of the system tenant and of the
   * path's tenant. A change in another tenant therefore does not force a read to be retried.
   */
  public boolean hasPermissionsOf(LogState view, String path) {
    return policies.areThoseOf(view, path);
  }

  /** Completes once the view holds {@code sequence}. */
  public CompletableFuture<@Nullable Void> await(long sequence) {
    return log.await(sequence);
  }

  // ---- keys

  /** Whether keys are in memory and names are known. */
  public boolean isUnsealed() {
    return unsealing.find() != null;
  }

  /**
   * Decrypts all keys and loads all names while the log keeps applying. Does nothing if already unsealed.
   *
   * @param rootKey ownership passes to the store, which closes it if it is wrong
   * @return false if {@code rootKey} matches the key-check value of no open epoch in the applied state, an operator
   *     sealed the cluster, or a key was rotated meanwhile, in which case a retry may succeed
   * @throws IllegalStateException if the cluster is not initialized or the store is corrupt
   */
  public boolean unseal(SecretBytes rootKey) {
    return unsealing.unseal(rootKey);
  }

  /** Wipes all keys and names. */
  public void seal() {
    unsealing.seal();
  }

  /** Whether {@code candidate} is a valid root key for the applied state; constant-time. */
  public boolean isRootKey(SecretBytes candidate) {
    Cluster cluster = log.state().initialized();
    return cluster.openEpochs().stream()
        .anyMatch(epoch -> RootKey.matches(candidate, cluster.clusterId(), epoch.number(), epoch.keyCheck()));
  }

  /** The root key while unsealed; still owned by the store. */
  public SecretBytes rootKey() {
    return unsealing.open().keys().root().key();
  }

  /** The cipher keys of a tenant that this view knows; still owned by the store. */
  public CipherKeys cipherKeys(int tenant) {
    return unsealing.open().keys().cipherOf(tenant)
        .orElseThrow(() -> new SealedException("the cipher keys of tenant " + tenant + " are not loaded"));
  }

  /**
   * Whether this node can decrypt a tenant's data and has loaded all of it. False if the tenant is sealed or its
   * tenant-held key is not here yet.
   */
  public boolean isOpen(int tenant) {
    return !unsealing.open().isClosed(tenant);
  }

  /** Number of entries that this node skips because it cannot decrypt them: at most 1000, 0 while sealed. */
  public int skipped() {
    Unsealed open = unsealing.find();
    return open == null ? 0 : open.skipped().count();
  }

  // ---- writing

  /** The first entry that a caller's request wrote; empty if it wrote none, or the log no longer remembers it. */
  public Optional<Long> firstEntryOf(int tenant, String caller, String requestId) {
    TenantKeys keys = Unsealing.keys(unsealing.open(), tenant);
    return log.firstEntryOf(tenant, keys.actor(caller), keys.request(requestId));
  }

  /**
   * Encrypts one caller's mutations in one tenant into a proposal.
   *
   * @param tenant tenant number; 0 for a {@link TenantMutation}
   * @param requestId as the client sent it
   * @param validUntil nanoseconds since 1970
   * @param authorizedBy the view that the mutations were authorized against
   */
  public byte[] encrypt(int tenant, Caller caller, String requestId, long validUntil, LogState authorizedBy,
      List<Mutation> mutations) {
    return encrypt(tenant, caller, requestId, validUntil, authorizedBy, authorizedBy.largestTenant() + 1, mutations);
  }

  /**
   * Like the other {@code encrypt}, for mutations that create a tenant.
   *
   * @param nextTenant the new tenant's number; the log accepts it only if it leaves no gap
   */
  public byte[] encrypt(int tenant, Caller caller, String requestId, long validUntil, LogState authorizedBy,
      int nextTenant,
      List<Mutation> mutations) {
    Unsealed open = unsealing.open();
    TenantKeys keys = Unsealing.keys(open, tenant);
    Encrypter.Bounds bounds = new Encrypter.Bounds(validUntil, authorizedBy.authorization(tenant),
        authorizedBy.authorization(0));
    return Encrypter.encrypt(open.keys().root(), open.keys(), keys,
        new AtEncryption(log, keys, open.scopes(), authorizedBy, nextTenant), caller, requestId, bounds,
        mutations);
  }

  // ---- policies

  /**
   * The active policy that grants the permission; empty if none does.
   *
   * @param caller SPIFFE ID
   * @param path SPIKE path as the caller sent it, valid or not
   */
  public Optional<ActivePolicy> allowing(String caller, String path, Permission wanted) {
    return policies.allowing(caller, path, wanted);
  }

  public PolicySet policies(int tenant) {
    return policies.of(tenant);
  }

  /** Explains why the active policies allow or deny a request, with the decision that {@link #allowing} makes. */
  public Explanation explain(String caller, String path, Permission wanted) {
    return policies.explain(caller, path, wanted);
  }

  /**
   * The latest change up to {@code sequence} that revoked a policy's grant of this permission; empty if no policy ever
   * granted it. Another policy may still grant it.
   */
  public Optional<RevokedPermission> lost(String caller, String path, Permission wanted, long sequence) {
    return policies.lost(caller, path, wanted, sequence);
  }

  /**
   * Whether any active policy grants the permission at or below {@code place}, a secret or folder path. Also true if
   * that cannot be determined.
   *
   * @param place as sent, valid or not; empty for everywhere
   */
  public boolean allowsWithin(String caller, String place, Permission wanted) {
    return policies.allowsWithin(caller, place, wanted);
  }

  /**
   * The policies whose grants {@code entry} ended: the version that it superseded or deleted, or all of the system
   * tenant's if it closed a tenant to them. Empty if it ended nothing or the ended version is no longer stored.
   */
  public Optional<PolicySet> endedBy(Entry entry) {
    return policies.endedBy(entry);
  }

  /**
   * One version of a policy, active or not; empty if it had not been written by {@code sequence}. For explanations
   * only, never for authorization.
   */
  public Optional<ActivePolicy> policyVersion(int tenant, String name, long version, long sequence) {
    return policies.version(tenant, name, version, sequence);
  }

  /**
   * One page of a policy's history, newest first; see {@link PolicyHistory#of}.
   *
   * @return empty if no policy of that name was ever written, or {@code from} is not one of its entries
   */
  public Optional<PolicyHistory> policyHistory(int tenant, String name, long from, int limit) {
    return policies.history(tenant, name, from, limit);
  }

  // ---- reading

  /** The number of a tenant by name, "" for the system tenant. */
  public Optional<Integer> tenant(String name) {
    return unsealing.open().tenants().number(name);
  }

  /** The name of a tenant by number, "" for the system tenant; empty for an unknown one. */
  public Optional<String> tenantName(int number) {
    return unsealing.open().tenants().name(number);
  }

  /** A tenant's description; empty if it was removed. */
  public TenantDescription describe(Tenant tenant) {
    long entry = tenant.life().described();
    Optional<byte[]> stored = entry == 0 ? Optional.empty() : log.payload(entry, Part.VALUE);
    try {
      return stored.isEmpty()
          ? TenantDescription.NONE
          : TenantDescription.decode(unsealing.open().opener().value(log.requireEntry(entry).header(), stored.get()));
    } catch (UnopenableException e) {
      throw new IllegalStateException("cannot decrypt the description in entry " + entry + ": " + e.getMessage(), e);
    }
  }

  /** A secret's state; empty when nothing was ever written there. */
  public Optional<Secret> secret(int tenant, String path) {
    return secrets.secret(tenant, path);
  }

  /** Whether a version came from another deployment instead of being written here. */
  public boolean isImported(Secret.Version version) {
    return secrets.isImported(version);
  }

  /** A version's value as JSON text (null or an object), which the caller wipes; empty if it was removed. */
  public Optional<byte[]> value(Secret.Version version) {
    return secrets.value(version);
  }

  /** SPIKE paths that begin with {@code prefix}, sorted as strings, as of {@code view}. */
  public List<String> paths(String prefix, LogState view) {
    return secrets.paths(prefix, view.sequence());
  }

  /**
   * The first SPIKE path, as of {@code view}, that begins with {@code prefix} and does not sort before {@code from}.
   * Does not scan the other secrets.
   */
  public Optional<String> firstPath(String prefix, String from, LogState view) {
    return secrets.firstPath(prefix, from, view.sequence());
  }

  /**
   * Whether {@code condition} holds for any SPIKE path that begins with {@code prefix}. Tests paths in order and stops
   * at the first match.
   */
  public boolean anyPath(String prefix, Predicate<String> condition) {
    return secrets.anyPath(prefix, condition);
  }

  /**
   * The store as of an entry. For a sequence in the middle of a proposal's entries, as of the entry before that
   * proposal.
   *
   * @param sequence an entry in the current view
   * @throws IllegalArgumentException for any other sequence
   */
  public Past asOf(long sequence) {
    if (sequence < 1 || sequence > log.state().sequence()) {
      throw new IllegalArgumentException("sequence " + sequence + " is outside the applied range, 1 to "
          + log.state().sequence());
    }
    Header header = log.requireEntry(sequence).header();
    boolean whole = header.ordinal() == header.count() - 1;
    return new Past(this, secrets, policies, whole ? sequence : sequence - header.ordinal() - 1);
  }

  /**
   * The newest sequence whose log time is not after {@code instant}; 0 before the first entry.
   *
   * @param instant nanoseconds since 1970
   * @param view later instants resolve to its newest entry
   */
  public long sequenceAt(long instant, LogState view) {
    return log.sequenceAt(instant, view.sequence());
  }

  /**
   * The descriptor (who, what, why) of the entry at {@code sequence}, with the data to verify its commitment.
   *
   * @return empty if there is no such entry or its descriptor was removed
   */
  public Optional<OpenedDescriptor> descriptor(long sequence) {
    return opened(sequence, Part.DESCRIPTOR, (opener, header, stored) -> opener.openedDescriptor(header, stored));
  }

  /**
   * The policy text that the entry at {@code sequence} wrote, in committed form and with the data to verify the
   * commitment; empty for other entries.
   */
  public Optional<Payload.Opened> policyText(long sequence) {
    return opened(sequence, Part.VALUE, (opener, header, stored) -> opener.policyText(header, stored));
  }

  /** Decrypts one payload of an entry. */
  @FunctionalInterface
  private interface Opening<T> {
    T open(EntryOpener opener, Header header, byte[] stored) throws UnopenableException;
  }

  private <T> Optional<T> opened(long sequence, Part part, Opening<T> opening) {
    Unsealed open = unsealing.open();
    return log.payload(sequence, part).map(stored -> {
      try {
        return opening.open(open.opener(), log.requireEntry(sequence).header(), stored);
      } catch (UnopenableException e) {
        // Missing tenant keys do not mean that the entry is corrupt.
        Unsealing.keys(open, log.requireEntry(sequence).header().tenant());
        throw new IllegalStateException(part + " of entry " + sequence + " cannot be decrypted: " + e.getMessage(), e);
      }
    });
  }

  /** Wipes all keys, flushes and closes. */
  @Override
  public void close() {
    projections.close();
    seal();
    log.close();
  }
}
