package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditBundle;
import io.spike.api.AuditQuery;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.Mount;
import io.spike.api.access.LoginPattern;
import io.spike.api.audit.AuditFindings.Found;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.VisibleEntries;
import io.spike.nexus.proof.Prover;
import io.spike.nexus.proof.SpanBuilder;
import io.spike.store.EventStore;
import io.spike.store.ExpiredRecords;
import io.spike.store.RootKeyAccess;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.audit.RetentionState;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.history.AuditLogReader;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The audit log of a single-node store, with the proofs that a server would return for it. */
public final class TestAuditLog implements AutoCloseable {

  /** A certificate that presents other identities' tokens. */
  public static final String PRESENTER = "spiffe://spike.ist/presenter";
  /** The login of one write and one read, with characters that are special in queries and terminals. */
  public static final String LOGIN = "tenants/pepsi/idp:o'neil[?]\n\uD83D\uDE00@example.com";

  static final String VALUE = "{\"password\":\"canary\"}";
  private static final Caller SUPERUSER = new Caller("spiffe://spike.ist/spike/pilot/role/superuser",
      "role /spike/pilot/role/superuser", "127.0.0.1:4711");
  private static final long START = 1_800_000_000_123_456_000L;
  private static final long SECOND = 1_000_000_000;

  private final EventStore store;
  private final List<byte[]> batches = new ArrayList<>();
  private final List<String> checkpoints = new ArrayList<>();
  private long clock = START;
  private int count;

  private TestAuditLog(EventStore store) {
    this.store = store;
  }

  /**
   * Logs initialization, shard distribution, a tenant, two secrets, a denial, a checkpoint, a third secret and a
   * checkpoint.
   */
  public static TestAuditLog create(Path directory) throws IOException {
    TestAuditLog log = new TestAuditLog(EventStore.open(directory));
    try (SecretBytes key = Crypto.randomKey()) {
      try (RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
        log.propose(
            ClusterProposals.initialize(root, 2, List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)),
                Crypto.random(32), FeatureLevel.FIRST, SUPERUSER));
      }
      log.store.sealManager().unseal(key.duplicate());
    }
    log.propose(log.store.controlProposals().recordShardsDistributed(SUPERUSER, 1));
    log.append(0, new TenantMutation.CreateTenant("pepsi"));
    int pepsi = log.store.tenants().number("pepsi").orElseThrow();
    log.append(pepsi, write("db/creds"));
    log.append(0, write("über/<&>\u2028\"\\"));
    log.append(0,
        new DenialMutation("db/creds", "secret get", new AuditEvent.AccessDenied("nexus-1", 3, START, START + SECOND)));
    log.sign();
    log.append(pepsi, write("db/creds"));
    log.sign();
    return log;
  }

  /**
   * Forks the log under the same key, replacing the last secret and checkpoint with two other secrets and a checkpoint
   * after each. The first of these checkpoints has the same size as this log's last one.
   */
  public TestAuditLog fork(Path directory) throws IOException {
    TestAuditLog fork = new TestAuditLog(EventStore.open(directory));
    for (byte[] batch : batches.subList(0, batches.size() - 2)) {
      fork.apply(batch);
    }
    fork.store.sealManager().unseal(RootKeyAccess.of(store).current().duplicate());
    fork.clock = clock;
    fork.count = count;
    for (String path : List.of("db/other", "db/another")) {
      fork.append(store.tenants().number("pepsi").orElseThrow(), write(path));
      fork.sign();
    }
    return fork;
  }

  private static Mutation write(String path) {
    return Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), 10), VALUE.getBytes(UTF_8));
  }

  private void append(int tenant, Mutation mutation) throws IOException {
    propose(store.requestProposals().encrypt(tenant, SUPERUSER, "request-" + ++count, clock + SECOND, store.state(),
        List.of(mutation)));
  }

  private void sign() throws IOException {
    clock += SECOND;
    propose(store.controlProposals().checkpoint(SUPERUSER));
    checkpoints.add(store.log().checkpointState().checkpoint());
  }

  private void propose(byte[] proposal) throws IOException {
    apply(BatchFrame.encode(clock++, List.of(proposal)));
  }

  private void apply(byte[] batch) throws IOException {
    batches.add(batch);
    RaftPosition at = new RaftPosition(1, store.replica().appliedPosition().index() + 1);
    byte[] reply = store.replica().apply(at, batch);
    if (!(Outcome.decode(BatchFrame.decodeOutcomes(reply).getFirst()) instanceof Outcome.Accepted)) {
      throw new AssertionError("refused: " + Outcome.decode(BatchFrame.decodeOutcomes(reply).getFirst()));
    }
  }

  /** The log's public key. */
  public String key() {
    return Prover.logPublicKey(Optional.ofNullable(store.state().cluster())).orElseThrow();
  }

  /** The number of entries that the newest checkpoint covers. */
  public long size() {
    return store.log().checkpointState().treeSize();
  }

  /** All signed checkpoints, oldest first. */
  public List<String> checkpoints() {
    return checkpoints;
  }

  /** The newest checkpoint and its consistency proof from {@code size}, as JSON. */
  public String consistency(long size) {
    return new String(
        Codecs.of(ConsistencyProof.class).encode(new Prover(store).proveConsistency(size, 0).orElseThrow()),
        UTF_8);
  }

  /** Logs two access records and a checkpoint; returns the sequence of the records' entry. */
  public long recordAccesses() throws IOException {
    return recordAccesses(1);
  }

  /** Like {@link #recordAccesses()}, with records numbered from {@code first}. */
  public long recordAccesses(long first) throws IOException {
    List<byte[]> records = List.of(record("db/creds"), record("db/other"));
    propose(store.accessRecords().buildProposal(0, SUPERUSER, "nexus-1", START, first, records));
    long sequence = store.state().sequence();
    sign();
    return sequence;
  }

  /** Records two reads as one count. */
  public long recordCount(Instant first, Instant last) throws IOException {
    byte[] count = new AccessRecord("spiffe://spike.ist/app", "secret get", "db/creds", "policy readers version 1",
        "127.0.0.1", "id", Instant.EPOCH.until(first).toNanos(), "", 1, 2, Instant.EPOCH.until(last).toNanos())
        .encode();
    propose(store.accessRecords().buildProposal(0, SUPERUSER, "nexus-1", START, 1, List.of(count)));
    long sequence = store.state().sequence();
    sign();
    return sequence;
  }

  private static byte[] record(String path) {
    return new AccessRecord("spiffe://spike.ist/app", "secret get", path, "policy readers version 1", "127.0.0.1", "id",
        START, "").encode();
  }

  /** Raises the log to the level that has retention and tenant settings. */
  private void upgrade() throws IOException {
    while (store.state().requireCluster().featureLevel() < 3) {
      propose(store.controlProposals().raiseFeatureLevel(SUPERUSER));
    }
  }

  /** Removes the access records of a system tenant's entry through retention. */
  public void expire(long sequence) throws IOException {
    upgrade();
    append(0, Mutation.of("", new AuditEvent.RetentionChanged(1, 0)));
    clock += 2 * 86_400 * SECOND;
    append(0, write("later"));
    propose(store.expiredRecords().buildRemovalProposal(
        new ExpiredRecords.Category(0, RetentionState.AuditKind.ANSWERS), List.of(sequence),
        SUPERUSER));
    sign();
  }

  /** Erases the tenant. */
  public void erase() throws IOException {
    upgrade();
    append(0, Mutation.of("pepsi", new TenantEvent.TenantErased(store.tenants().number("pepsi").orElseThrow())));
    sign();
  }

  /** Logs operator actions on the tenant, and requests for its secrets. */
  public void addTenantActivity() throws IOException {
    upgrade();
    int pepsi = store.tenants().number("pepsi").orElseThrow();
    for (TenantSetting setting : List.of(TenantSetting.SUSPENDED, TenantSetting.SEALED,
        TenantSetting.CLOSED_TO_OPERATOR)) {
      for (long value : new long[]{1, 0}) {
        append(0, Mutation.of("pepsi", new TenantEvent.TenantChanged(pepsi, TenantSettings.of(setting, value))));
      }
    }
    append(pepsi, write("it's --node 'x"));
    append(pepsi,
        Mutation.of(RecordKind.MOUNTS.name(), new MetadataCommand.WriteMetadata(0),
            MountTable.EMPTY.with(new Mount("kv/", "kv/")).encode()));
    for (int tenant : List.of(0, pepsi)) {
      append(tenant, new DenialMutation(tenant == 0 ? "tenants/pepsi/db/creds" : "db/creds", "secret put",
          new AuditEvent.AccessDenied("nexus-2", 1, clock, clock)));
    }
    propose(
        store.requestProposals().encrypt(pepsi,
            new Caller(SUPERUSER.spiffeId(), SUPERUSER.policy(), "", PRESENTER, LOGIN),
            "presented",
            clock + SECOND, store.state(), List.of(write("by-token"))));
    propose(store.accessRecords().buildProposal(pepsi, SUPERUSER, "nexus-3", START, 1,
        List.of(record("tenants/pepsi/db/creds"),
            new byte[0],
            new AccessRecord("spiffe://spike.ist/other", "secret get", "tenants/pepsi/db/none", "role r", "",
                "other", START, "api_not_found", 0, 2, clock, PRESENTER, LOGIN).encode())));
    sign();
  }

  /** Runs each query against a node's index of the entries under the newest checkpoint. */
  public List<List<Found>> search(List<AuditQuery> queries, Path directory) throws IOException {
    try (AuditIndex index = store.auditIndex(directory)) {
      index.apply(store.log().readEntries(1, size(), Integer.MAX_VALUE));
      List<List<Found>> all = new ArrayList<>();
      for (AuditQuery query : queries) {
        List<Found> found = new ArrayList<>();
        String tenant = query.tenant();
        index.newReader()
            .scan(
                AuditFilter.ALL.inTenant(tenant == null ? null : store.tenants().number(tenant).orElseThrow())
                    .byActor(query.actor()).onPath(query.path()).underPrefix(query.prefix())
                    .withOperation(query.operation()).withOutcome(query.outcome()).withPolicy(query.policy())
                    .withRequest(query.request()).onNode(query.node()).since(nanos(query.since()))
                    .until(nanos(query.until())).from(query.from()).to(query.to())
                    .byLogin(login -> LoginPattern.selects(query.login(), login)),
                null, 1000,
                record -> found.add(new Found(record.position().sequence(), record.position().ordinal())));
        all.add(found);
      }
      return all;
    }
  }

  private static long nanos(@Nullable Instant time) {
    return time == null ? 0 : Instant.EPOCH.until(time, ChronoUnit.NANOS);
  }

  /** Logs two versions of a tenant policy, and its deletion. */
  public void addPolicyHistory() throws IOException {
    int pepsi = store.tenants().number("pepsi").orElseThrow();
    for (String path : List.of("^tenants/pepsi/old/", "^tenants/pepsi/new/")) {
      append(pepsi, Mutation.of("readers", new PolicyCommand.WritePolicy(OptionalLong.empty()),
          new PolicyText("^spiffe://spike.ist/app$", path, List.of(Permission.READ, Permission.PUT), PatternForm.FULL,
              path.contains("new") ? List.of("/a$", "/b$") : List.of())
              .encode()));
    }
    append(pepsi, Mutation.of("readers", new PolicyCommand.DeletePolicy(OptionalLong.empty())));
    sign();
  }

  /** The tenant's history, in pages that each cover up to {@code max} log entries. */
  public List<AuditHistory> history(int max) {
    List<AuditHistory> pages = new ArrayList<>();
    for (long next = 1; next <= size(); next = pages.getLast().last() + 1) {
      pages.add(
          new Prover(store).proveTenantHistory(store.tenants().number("pepsi").orElseThrow(), checkpoints.getLast(),
              size(), next,
              max));
    }
    return pages;
  }

  /** The proof of a span, as JSON. */
  public String span(long first, long last) {
    AuditLogReader log = store.auditLog().newReader();
    SpanBuilder span = new SpanBuilder(store, log, VisibleEntries.ALL);
    try {
      for (long at = first; at <= last; at++) {
        span.add(log.entry(at).orElseThrow());
      }
    } catch (Failure e) {
      throw new AssertionError(e);
    }
    span.addSupport();
    return new String(Codecs.of(AuditSpan.class).encode(span.build(store.log().checkpointState())), UTF_8);
  }

  public AuditBundle bundle(long sequence) {
    AuditLogReader log = store.auditLog().newReader();
    return new Prover(store).prove(log.entry(sequence).orElseThrow(), log.tree(), store.log().checkpointState());
  }

  public String json(long sequence) {
    return new String(Codecs.of(AuditBundle.class).encode(bundle(sequence)), UTF_8);
  }

  @Override
  public void close() {
    store.close();
  }
}
