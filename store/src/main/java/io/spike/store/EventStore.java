package io.spike.store;

import io.spike.store.compaction.CompactionContext;
import io.spike.store.compaction.Compactor;
import io.spike.store.crypto.SealedException;
import io.spike.store.history.AuditLog;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import io.spike.store.projection.Projections;
import io.spike.store.proposal.Caller;
import io.spike.store.rocks.DiskFaultHook;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One node's store: owns the replicated log and the components that read it and build proposals for it.
 *
 * <p>None of these components returns a key or the value of a secret. Narrow classes such as {@link RootKeyAccess} do,
 * and the build limits their users.
 *
 * <p>Thread-safe. Components that need a key throw {@link SealedException} while the store is sealed, and for a tenant
 * that is unsealed in the log but whose keys this node does not have yet. A read is at least as new as any
 * {@link LogState} that {@link #state()} returned before it.
 */
public final class EventStore implements AutoCloseable {

  private final LogStore log;
  private final SealManager sealManager;
  private final Projections projections;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;
  private final StoredKeys keys;
  private final StoredTenants tenants;
  private final LogHistory history;
  private final RequestProposals requestProposals;
  private final StoredMetadata metadata;
  private final StoredIssuers issuers;
  private final StoredIdBlocks idBlocks;
  private final StoredScopes scopes;
  private final MetadataLimits metadataLimits;
  private final ControlProposals controlProposals;
  private final RootRotation rootRotation;
  private final TenantRotation tenantRotation;
  private final TenantErasure tenantErasure;
  private final TenantHeldKeyManager tenantHeldKeys;
  private final PrunableValues prunableValues;
  private final ExpiredRecords expiredRecords;
  private final AccessRecordCrypto accessRecords;
  private final CompromisedKeys compromisedKeys;
  private final Backups backups;
  private final AuditLog auditLog;
  private final TenantChunks tenantChunks;

  private EventStore(LogStore log) {
    this.log = log;
    this.sealManager = new SealManager(log);
    this.projections = new Projections(log);
    this.secrets = new StoredSecrets(log, sealManager);
    this.policies = new StoredPolicies(log, sealManager);
    this.tenantHeldKeys = new TenantHeldKeyManager(log, sealManager);
    this.keys = new StoredKeys(log, sealManager, tenantHeldKeys);
    this.tenants = new StoredTenants(log, sealManager);
    this.history = new LogHistory(log, sealManager, tenants, secrets, policies);
    this.requestProposals = new RequestProposals(log, sealManager);
    this.metadata = new StoredMetadata(log, sealManager);
    this.issuers = new StoredIssuers(log, sealManager, metadata);
    this.idBlocks = new StoredIdBlocks(sealManager);
    this.scopes = new StoredScopes(log, sealManager::requireUnsealed);
    this.metadataLimits = new MetadataLimits(log, sealManager::requireUnsealed);
    this.controlProposals = new ControlProposals(log, sealManager);
    this.rootRotation = new RootRotation(log, sealManager::requireUnsealed);
    this.tenantRotation = new TenantRotation(log, sealManager::requireUnsealed);
    this.tenantErasure = new TenantErasure(log, sealManager::requireUnsealed);
    this.prunableValues = new PrunableValues(log, sealManager::requireUnsealed);
    this.expiredRecords = new ExpiredRecords(log, sealManager::requireUnsealed);
    this.accessRecords = new AccessRecordCrypto(log, sealManager::requireUnsealed);
    this.auditLog = new AuditLog(log, sealManager::requireUnsealed);
    this.compromisedKeys = new CompromisedKeys(log, sealManager::requireUnsealed);
    this.backups = new Backups(log, sealManager::requireUnsealed, compromisedKeys);
    this.tenantChunks = new TenantChunks(log, sealManager::requireUnsealed);
    log.addApplyListener(sealManager);
    log.addApplyListener(projections);
  }

  /**
   * Opens or creates the store in {@code directory}. An {@link IOException} has a one-sentence message that names the
   * directory.
   */
  public static EventStore open(Path directory) throws IOException {
    return open(directory, DiskFaultHook.NONE);
  }

  public static EventStore open(Path directory, DiskFaultHook faultHook) throws IOException {
    return new EventStore(LogStore.open(directory, faultHook));
  }

  /** Acts as a version that supports feature levels up to {@code maxFeatureLevel}. */
  public static EventStore open(Path directory, int maxFeatureLevel) throws IOException {
    return new EventStore(LogStore.open(directory, maxFeatureLevel));
  }

  /** The interface that replication drives. */
  public Replica replica() {
    return log;
  }

  /** The log itself, which needs no key. */
  public LogStore log() {
    return log;
  }

  /** Asynchronous projections of the log, which may lag. */
  public Projections projections() {
    return projections;
  }

  public SealManager sealManager() {
    return sealManager;
  }

  public StoredKeys keys() {
    return keys;
  }

  public StoredSecrets secrets() {
    return secrets;
  }

  public StoredPolicies policies() {
    return policies;
  }

  public StoredTenants tenants() {
    return tenants;
  }

  public LogHistory history() {
    return history;
  }

  public RequestProposals requestProposals() {
    return requestProposals;
  }

  public ControlProposals controlProposals() {
    return controlProposals;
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

  TenantHeldKeyManager tenantHeldKeys() {
    return tenantHeldKeys;
  }

  /** Finds values that have been unreadable for the history period. */
  public PrunableValues prunableValues() {
    return prunableValues;
  }

  /** Finds audit records past their tenant's retention period. */
  public ExpiredRecords expiredRecords() {
    return expiredRecords;
  }

  public StoredMetadata metadata() {
    return metadata;
  }

  public StoredIdBlocks idBlocks() {
    return idBlocks;
  }

  public TransitKeyCatalog transitKeys() {
    return new TransitKeyCatalog(StoredTransitKeys.of(this));
  }

  public CompromisedKeys compromisedKeys() {
    return compromisedKeys;
  }

  public StoredIssuers issuers() {
    return issuers;
  }

  /** Usage and limits with the metadata of secrets included. */
  public MetadataLimits metadataLimits() {
    return metadataLimits;
  }

  /** Tenant folders that have their own quotas. */
  public StoredScopes scopes() {
    return scopes;
  }

  public AccessRecordCrypto accessRecords() {
    return accessRecords;
  }

  /** The log with its packed and archived entries. */
  public AuditLog auditLog() {
    return auditLog;
  }

  /** For the leader; {@code caller} is this node. */
  public Compactor newCompactor(Caller caller, AuditIndex.PolicyOwners owners, Compactor.Submitter submitter) {
    return new Compactor(new CompactionContext(auditLog, sealManager::requireUnsealed, owners, caller, submitter));
  }

  /** The same with {@link AuditIndex.PolicyOwners#RECORDS_TENANT}. */
  public Compactor newCompactor(Caller caller, Compactor.Submitter submitter) {
    return newCompactor(caller, AuditIndex.PolicyOwners.RECORDS_TENANT, submitter);
  }

  public Backups backups() {
    return backups;
  }

  public TenantChunks tenantChunks() {
    return tenantChunks;
  }

  /**
   * Opens the audit index in its own directory. It receives entries once it is registered with {@link #projections()}.
   * The caller owns it and closes it after this store.
   */
  public AuditIndex auditIndex(Path directory, AuditIndex.PolicyOwners owners) throws IOException {
    return AuditIndex.open(directory, auditLog, sealManager::requireUnsealed, owners);
  }

  /** The same with {@link AuditIndex.PolicyOwners#RECORDS_TENANT}. */
  public AuditIndex auditIndex(Path directory) throws IOException {
    return auditIndex(directory, AuditIndex.PolicyOwners.RECORDS_TENANT);
  }

  /** The log's newest position and in-memory state, as readers see them. */
  public LogState state() {
    return log.state();
  }

  /** Wipes all keys, flushes and closes. */
  @Override
  public void close() {
    projections.close();
    sealManager.seal();
    log.close();
  }
}
