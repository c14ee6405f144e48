package io.spike.nexus.token;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.api.wire.Codecs;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.TestIssuer;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.IssuerRules;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.RoleDirectory;
import io.spike.nexus.issuer.SecretIds;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RequestScope;
import io.spike.nexus.log.WriteGate;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Tokens on a real store without Raft, with clocks that only the test moves. */
public final class TokenFixture implements AutoCloseable {

  static final Duration DEFAULT_TTL = Duration.ofHours(1);
  static final String ISSUER = "sso";
  static final String ROLE = "staff";
  static final String SUBJECT = "alice";

  private static final long ROLE_ID = 1;
  private static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "", "");
  private static final Roles ROLES = Roles.from(Map.of());
  private static final String KEYS = new TestIssuer().jwks();

  public final Tokens tokens;
  final EventStore store;

  private final LogReader reader;
  private final LogWriter writer;
  private WriteGate gate = WriteGate.OPEN;
  private final IssuerRegistry registry;
  private final List<Change> missedChanges = new ArrayList<>();
  private Instant leaderTime = Instant.parse("2020-01-01T00:00:00Z");
  private Duration clockLag = Duration.ZERO;
  private long raftIndex;

  public interface Change {
    void commit() throws Exception;
  }

  public TokenFixture(Path directory) throws IOException {
    store = EventStore.open(directory);
    try (SecretBytes key = Crypto.randomKey(); RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
      apply(ClusterProposals.initialize(root, 1, List.of(Crypto.random(32)), Crypto.random(32), FeatureLevel.NEWEST,
          NODE));
      store.sealManager().unseal(key.duplicate());
    }
    apply(store.controlProposals().recordShardsDistributed(NODE, 1));
    writer = new LogWriter(store, (proposal, _) -> contactLeader().thenApply(_ -> apply(proposal)), this::now, _ -> {},
        (write, attempt) -> gate.pass(write, attempt), _ -> Optional.empty());
    reader = new LogReader(store, _ -> contactLeader(), this::now);
    registry = new IssuerRegistry(store, ROLES, this::now);
    tokens = newTokens(this::now);
  }

  public Logins newLogins() {
    Issuers issuers = new Issuers(store, new Tenants(store, reader, writer, false), reader, writer, registry,
        new IssuerRules(ROLES, DEFAULT_TTL, Tokens.MAX_TTL), (_, _, _) -> {}, this::now);
    return new Logins(registry, tokens, new GroupDirectory(store, writer, registry),
        new AccountDirectory(store, writer, registry),
        new RoleDirectory(store, writer, registry, this::now, "spiffe://spike.ist/spike/nexus"),
        new SecretIds(store, reader, writer, registry, issuers, this::now), reader, this::now);
  }

  public TokenRevocations newRevocations() {
    return new TokenRevocations(store, reader, writer, registry, ROLES, this::now);
  }

  /** The time on this node's clock. */
  public Instant now() {
    return leaderTime.minus(clockLag);
  }

  public void advance(Duration time) {
    leaderTime = leaderTime.plus(time);
  }

  /** Puts this node's clock behind the leader's. */
  void setClockLag(Duration lag) {
    clockLag = lag;
  }

  /** Adds a change that this node learns of only with its next proposal or quorum round. */
  public void onNextContact(Change change) {
    missedChanges.add(change);
  }

  /** A workload that no other test uses. */
  public static Credential newWorkload() {
    return Credential.certificate(SpiffeId.parse("spiffe://spike.ist/workload/" + UUID.randomUUID()));
  }

  /** A login at the issuer of a new tenant, through a role without limits. */
  public Credential newLogin() throws Exception {
    String tenant = "tenant-" + raftIndex;
    write(0, new TenantMutation.CreateTenant(tenant));
    Credential login = new Credential(SpiffeId.parse("spiffe://spike.ist/tenant/" + tenant + "/people/" + SUBJECT),
        Credential.Method.ISSUER_JWT, tenant, new Credential.Login(ISSUER, ROLE_ID, SUBJECT));
    setRole(login, role(login, "", Duration.ZERO, Duration.ZERO));
    return login;
  }

  static IssuerRole role(Credential login, String tokenType, Duration ttl, Duration maxTtl) {
    return new IssuerRole(ROLE, login.id().path(), Map.of("groups", List.of("staff")), tokenType, ttl.toSeconds(),
        maxTtl.toSeconds(), ROLE_ID, "groups").withTokenCreation(IssuerRole.ALLOW);
  }

  void setRole(Credential login, IssuerRole role, LoginBlock... blocks) throws Exception {
    putIssuer(Issuer.builder(ISSUER).tenant(login.tenant()).issuer(TestIssuer.ISSUER).keys(KEYS)
        .roles(List.of(role)).blocks(List.of(blocks)).build());
  }

  public TrustedIssuer putIssuer(Issuer issuer) throws Exception {
    int tenant = store.tenants().number(issuer.tenant()).orElseThrow();
    long expected = store.issuers().head(tenant, issuer.name()).lastSequence();
    write(tenant,
        Mutation.of(issuer.name(), new IssuerCommand.WriteIssuer(expected), Codecs.of(Issuer.class).encode(issuer)));
    return registry.find(issuer.tenant(), issuer.name()).orElseThrow();
  }

  void eraseTenant(Credential login) throws Exception {
    write(0, Mutation.of(login.tenant(), new TenantEvent.TenantErased(tenantOf(login))));
  }

  public void setGroups(Credential login, String... groups) throws Exception {
    writeRecord(login, RecordKind.GROUPS, GroupMembership.key(login.id().toString()),
        List.of(new GroupMembership(ISSUER, ROLE_ID, List.of(groups), now(), SUBJECT)));
  }

  public void setTenant(Credential login, TenantSetting setting, boolean enabled) throws Exception {
    write(0, Mutation.of(login.tenant(),
        new TenantEvent.TenantChanged(tenantOf(login), TenantSettings.of(setting, enabled ? 1 : 0))));
  }

  /** Issues a service token with the default lifetime. */
  public String issue(Credential caller) throws TenantClosedException {
    return tokens.issue(caller, new Tokens.Lifetime(Token.Type.SERVICE, 0, 0), Token.UNLIMITED).text();
  }

  public void revoke(String token) throws Exception {
    tokens.revoke(call(), token);
  }

  void revokeAll(Credential caller) throws Exception {
    StoredCutoff cutoff = StoredCutoff.read(store, caller.id(), caller.tenant(), caller.login());
    write(cutoff.tenant(), cutoff.record().replace(cutoff.value().next(Clocks.nanos(now())), ""));
  }

  void setBlocked(Credential caller, boolean isBlocked) throws Exception {
    write(0, store.metadata().read(0, RecordKind.ID_BLOCKS, "")
        .replace(new IdBlockChange(caller.id().toString(), isBlocked, Clocks.nanos(now())), ""));
  }

  /** Starts the recovery from a compromise. Call it at most once. */
  public void replaceTokenKey() {
    try (SecretBytes key = Crypto.randomKey(); SecretBytes coefficients = Crypto.randomKey()) {
      apply(store.rootRotation().proposeStart(2, key, 2, List.of(Crypto.random(32), Crypto.random(32)), coefficients,
          NODE, RotationMode.AFTER_COMPROMISE, "recovery"));
    }
  }

  Tokens newTokens(InstantSource clock) {
    return new Tokens(store, reader, writer, registry, clock, DEFAULT_TTL);
  }

  public Optional<Token> renew(String token, Duration ttl) throws Exception {
    return tokens.renew(call(), token, ttl.toNanos());
  }

  <T> void writeRecord(Credential login, RecordKind<T> kind, String key, T value) throws Exception {
    write(tenantOf(login), store.metadata().read(tenantOf(login), kind, key).replace(value, ""));
  }

  /** Runs a request, and returns its writes as admission control sees them. */
  List<LogWriter.Authorized> writesOf(Change request) {
    List<LogWriter.Authorized> writes = new ArrayList<>();
    gate = (write, attempt) -> {
      writes.add(write.authorized());
      return attempt.call();
    };
    return RequestScope.run(() -> {
      RequestScope.setPermissions(call().permissions());
      assertThatCode(request::commit).doesNotThrowAnyException();
      return writes;
    });
  }

  private int tenantOf(Credential login) {
    return store.tenants().number(login.tenant()).orElseThrow();
  }

  public Call call() {
    return call(newWorkload());
  }

  public Call call(Credential caller) {
    Authorizer authorizer = new Authorizer(ROLES, store.policies()::findAllowingPolicy, store.tenants()::number,
        store.idBlocks()::isKnownToBeBlocked);
    Access access = new Access(authorizer.principal(caller), Operation.TOKEN_CHANGE, "");
    return new Call(new Permissions(authorizer, access, ""), UUID.randomUUID().toString(), ReadMode.DEFAULT,
        Call.deadlineFromNow());
  }

  private void write(int tenant, Mutation mutation) throws Exception {
    writer.write(call(), tenant, mutation);
  }

  private CompletableFuture<@Nullable Void> contactLeader() {
    try {
      if (!missedChanges.isEmpty()) {
        missedChanges.removeFirst().commit();
      }
      return CompletableFuture.completedFuture(null);
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private byte[] apply(byte[] proposal) {
    try {
      return BatchFrame.decodeOutcomes(store.replica().apply(new RaftPosition(1, raftIndex++),
          BatchFrame.encode(Clocks.nanos(leaderTime), List.of(proposal)))).getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
