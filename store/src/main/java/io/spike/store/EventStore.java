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
 * One node's store as its server sees it: the replicated log, and, while unsealed, keys, names and values.
 *
 * <p>Thread-safe. Whatever needs a key throws {@link SealedException} while the store is sealed, and so does what is asked about a tenant
 * that the log does not seal and whose keys are not here yet. A read reflects at least the view that {@link #state()} gave before it.
 */
public final class EventStore implements AutoCloseable {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final Unsealing unsealing;
  private final Projections projections;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;
  private final StoredMetadata notes;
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

  /** Opens or creates the store in {@code directory}; throws {@link IOException} with one sentence that names it. */
  public static EventStore open(Path directory) throws IOException {
    return open(directory, DiskWatch.NONE);
  }

  /** As {@link #open(Path)}; {@code watch} sees every change of its files. */
  public static EventStore open(Path directory, DiskWatch watch) throws IOException {
    return new EventStore(LogStore.open(directory, watch));
  }

  /** What replication drives. */
  public Replica replica() {
    return log;
  }

  /** The log itself, for tools that need no key. */
  public LogStore log() {
    return log;
  }

  /** What is derived from the log beside it, and may lag. */
  public Projections projections() {
    return projections;
  }

  /** What nodes propose to run the cluster. */
  public ControlProposals control() {
    return control;
  }

  /** The steps of a rotation of the root key. */
  public RootRotation rootRotation() {
    return rootRotation;
  }

  /** The steps of rotations of tenants' keys. */
  public TenantRotation tenantRotation() {
    return tenantRotation;
  }

  /** The steps by which erased tenants lose keys and payloads. */
  public TenantErasure tenantErasure() {
    return tenantErasure;
  }

  /** Tenants whose keys open by a key of their holders alone. */
  public TenantHolders tenantHolders() {
    return tenantHolders;
  }

  /** What no reader was given for the history time. */
  public PrunableValues prunable() {
    return prunable;
  }

  /** Records that are older than their tenant keeps them. */
  public ExpiredRecords expired() {
    return expired;
  }

  /** What is kept beside secrets. */
  public StoredMetadata notes() {
    return notes;
  }

  /** Usage and limits with the metadata of secrets included. */
  public MetadataLimits metadataLimits() {
    return metadataLimits;
  }

  /** Parts of tenants that have limits of their own. */
  public StoredScopes scopes() {
    return scopes;
  }

  /** What nodes answered. */
  public Accesses accesses() {
    return accesses;
  }

  /** Copies of all of it, in files. */
  public Backups backups() {
    return backups;
  }

  /** Tenants on their way to another cluster. */
  public TenantParts tenantParts() {
    return tenantParts;
  }

  /**
   * An index of who did what, in a directory of its own. It is told of the log once it is given to {@link #projections()}, and stays
   * with the caller, who closes it after this.
   */
  public AuditIndex auditIndex(Path directory, AuditIndex.PolicyOwners owners) throws IOException {
    return AuditIndex.open(directory, log, unsealing::open, owners);
  }

  /** The same with {@link AuditIndex.PolicyOwners#RECORDS_TENANT}. */
  public AuditIndex auditIndex(Path directory) throws IOException {
    return auditIndex(directory, AuditIndex.PolicyOwners.RECORDS_TENANT);
  }

  /** The newest view. */
  public LogState state() {
    return log.state();
  }

  /** As {@link LogStore#rightsAreThoseOf(LogState)}. */
  public boolean rightsAreThoseOf(LogState view) {
    return log.rightsAreThoseOf(view);
  }

  /**
   * The same of the rights alone that {@link #allowing} takes for {@code path}: those of the system tenant, and of the tenant
   * that it is in. So nobody reads again because rights of another tenant changed.
   */
  public boolean rightsAreThoseOf(LogState view, String path) {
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
   * Opens all keys and learns all names; the log goes on meanwhile. Does nothing when unsealed already.
   *
   * @param rootKey taken over, closed if it is not the right one
   * @return false when {@code rootKey} matches the key-check value of no open epoch of the applied state, an operator
   *     sealed the cluster, or a key was rotated meanwhile: then another attempt may do
   * @throws IllegalStateException when the cluster is not initialized, or the store is damaged
   */
  public boolean unseal(SecretBytes rootKey) {
    return unsealing.unseal(rootKey);
  }

  /** Wipes all keys and names. */
  public void seal() {
    unsealing.seal();
  }

  /** Whether {@code candidate} is a root key that opens the applied state; constant-time. */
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
        .orElseThrow(() -> new SealedException("the cipher keys of tenant " + tenant + " are not open"));
  }

  /** Whether what a tenant has opens here, and all of it is known: not where it is sealed, or the key of its holders is not here yet. */
  public boolean isOpen(int tenant) {
    return !unsealing.open().isClosed(tenant);
  }

  /** How many entries do not open, so that this node does without them: 1000 at most, 0 while sealed. */
  public int leftOut() {
    Unsealed open = unsealing.find();
    return open == null ? 0 : open.leftOut().count();
  }

  // ---- writing

  /**
   * Encrypts wishes of one caller in one tenant into a proposal.
   *
   * @param tenant number; that of a {@link TenantMutation} is 0
   * @param requestId as the client sent it
   * @param validUntil nanoseconds since 1970
   * @param authorizedBy the view whose rights allowed the wish
   */
  public byte[] encrypt(int tenant, Caller caller, String requestId, long validUntil, LogState authorizedBy,
      List<Mutation> mutations) {
    return encrypt(tenant, caller, requestId, validUntil, authorizedBy, authorizedBy.largestTenant() + 1, mutations);
  }

  /**
   * As the other {@code encrypt}.
   *
   * @param nextTenant the number of a tenant that the wishes create; the log takes it where no other is missing before it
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
   * The policy in force that allows it; empty when none does.
   *
   * @param caller SPIFFE ID
   * @param path SPIKE path as the caller sent it, valid or not
   */
  public Optional<ActivePolicy> allowing(String caller, String path, Permission wanted) {
    return policies.allowing(caller, path, wanted);
  }

  /** The policies in force of a tenant. */
  public PolicySet policies(int tenant) {
    return policies.of(tenant);
  }

  /** Why policies in force do or do not allow something, with the decision that {@link #allowing} makes. */
  public Explanation explain(String caller, String path, Permission wanted) {
    return policies.explain(caller, path, wanted);
  }

  /**
   * The newest change up to {@code sequence} that took away what a policy had allowed; empty where none ever had. Another policy may
   * have gone on allowing it.
   */
  public Optional<RevokedPermission> lost(String caller, String path, Permission wanted, long sequence) {
    return policies.lost(caller, path, wanted, sequence);
  }

  /**
   * Whether any policy in force allows it at {@code place}, the path of a secret or of a folder, or anywhere below; so it is where
   * nobody can tell.
   *
   * @param place as sent, valid or not; empty for everywhere
   */
  public boolean allowsWithin(String caller, String place, Permission wanted) {
    return policies.allowsWithin(caller, place, wanted);
  }

  /**
   * The policies that allow no more what they allowed until {@code entry}, one of the log: the version that it ended, or all of the
   * system tenant's in a tenant that it closed to them. Empty where it ended nothing, or what it ended is not kept.
   */
  public Optional<PolicySet> endedBy(Entry entry) {
    return policies.endedBy(entry);
  }

  /**
   * One version of a policy, in force or not; empty when none of that number was written up to {@code sequence}. It
   * explains, it decides nothing.
   */
  public Optional<ActivePolicy> policyVersion(int tenant, String name, long version, long sequence) {
    return policies.version(tenant, name, version, sequence);
  }

  /**
   * What happened to a policy, newest first, a page of it; see {@link PolicyHistory#of}.
   *
   * @return empty when nothing was ever written under that name, or {@code from} is not an entry about it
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

  /** What people say of a tenant; nothing where that was removed. */
  public TenantDescription describe(Tenant tenant) {
    long entry = tenant.life().described();
    Optional<byte[]> stored = entry == 0 ? Optional.empty() : log.payload(entry, Part.VALUE);
    try {
      return stored.isEmpty()
          ? TenantDescription.NONE
          : TenantDescription.decode(unsealing.open().opener().value(log.requireEntry(entry).header(), stored.get()));
    } catch (UnopenableException e) {
      throw new IllegalStateException("the description of entry " + entry + " does not open: " + e.getMessage(), e);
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

  /**
   * The value of a version: JSON text, null or an object; the caller wipes it.
   *
   * @return empty when the value was removed from the log
   */
  public Optional<byte[]> value(Secret.Version version) {
    return secrets.value(version);
  }

  /** SPIKE paths that begin with {@code prefix}, sorted as strings, as of {@code view}. */
  public List<String> paths(String prefix, LogState view) {
    return secrets.paths(prefix, view.sequence());
  }

  /**
   * The first SPIKE path, as of {@code view}, that begins with {@code prefix} and is not before {@code from}: finding it takes no
   * longer the more secrets there are.
   */
  public Optional<String> firstPath(String prefix, String from, LogState view) {
    return secrets.firstPath(prefix, from, view.sequence());
  }

  /** Whether {@code condition} holds for any SPIKE path that begins with {@code prefix}; asked in order, until it does. */
  public boolean anyPath(String prefix, Predicate<String> condition) {
    return secrets.anyPath(prefix, condition);
  }

  /**
   * The store as of an entry, or, inside a proposal's run of entries, as of the entry before that run.
   *
   * @param sequence of an entry that the view holds
   * @throws IllegalArgumentException for any other
   */
  public Past asOf(long sequence) {
    if (sequence < 1 || sequence > log.state().sequence()) {
      throw new IllegalArgumentException("sequence " + sequence + " is not among those applied, 1 to "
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
   * @param view whose newest entry is what every later instant means
   */
  public long sequenceAt(long instant, LogState view) {
    return log.sequenceAt(instant, view.sequence());
  }

  /**
   * Who, what and why of the entry at {@code sequence}, with what proves it.
   *
   * @return empty when there is no such entry, or its descriptor was removed
   */
  public Optional<OpenedDescriptor> descriptor(long sequence) {
    return opened(sequence, Part.DESCRIPTOR, (opener, header, stored) -> opener.openedDescriptor(header, stored));
  }

  /** What the policy says that the entry at {@code sequence} brought, as committed to, with what proves it; of no other entry. */
  public Optional<Payload.Opened> policyText(long sequence) {
    return opened(sequence, Part.VALUE, (opener, header, stored) -> opener.policyText(header, stored));
  }

  /** Opens a part of an entry. */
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
        // Without the tenant's keys nothing is wrong with the entry.
        Unsealing.keys(open, log.requireEntry(sequence).header().tenant());
        throw new IllegalStateException(part + " of entry " + sequence + " does not open: " + e.getMessage(), e);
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
