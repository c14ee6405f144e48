package io.spike.nexus;

import io.spike.api.BuildVersion;
import io.spike.api.Limits;
import io.spike.api.ProblemCode;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.StandardError;
import io.spike.identity.ServerCertificate;
import io.spike.identity.SvidSource;
import io.spike.identity.http.ListenAddress;
import io.spike.identity.http.MtlsServer;
import io.spike.identity.http.PlainServer;
import io.spike.identity.http.TlsProvider;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.admission.TenantGrowth;
import io.spike.nexus.admission.WriteAdmission;
import io.spike.nexus.api.probe.ProbeHandler;
import io.spike.nexus.api.spike.AuditStorageRoutes;
import io.spike.nexus.api.spike.BackupRoutes;
import io.spike.nexus.api.spike.ClusterRoutes;
import io.spike.nexus.api.spike.MoveRoutes;
import io.spike.nexus.api.spike.SpikeApi;
import io.spike.nexus.api.spike.UpgradeRoutes;
import io.spike.nexus.api.vault.VaultKvApi;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.audit.DenialRecorder;
import io.spike.nexus.backup.AuditArchives;
import io.spike.nexus.backup.BackupDeletion;
import io.spike.nexus.backup.BackupRequests;
import io.spike.nexus.backup.BackupSpool;
import io.spike.nexus.backup.BackupTask;
import io.spike.nexus.check.NodeChecks;
import io.spike.nexus.check.PolicyCheck;
import io.spike.nexus.check.RotationCheck;
import io.spike.nexus.checkpoint.BackupCheckpoints;
import io.spike.nexus.checkpoint.CheckpointTask;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.cluster.ClusterStatusCollector;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.cluster.DiskReserveTask;
import io.spike.nexus.cluster.DiskSpaceTask;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.cluster.NodeProgress;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.cluster.PeerStatusCache;
import io.spike.nexus.cluster.ScalingTask;
import io.spike.nexus.cluster.ZoneTask;
import io.spike.nexus.comparison.ReplicaComparisonTask;
import io.spike.nexus.comparison.ReplicaComparisons;
import io.spike.nexus.config.ClusterMember;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.erasure.ErasureTask;
import io.spike.nexus.erasure.IndexCompactionTask;
import io.spike.nexus.erasure.PruningTask;
import io.spike.nexus.erasure.RetentionTask;
import io.spike.nexus.feature.AuditFeature;
import io.spike.nexus.feature.AuthFeature;
import io.spike.nexus.feature.CipherFeature;
import io.spike.nexus.feature.KeyFeature;
import io.spike.nexus.feature.NodeContext;
import io.spike.nexus.feature.PolicyFeature;
import io.spike.nexus.feature.SecretFeature;
import io.spike.nexus.feature.TenantFeature;
import io.spike.nexus.freeze.ClaimConfirmation;
import io.spike.nexus.freeze.MoveCancellation;
import io.spike.nexus.freeze.MoveStart;
import io.spike.nexus.http.BoringSsl;
import io.spike.nexus.http.ConsoleHandler;
import io.spike.nexus.http.Router;
import io.spike.nexus.incident.IncidentMonitor;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.AllowingPolicyFinder;
import io.spike.nexus.journal.AccessJournal;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.journal.JournalLossCheck;
import io.spike.nexus.journal.JournalMarkers;
import io.spike.nexus.journal.JournalTask;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.metrics.ExpiryMetrics;
import io.spike.nexus.metrics.Metrics;
import io.spike.nexus.metrics.StorageMetrics;
import io.spike.nexus.metrics.TenantCountMetric;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.policy.TrustedDomains;
import io.spike.nexus.seal.BootstrapVerifier;
import io.spike.nexus.seal.LeaderKeyTask;
import io.spike.nexus.seal.RootKeyRestorer;
import io.spike.nexus.seal.RootRotations;
import io.spike.nexus.seal.TenantKeyShards;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.seal.UnsealLoop;
import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.nexus.secret.UnfinishedRotations;
import io.spike.nexus.shipping.BatchBuffer;
import io.spike.nexus.shipping.ContinuousBackup;
import io.spike.nexus.storage.AuditStorage;
import io.spike.nexus.storage.CompactionTask;
import io.spike.nexus.storage.FlushTask;
import io.spike.nexus.storage.InitialStorageTask;
import io.spike.nexus.storage.SpaceReclaimTask;
import io.spike.nexus.storage.StorageMonitor;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.TaskFailures;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.ScopeUsageTask;
import io.spike.nexus.tenant.TenantErasureTask;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.upgrade.UpgradeChecks;
import io.spike.nexus.upgrade.Upgrades;
import io.spike.raft.RaftNode;
import io.spike.raft.Recovery;
import io.spike.raft.model.Halt;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.history.SegmentArchive;
import io.spike.store.index.AuditIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One secret store server: creates and connects all its components. Starts the store, Raft, unsealing, the periodic
 * tasks and HTTP in that order, and closes them in reverse. Thread-safe.
 */
public final class NexusNode implements AutoCloseable {

  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(NexusNode.class);
  private static final Duration MAX_RAFT_CONNECTION = Duration.ofMinutes(15);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final StartedComponents components;
  private final EventStore store;
  private final RaftNode raft;
  private final NodeState state;
  private final Journal journal;
  private final Optional<ScalingTask> scaling;
  private final SpikeApi spikeApi;
  private final IncidentMonitor incidentMonitor;
  private final List<RunningTask> metricScans = new ArrayList<>();
  private final MtlsServer http;
  private final Optional<MtlsServer> vaultHttp;
  private final Optional<PlainServer> healthServer;

  /**
   * Starts a node without waiting for a leader or the root key. Damaged files are repaired first, which blocks for as
   * long as other nodes are needed.
   *
   * @param identity not closed by the node
   * @param auditStream receives every completed request
   * @throws IOException naming the directory, file or address at fault; nothing is left running
   */
  public static NexusNode start(NexusConfig config, SvidSource identity, AuditStream auditStream) throws IOException {
    return start(config, identity, auditStream, FeatureLevel.NEWEST, settings -> settings, InstantSource.system());
  }

  /** For tests, in which a lower {@code maxFeatureLevel} stands for an earlier release. */
  static NexusNode start(NexusConfig config, SvidSource identity, AuditStream auditStream, int maxFeatureLevel,
      UnaryOperator<RaftSettings> adjustSettings, InstantSource clock) throws IOException {
    StartedComponents components = new StartedComponents();
    TaskFailures taskFailures = new TaskFailures(clock);
    try {
      return taskFailures.track(
          () -> new NexusNode(config, identity, auditStream, maxFeatureLevel, adjustSettings, clock, components,
              taskFailures));
    } catch (IOException | RuntimeException e) {
      components.close();
      throw e;
    }
  }

  private NexusNode(NexusConfig config, SvidSource identity, AuditStream auditStream, int maxFeatureLevel,
      UnaryOperator<RaftSettings> adjustSettings, InstantSource clock, StartedComponents components,
      TaskFailures taskFailures)
      throws IOException {
    this.components = components;
    ClusterMember self = config.self();
    String id = identity.current().id().toString();
    RaftSettings settings = adjustSettings.apply(raftSettings(config, identity));

    Optional<TlsProvider> nativeTls = config.logins().nativeTls() ? BoringSsl.load() : Optional.empty();
    ServerCertificate.Files certificateFiles = config.logins().certificate();
    Optional<ServerCertificate> certificate = certificateFiles == null
        ? Optional.empty()
        : Optional.of(ServerCertificate.load(certificateFiles, nativeTls.isPresent()));

    // The store, repaired first if it is damaged.
    requireFreePorts(config);
    RaftNode.checkDirectoryOwner(settings);
    // Recovery can take long, and a liveness probe must not kill the node meanwhile.
    ProbeHandler probes = new ProbeHandler();
    healthServer = config.healthBind() == null
        ? Optional.empty()
        : Optional.of(components.add(PlainServer.start("nexus-health", config.healthBind(), probes)));
    BackupSpool.clear(directory(config, "backup"));
    store = components.add(new Recovery(settings, identity, config.roles()::isNexus, config.statefulSet() != null)
        .open(new StoreFiles(directory(config, "store"))));
    store.log().onDamage(damage -> RaftNode.haltOnStoreDamage(settings, damage));
    requireFreePorts(config);
    Optional<SegmentArchive> archive = AuditArchives.open(config);
    archive.ifPresent(store.auditLog()::useArchive);
    state = new NodeState(self, config.members(), store, clock, BuildVersion.CURRENT, config.zones().own());
    state.setUpgradeSettings(maxFeatureLevel, config.upgradeHold());

    AuditIndex index = components
        .add(store.auditIndex(directory(config, "audit"), AllowingPolicyFinder.policyOwners(store)));

    TenantGrowth growth = TenantGrowth.track(store.log());
    BatchBuffer unshipped = BatchBuffer.attach(store.log(), config.backups());

    // Raft, and the readers and writers that use it.
    ReplicaComparisons comparisons = new ReplicaComparisons(self.name(), () -> raft().members(),
        ThreadLocalRandom.current().nextLong(), () -> store.state().raftPosition().index());
    store.log().setComparisonListener(comparisons::onPointReached);
    TransferCandidates candidates = new TransferCandidates(
        peer -> NodeStatus.decode(peer.status()).leaderPriority(config.zones().preferredLeaderZone()));
    raft = components.add(RaftNode.start(settings, store.replica(), identity,
        config.roles()::isNexus, () -> state.status().encode(), candidates));
    // Closed after everything that writes.
    ContinuousBackup continuous = components.add(new ContinuousBackup(store, raft, config.backups(), unshipped));
    state.useHistory(raft);
    state.useCatchUpProgress(raft::catchUpProgress);
    state.useIdentity(identity);
    PeerStatusCache peers = components.add(new PeerStatusCache(raft));
    state.usePeerAddresses(peers);
    DiskReserve reserve = new DiskReserve(config.dataDirectory());
    state.useDiskReserve(components.add(new DiskReserveTask(raft, peers, reserve, store.log())));
    components.add(new FlushTask(store.log(), () -> !reserve.isNear()));

    // Projections. They stop receiving entries before Raft, and with it the log, closes.
    components.add(store.projections()).add(index);
    LogReader reader = new LogReader(store, deadline -> raft.confirmRead(raft.shortenDeadlineIfLeaderless(deadline)),
        clock);
    reader.setBackupBarrier(continuous);
    // Deadlines always follow the system's clock.
    LogWriter writer = new LogWriter(store,
        (proposal, deadline) -> raft.submit(proposal, raft.shortenDeadlineIfLeaderless(deadline)),
        InstantSource.system(),
        reader::catchUp);
    WriteAdmission admission = new WriteAdmission(store, reader::catchUp, growth, state::quorumDiskSpace);
    writer.setGate(admission);
    RunningTask allowances = admission.startAging();
    components.<AutoCloseable>add(allowances::stop);

    // Audit records. The journal keeps records of reads on this node's disk until they are in the log.
    JournalMarkers markers = components.add(JournalMarkers.open(directory(config, "journal")));
    DenialRecorder denials = components
        .add(new DenialRecorder(store, writer, clock, self.name(), id, directory(config, "journal")));
    journal = components.add(Journal.open(directory(config, "journal"), clock,
        tenant -> store.log().accessRecordProgress(tenant, self.name()).processStart()));
    state.useNodeProgress(NodeProgress.watch(raft, journal));
    RecordingMode.TenantModeLookup modes = tenant -> RecordingMode.of(store.state(), tenant);
    JournalTask journalTask = components.add(new JournalTask(journal, store, writer, clock, self.name(), id, modes,
        new JournalLossCheck(markers, store, reader::catchUp, self.name())));
    JournalDrain drain = new JournalDrain(store, raft, journalTask);

    // The root key: from the Keepers (servers that each hold one shard of it), or from recovery shards.
    KeeperClient keepers = components.add(new KeeperClient(identity, config.roles(), config.keepers()));
    keepers.identifyHistory(store.log()::shortHistoryId);
    ShardCollector collector = components.add(BootstrapVerifier.newShardCollector(store, keepers, config.threshold()));
    UnsealLoop unsealing = components.add(new UnsealLoop(store, reader, collector));
    TenantKeyShards tenantKeyShards = components.add(new TenantKeyShards(store, raft, reader, writer, id));
    RootKeyRestorer restorer = components.add(new RootKeyRestorer(store, raft, reader, writer, tenantKeyShards));
    CheckpointTask checkpoints = components.add(new CheckpointTask(store, raft, clock, id));
    store.backups().setCheckpointRecorder(new BackupCheckpoints(store, writer, id));
    raft.setTaskHandler(request -> {
      if (JournalDrain.isDrainRequest(request)) {
        return drain.handleDrainRequest(request);
      }
      if (CheckpointTask.isPeerRequest(request)) {
        return checkpoints.handlePeerRequest(request);
      }
      return ContinuousBackup.isPeerRequest(request)
          ? continuous.handlePeerRequest(request)
          : restorer.handlePeerRequest(request);
    });

    // Periodic tasks.
    RootRotations rotations = new RootRotations(store, writer, keepers, config.threshold(), clock,
        config.rootRotationInterval(), id);
    TenantRotations tenantRotations = new TenantRotations(store, writer, clock, config.tenantRotationInterval(),
        TenantRotations.MAX_ENTRIES, id);
    LeaderKeyTask leaderTask = components
        .add(new LeaderKeyTask(store, raft, keepers, rotations, tenantRotations, config.keeperUpdateInterval(), id));
    DiskSpaceTask disk = components.add(new DiskSpaceTask(raft, candidates, config.dataDirectory(), store.log()));
    state.useDiskForecast(disk);
    SpaceReclaimTask reclaim = components.add(new SpaceReclaimTask(store.log(), index, raft, reserve));
    ZoneTask zones = components.add(new ZoneTask(store, raft, config.zones(), config.threshold()));
    Upgrades upgrades = new Upgrades(store, raft, reader, writer);
    writer.setRequiredUpgradeAction(level -> upgrades.requiredAction(level, peers.reports()));
    RunningTask finalization = upgrades.startAutomaticFinalization(id);
    components.<AutoCloseable>add(finalization::stop);
    Membership membership = new Membership(store, raft, candidates, reader, writer, state, drain);
    scaling = Optional.ofNullable(config.statefulSet())
        .map(statefulSet -> components.add(new ScalingTask(statefulSet, raft, membership, id)));
    InitialStorageTask initialStorage = components.add(new InitialStorageTask(store, reader, writer, config, id));
    ErasureTask erasure = components
        .add(new ErasureTask(store, raft, self.name(), config.erasureInterval(), reclaim.rewriteRunner()));
    components.add(new TenantErasureTask(store, raft, writer, () -> raft().members(), id));
    ScopeUsageTask scopeUsage = components.add(new ScopeUsageTask(store, raft, writer, id));
    components.add(new PruningTask(store, raft, writer, config.pruningDelay(), id));
    components.add(new RetentionTask(store, raft, writer, config.pruningDelay(), id));
    CompactionTask compaction = components
        .add(new CompactionTask(store, raft, writer, clock, config.pruningDelay(), id));
    components.add(new IndexCompactionTask(index, config.erasureInterval()));
    components.add(new ReplicaComparisonTask(store, raft, comparisons, clock, comparisonSettings(config.comparison())));

    // Status and metrics.
    StorageMonitor storage = components
        .add(new StorageMonitor(store, raft, reserve, archive.isPresent(), compaction::problem));
    state.attach(new NodeState.Components(() -> Optional.of(raft.status()), unsealing::sealedReason,
        restorer::progress, erasure::mustNotServeReason,
        () -> Stream.of(NodeProblem.of(ProblemCode.REPLICAS_DIFFER, comparisons.dispute()),
            NodeProblem.of(ProblemCode.KEEPER_INVALID_SHARD, leaderTask.describeWrongShards()),
            NodeProblem.of(ProblemCode.ZONE_INDISPENSABLE, zones.warning()),
            NodeProblem.of(ProblemCode.DISK_LOW, disk.warning()),
            NodeProblem.of(ProblemCode.AUDIT_STORAGE, storage.warning()),
            NodeProblem.of(ProblemCode.SCALING_BLOCKED, scaling.flatMap(ScalingTask::warning)),
            NodeProblem.of(ProblemCode.SERVER_CERTIFICATE_UNUSABLE, certificate.flatMap(ServerCertificate::warning)))
            .flatMap(Optional::stream).toList(),
        () -> leaderTask.keepers().or(unsealing::keepers), journal::backlog, auditStream::dropped,
        disk::freeBytes, raft::clockOffsets, () -> raft.members().size()));

    BackupSpool backups = BackupSpool.open(directory(config, "backup"), store,
        Math.max(settings.freeSpaceMin(), reserve.bytes()));
    BackupTask backupTask = components
        .add(new BackupTask(store, raft, backups, config.backups(), directory(config, "known-backups"), continuous));

    components.<AutoCloseable>add(ClaimConfirmation.start(store, raft, backupTask)::stop);
    ClusterStatusCollector clusterStatus = new ClusterStatusCollector(state, raft, keepers,
        comparisons::describeDivergence,
        backupTask::status, store.log(), upgrades::localStatus, continuous::status, config.acceptedProblems());

    // Services.
    OperatorGrants grants = new OperatorGrants(store, reader, writer, clock);
    Authorizer authorizer = new Authorizer(config.roles(), policies(config), grants);
    NodeContext node = new NodeContext(config, id, store, raft, reader, writer, clock,
        new Tenants(store, reader, writer, config.autoCreateTenants()), new CheckpointWaiter(store, checkpoints));
    AuditFeature auditing = new AuditFeature(node, index);
    SecretFeature secrets = new SecretFeature(node, auditing);
    AuthFeature auth = new AuthFeature(node, identity);
    RotationCheck rotationCheck = new RotationCheck(store, raft, new MetadataReader(store, clock), clock);
    components.<AutoCloseable>add(rotationCheck.task().start()::stop);
    TrustedDomains domains = new TrustedDomains(() -> identity.current().bundles().keySet(), auth.callers());
    PolicyCheck policyCheck = new PolicyCheck(store, raft, domains);
    components.<AutoCloseable>add(policyCheck.task().start()::stop);
    NodeChecks checks = new NodeChecks(state,
        new NodeChecks.Sources(identity, certificate, keepers, backupTask, continuous, zones, rotationCheck,
            policyCheck,
            auth::unreachableKeySets, taskFailures));
    components.<AutoCloseable>add(checks.task().start()::stop);
    state.useChecks(checks::problems);
    AccessRules accessRules = new AccessRules(store, authorizer, auth.callers(),
        new SecretBindingLookup(store, node.newMetadataReader()));
    PolicyFeature policies = new PolicyFeature(node, auditing, accessRules, domains);
    TenantFeature tenants = new TenantFeature(node);
    RunningTask keyRefresh = auth.startKeyRefresh();
    components.<AutoCloseable>add(keyRefresh::stop);
    IncidentServices incidents = components
        .add(auditing.startIncidents(accessRules, auth, drain::flushAll, admission::hasRoomForNodeWrites));
    incidentMonitor = incidents.monitor;
    spikeApi = new SpikeApi(Stream.of(secrets.routes(), policies.routes(incidents), auth.routes(incidents.incidents),
        CipherFeature.routes(node, tenantRotations),
        auditing.routes(accessRules, tenants, incidents),
        tenants.routes(secrets, policies, auth, grants, scopeUsage, identity),
        KeyFeature.routes(node, keepers, collector, unsealing, restorer, rotations, tenantRotations, tenants,
            initialStorage,
            maxFeatureLevel),
        UpgradeRoutes.of(upgrades, new UpgradeChecks(store, reader, upgrades, auth.issuers())),
        AuditStorageRoutes.of(new AuditStorage(store.log(), reader, writer, archive, storage)),
        ClusterRoutes.of(state, clusterStatus, membership),
        MoveRoutes.of(new MoveStart(store, reader, writer, continuous, drain,
            new UnfinishedRotations(store, node.newMetadataReader()), config.backups().target()),
            new MoveCancellation(store, reader, writer, backupTask::catalog)),
        BackupRoutes.of(new BackupRequests(store, raft, reader, backups),
            new BackupDeletion(store, reader, backupTask)))
        .flatMap(List::stream).toList());
    Metrics metrics = new Metrics(state, store, identity, config.dataDirectory());
    metrics.registerProblems(() -> clusterStatus.findProblems(peers.reports()), config.acceptedProblems());
    metrics.registerZones(zones::warning);
    metrics.registerDroppedLogMessages(StandardError::dropped);
    metrics.registerStorage(new StorageMetrics(state, store.log(), reserve, storage));
    metrics.registerQuorumRounds(reader::quorumRounds);
    ExpiryMetrics expiry = new ExpiryMetrics(new ExpirationScanner(store, node.newMetadataReader()),
        RunCondition.unsealedLeader(store, raft));
    metrics.registerExpiry(expiry);
    startMetricScan(expiry.task());
    monitorIncidents(metrics);
    if (!config.backups().target().isEmpty()) {
      metrics.registerBackups(backupTask::health, continuous::status);
    }
    certificate.ifPresent(served -> {
      metrics.registerServerCertificate(served);
      RunningTask reloading = PeriodicTask.every("server-certificate", CERTIFICATE_CHECK_INTERVAL, served::reload)
          .start();
      components.<AutoCloseable>add(reloading::stop);
    });
    VaultKvApi vault = new VaultKvApi(state, secrets.service(), auth.tokens(), auth.svids(), auth.logins(),
        auth.loopbackLogins(),
        auth.issuers(), auth.secretIds(), auth.chain(), new MountResolver(store, reader), CipherFeature.transit(node),
        spikeApi.topLevelPathSegments());
    Audit audit = new Audit(denials, new AccessJournal(store, journal, journalTask, modes));
    Router router = new Router(config.isLite() ? List.of(spikeApi) : List.of(vault, spikeApi), auth.chain(), authorizer,
        audit,
        line -> {
          auditStream.tell(line);
          metrics.recordRequest(line);
        }, state, reader::catchUp);

    // Open the ports last, when everything is ready for requests.
    http = components.add(MtlsServer
        .start(MtlsServer.Settings.of("nexus", config.bind(), identity, _ -> true, Limits.MAX_BODY_BYTES)
            .withMaxBlockingTasks(Router.MAX_THREADS),
            router));
    vaultHttp = config.logins().vaultBind() == null || config.isLite()
        ? Optional.empty()
        : Optional.of(components.add(MtlsServer.start(MtlsServer.Settings
            .of("nexus-vault", config.logins().vaultBind(), identity, _ -> true, Limits.MAX_BODY_BYTES)
            .withMaxBlockingTasks(Router.MAX_THREADS).withStrangers(), certificate.orElse(null),
            nativeTls.orElse(null),
            ConsoleHandler.wrap(router.withApis(List.of(vault, spikeApi.forTokenListener())),
                config.logins().console()))));
    // Requests that already wait for the disk cannot be given a response.
    raft.onStepAside(http::closeConnections);
    vaultHttp.ifPresent(server -> raft.onStepAside(server::closeConnections));
    // Closed before the port, which waits for all responses to finish.
    components.add(secrets.watches());
    components.add(probes.attach(state, metrics));
  }

  private void monitorIncidents(Metrics metrics) {
    RunCondition isLeader = RunCondition.unsealedLeader(store, raft);
    TenantCountMetric open = new TenantCountMetric("spike_incidents_open", "Number of a tenant's open incidents.",
        incidentMonitor::scanIncidents, isLeader);
    metrics.register(open);
    startMetricScan(open.task(20));
    // This reads every secret, so it runs only where someone can scrape the result.
    if (healthServer.isPresent()) {
      TenantCountMetric debt = new TenantCountMetric("spike_rotation_debt_secrets",
          "Number of a tenant's secrets in the rotation debt, as an auditor sees it.", incidentMonitor::countDebt,
          isLeader);
      metrics.register(debt);
      startMetricScan(debt.task(100));
    }
  }

  private void startMetricScan(PeriodicTask task) {
    RunningTask scan = task.start();
    metricScans.add(scan);
    components.<AutoCloseable>add(scan::stop);
  }

  /** Recomputes the periodic metrics in the background, so that a test need not wait a minute for them. */
  void wakeMetricScans() {
    metricScans.forEach(RunningTask::wake);
  }

  /**
   * In lite mode, which serves just the cipher API, only roles decide, as in Go SPIKE, which has no policies in that
   * mode.
   */
  private Authorizer.PolicyLookup policies(NexusConfig config) {
    return config.isLite() ? (_, _, _) -> Optional.empty() : store.policies()::findAllowingPolicy;
  }

  /** Checked before Raft starts: a member that joins and then exits could cost the other nodes their leader. */
  private static void requireFreePorts(NexusConfig config) throws IOException {
    ListenAddress.refuseTaken(config.bind());
    if (config.logins().vaultBind() != null) {
      ListenAddress.refuseTaken(config.logins().vaultBind());
    }
  }

  private static ReplicaComparisonTask.Settings comparisonSettings(NexusConfig.Comparison comparison) {
    return new ReplicaComparisonTask.Settings(comparison.interval(), comparison.scrubInterval(),
        comparison.scrubBytesPerSecond());
  }

  private static RaftSettings raftSettings(NexusConfig config, SvidSource identity) throws IOException {
    NexusConfig.RaftLog log = config.raftLog();
    RaftSettings settings = RaftSettings.of(config.cluster(), config.self().name(),
        config.members().stream().map(ClusterMember::raft).toList(), directory(config, "raft"));
    return settings.withConnectionMaxAge(quarterOfSvidLifetime(identity)).withHalt(Halt.PROCESS)
        .withSnapshots(settings.snapshotEveryBytes(), log.snapshotEntries(), log.keptEntries())
        .withSegmentBytes(log.segmentBytes()).withFreeSpaceMin(DiskReserve.START_BYTES)
        .withStallTimeout(log.stallTimeout());
  }

  private static Path directory(NexusConfig config, String name) throws IOException {
    Path directory = config.dataDirectory().resolve(name);
    try {
      Files.createDirectories(config.dataDirectory());
    } catch (IOException e) {
      throw new IOException("cannot use data directory " + config.dataDirectory() + ": " + e, e);
    }
    return directory;
  }

  /**
   * SVIDs are renewed at half their lifetime. A connection, plus half its age as grace, must close within the other
   * half.
   */
  private static Duration quarterOfSvidLifetime(SvidSource identity) {
    X509Certificate svid = identity.current().chain().getFirst();
    long quarter = (svid.getNotAfter().getTime() - svid.getNotBefore().getTime()) / 4;
    return Duration.ofMillis(Math.clamp(quarter, Duration.ofSeconds(1).toMillis(), MAX_RAFT_CONNECTION.toMillis()));
  }

  /** The bound HTTP port, also when port 0 was configured. */
  public int port() {
    return http.port();
  }

  /** The token listener, for clients without a certificate; empty if disabled. */
  public Optional<Integer> vaultPort() {
    return vaultHttp.map(MtlsServer::port);
  }

  /** The plain HTTP port; empty if disabled. */
  public Optional<Integer> healthPort() {
    return healthServer.map(PlainServer::port);
  }

  public NodeState state() {
    return state;
  }

  /** Completes, with the reason, if this node has no data and must be restarted to join the nodes that have. */
  CompletableFuture<String> restartRequired() {
    return raft.rejoinRequired();
  }

  /** Blocks while this node's pod is scaled away but the cluster still needs its vote; see {@link ScalingTask#awaitRemoval}. */
  void awaitRemoval() {
    try {
      if (scaling.isPresent()) {
        scaling.get().awaitRemoval();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** For tests of this module. */
  SpikeApi spikeApi() {
    return spikeApi;
  }

  /** For tests of this module. */
  IncidentMonitor incidentMonitor() {
    return incidentMonitor;
  }

  /** For tests of this module. */
  EventStore store() {
    return store;
  }

  /** For tests of this module. */
  Journal.Backlog journalBacklog() {
    return journal.backlog();
  }

  /** For tests of this module. */
  RaftNode raft() {
    return raft;
  }

  /** Transfers leadership, finishes requests in flight, then stops everything. Idempotent. */
  @Override
  public void close() {
    transferLeadership();
    components.close();
  }

  private void transferLeadership() {
    if (raft.status().role() == io.spike.raft.model.Role.LEADER && !restartRequired().isDone()) {
      try {
        raft.transferLeadership(null, TRANSFER_TIMEOUT).join();
      } catch (RuntimeException e) {
        LOG.debug("leadership transfer failed", e);
      }
    }
  }
}
