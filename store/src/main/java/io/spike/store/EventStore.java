package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import io.spike.store.projection.Projections;
import io.spike.store.rocks.DiskWatch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * One node's store: owns the replicated log and the components that read it and build proposals for it.
 *
 * <p>Thread-safe. Components that need a key throw {@link SealedException} while the store is sealed, and for a tenant
 * that is unsealed in the log but whose keys this node does not have yet. A read is at least as new as any view that
 * {@link #state()} returned before it.
 */
public final class EventStore implements AutoCloseable {

  private final LogStore log;
  private final Unsealing unsealing;
  private final Projections projections;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;
  private final StoredKeys keys;
  private final StoredTenants tenants;
  private final LogHistory history;
  private final RequestProposals requests;
  private final StoredMetadata metadata;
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
  private final TenantChunks tenantChunks;

  private EventStore(LogStore log) {
    this.log = log;
    this.unsealing = new Unsealing(log);
    this.projections = new Projections(log);
    this.secrets = new StoredSecrets(log, unsealing);
    this.policies = new StoredPolicies(log, unsealing);
    this.keys = new StoredKeys(log, unsealing);
    this.tenants = new StoredTenants(log, unsealing);
    this.history = new LogHistory(log, unsealing, tenants, secrets, policies);
    this.requests = new RequestProposals(log, unsealing);
    this.metadata = new StoredMetadata(log, unsealing);
    this.issuers = new StoredIssuers(log, unsealing, metadata);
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
    this.tenantChunks = new TenantChunks(log, unsealing::open);
    log.addFollower(unsealing);
    log.addFollower(projections);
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

  /** The log itself, which needs no key. */
  public LogStore log() {
    return log;
  }

  /** Asynchronous projections of the log, which may lag. */
  public Projections projections() {
    return projections;
  }

  public Unsealing unsealing() {
    return unsealing;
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

  public RequestProposals requests() {
    return requests;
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

  public StoredMetadata metadata() {
    return metadata;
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

  public TenantChunks tenantChunks() {
    return tenantChunks;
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

  /** The newest published view. */
  public LogState state() {
    return log.state();
  }

  /** Wipes all keys, flushes and closes. */
  @Override
  public void close() {
    projections.close();
    unsealing.seal();
    log.close();
  }
}
