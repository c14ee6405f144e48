package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.wire.ValuesJson;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.TokenRevocations;
import io.spike.nexus.token.Tokens;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes on a real store without Raft. A change that commits between planning and apply is what a lagging
 * follower sees.
 */
class WriteExecutorTest {

  private static final SpiffeId SUPERUSER = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");
  private static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "", "");
  private static final TenantPath PATH = TenantPath.parse("db");
  private static final OptionalLong ANY = OptionalLong.empty();

  private interface Step {
    void run() throws Exception;
  }

  /** A write whose arguments depend on {@code variant}. */
  private interface Write {
    void run(Call call, TenantPath path, int variant) throws Exception;
  }

  private EventStore store;
  private Authorizer authorizer;
  private SecretService secrets;
  private Tokens tokens;
  private TokenRevocations revocations;
  private long raftIndex;
  private int submissions;
  private Step beforeNextApply = () -> {};
  private Step beforeNextQuorumRound = () -> {};

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store = EventStore.open(directory);
    byte[] root = Crypto.random(32);
    try (RootKey key = new RootKey(SecretBytes.copyOf(root), Crypto.random(16), 1)) {
      apply(ClusterProposals.initialize(key, 1, List.of(Crypto.random(32)), Crypto.random(32), FeatureLevel.NEWEST,
          NODE));
    }
    assertThat(store.sealManager().unseal(SecretBytes.copyOf(root))).isTrue();
    apply(store.controlProposals().recordShardsDistributed(NODE, 1));
    LogReader reader = new LogReader(store, _ -> {
      Step step = beforeNextQuorumRound;
      beforeNextQuorumRound = () -> {};
      run(step);
      return CompletableFuture.completedFuture(null);
    }, Instant::now);
    LogWriter writer = new LogWriter(store, (proposal, _) -> {
      Step step = beforeNextApply;
      beforeNextApply = () -> {};
      run(step);
      submissions++;
      return CompletableFuture.completedFuture(apply(proposal));
    }, Instant::now);
    Roles roles = Roles.from(Map.of());
    authorizer = new Authorizer(roles, store.policies()::findAllowingPolicy, store.tenants()::number);
    secrets = new SecretService(store, new Tenants(store, reader, writer, true), reader, writer,
        new MetadataReader(store, Instant::now), Instant::now, ValuesJson::differingNames, 10, _ -> Optional.empty());
    tokens = new Tokens(store, reader, writer, new IssuerRegistry(store, roles, Instant::now), Instant::now,
        Duration.ofHours(1));
    revocations = new TokenRevocations(store, reader, writer, new IssuerRegistry(store, roles, Instant::now), roles,
        Instant::now);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static void run(Step step) {
    try {
      step.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private byte[] apply(byte[] proposal) {
    try {
      return BatchFrame.decodeOutcomes(store.replica().apply(new RaftPosition(1, raftIndex++),
          BatchFrame.encode(Clocks.nanos(Instant.now()), List.of(proposal)))).getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Commits a change that this node learns of only with its next proposal or quorum round. */
  private void onNextContact(Step change) {
    Step once = () -> {
      beforeNextApply = () -> {};
      beforeNextQuorumRound = () -> {};
      change.run();
    };
    beforeNextApply = once;
    beforeNextQuorumRound = once;
  }

  private Call call(Credential credential, TenantPath path, String requestId) {
    Access access = new Access(authorizer.principal(credential), Operation.SECRET_PUT, path.fullPath());
    return new Call(new Permissions(authorizer, access, ""), requestId, ReadMode.DEFAULT, Call.deadlineFromNow());
  }

  private Call call(TenantPath path) {
    return call(Credential.certificate(SUPERUSER), path, UUID.randomUUID().toString());
  }

  private static byte[] json(Object value) {
    return ("{\"v\":\"" + value + "\"}").getBytes(UTF_8);
  }

  private long put(TenantPath path) throws Exception {
    return secrets.put(call(path), path, VersionSelection.CURRENT, json("other")).value();
  }

  private void updateMetadata(MetadataUpdate update) throws Exception {
    secrets.updateMetadata(call(PATH), PATH, CURRENT, update, new RequestDigest());
  }

  private List<Long> versions() {
    return store.secrets().find(0, PATH.path()).stream().flatMap(secret -> secret.versions().stream())
        .map(Secret.Version::number).toList();
  }

  /** Each runs on a secret whose version 1 is deleted and whose version 2 is current. */
  private Map<String, Write> writes() {
    Map<String, Write> writes = new LinkedHashMap<>();
    writes.put("put", (call, path, variant) -> secrets.put(call, path, VersionSelection.CURRENT, json(variant)));
    writes.put("cas", (call, path, variant) -> secrets.write(call, path, CURRENT, json(variant), OptionalLong.of(2)));
    writes.put("kv-cas", (call, path, variant) -> secrets.write(call, path, NEWEST, json(variant), OptionalLong.of(2)));
    writes.put("patch", (call, path, variant) -> secrets.patch(call, path, CURRENT,
        old -> json(old.length + "-" + variant), new RequestDigest().add(variant), ANY));
    writes.put("delete-all", (call, path, variant) -> secrets.changeVersions(call, path, CURRENT,
        new VersionChange(Action.DELETE, List.of(), variant == 0, ANY)));
    writes.put("undelete", (call, path, variant) -> secrets.changeVersions(call, path, CURRENT,
        VersionChange.of(Action.UNDELETE, List.of(1L + variant))));
    writes.put("metadata", (call, path, variant) -> secrets.updateMetadata(call, path, CURRENT,
        old -> old.withMaxVersions(7 + variant), new RequestDigest().add(variant)));
    writes.put("typed", (call, path, variant) -> secrets.writeTyped(call, path,
        new TypedWrite(SecretAttributes.NONE, json(variant), "", null, null)));
    writes.put("attributes", (call, path, variant) -> secrets.writeTyped(call, path,
        new TypedWrite(new SecretAttributes(SecretType.RAW, "", Map.of("variant", "v" + variant), Map.of(), null, null),
            null, "", null, null)));
    return writes;
  }

  @Test
  void retryCommitsOnceAndReusedRequestIdIsRejected() throws Exception {
    Credential caller = Credential.certificate(SUPERUSER);
    for (Map.Entry<String, Write> write : writes().entrySet()) {
      TenantPath path = TenantPath.parse(write.getKey());
      put(path);
      put(path);
      secrets.changeVersions(call(path), path, CURRENT, VersionChange.of(Action.DELETE, List.of(1L)));
      write.getValue().run(call(caller, path, write.getKey()), path, 0);
      if (!write.getKey().equals("kv-cas")) {
        put(path);
      }
    }
    long sequence = store.state().sequence();
    for (Map.Entry<String, Write> write : writes().entrySet()) {
      TenantPath path = TenantPath.parse(write.getKey());
      write.getValue().run(call(caller, path, write.getKey()), path, 0);
      assertThatThrownBy(() -> write.getValue().run(call(caller, path, write.getKey()), path, 1), write.getKey())
          .as(write.getKey()).isSameAs(Failure.REQUEST_REUSED);
      assertThat(store.state().sequence()).as(write.getKey()).isEqualTo(sequence);
    }
  }

  @Test
  void concurrentPutFailsCasWriteAndMakesPatchRetryOnNewVersion() throws Exception {
    for (VersionSelection selection : VersionSelection.values()) {
      long seen = put(PATH);
      beforeNextApply = () -> put(PATH);
      assertThatThrownBy(() -> secrets.write(call(PATH), PATH, selection, json("late"), OptionalLong.of(seen)))
          .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.currentVersion()).hasValue(seen + 1));

      beforeNextApply = () -> secrets.put(call(PATH), PATH, VersionSelection.CURRENT, json("newer"));
      secrets.patch(call(PATH), PATH, selection, byte[]::clone, new RequestDigest(), ANY);
      try (SecretValue value = secrets.get(call(PATH), PATH, VersionSelection.CURRENT, seen + 3).value()) {
        assertThat(value.json()).isEqualTo(json("newer"));
      }
    }
  }

  @Test
  void concurrentPutsWithoutCasDoNotConflict() throws Exception {
    beforeNextApply = () -> put(PATH);
    assertThat(put(PATH)).isEqualTo(2);
    assertThat(submissions).isEqualTo(2);
  }

  @Test
  void putOnLaggingNodeHonorsNewCasRequiredSetting() throws Exception {
    beforeNextApply = () -> updateMetadata(old -> old.withCasRequired(true));
    assertThatThrownBy(() -> put(PATH)).isSameAs(SecretService.CAS_REQUIRED);
    updateMetadata(old -> old.withCasRequired(false));
    beforeNextApply = () -> secrets.updateDefaults(call(PATH), "", old -> old.withCasRequired(true),
        new RequestDigest());
    assertThatThrownBy(() -> put(PATH)).isSameAs(SecretService.CAS_REQUIRED);
    assertThat(versions()).isEmpty();
  }

  @Test
  void putOnLaggingNodeHonorsNewMaxVersionsSetting() throws Exception {
    updateMetadata(old -> old.withMaxVersions(1));
    put(PATH);
    beforeNextApply = () -> updateMetadata(old -> old.withMaxVersions(5));
    put(PATH);
    assertThat(versions()).containsExactly(1L, 2L);
  }

  @Test
  void putOnLaggingNodeRejectsJustRevokedToken() throws Exception {
    String token = tokens.issue(Credential.certificate(SUPERUSER), new Tokens.Lifetime(Token.Type.SERVICE, 0, 0),
        Token.UNLIMITED).text();
    Call call = call(tokens.credential(token).orElseThrow(), PATH, "put");
    onNextContact(() -> tokens.revoke(call(PATH), token));
    assertThatThrownBy(() -> secrets.put(call, PATH, VersionSelection.CURRENT, json("late")))
        .isInstanceOf(DeniedException.class)
        .hasMessageContaining("revoked");
    assertThat(versions()).isEmpty();
  }

  @Test
  void putOnLaggingNodeRejectsTokenBeforeNewCutoff() throws Exception {
    String token = tokens.issue(Credential.certificate(SUPERUSER), new Tokens.Lifetime(Token.Type.BATCH, 0, 0),
        Token.UNLIMITED).text();
    Call call = call(tokens.credential(token).orElseThrow(), PATH, "put");
    onNextContact(() -> revocations.revoke(call(PATH), SUPERUSER));
    assertThatThrownBy(() -> secrets.put(call, PATH, VersionSelection.CURRENT, json("late")))
        .isInstanceOf(DeniedException.class)
        .hasMessageContaining("revoked");
    assertThat(versions()).isEmpty();
  }

  @Test
  void retriedPutOnLaggingNodeRejectsJustRevokedToken() throws Exception {
    String token = tokens.issue(Credential.certificate(SUPERUSER), new Tokens.Lifetime(Token.Type.SERVICE, 0, 0),
        Token.UNLIMITED).text();
    secrets.put(call(tokens.credential(token).orElseThrow(), PATH, "put"), PATH, VersionSelection.CURRENT,
        json("first"));
    Call retry = call(tokens.credential(token).orElseThrow(), PATH, "put");
    beforeNextQuorumRound = () -> tokens.revoke(call(PATH), token);
    assertThatThrownBy(() -> secrets.put(retry, PATH, VersionSelection.CURRENT, json("first")))
        .isInstanceOf(DeniedException.class)
        .hasMessageContaining("revoked");
  }

  @Test
  void casPutOnLaggingNodeDoesNotRecreateJustRemovedSecret() throws Exception {
    put(PATH);
    secrets.changeVersions(call(PATH), PATH, NEWEST, VersionChange.of(Action.DELETE, List.of(1L)));
    onNextContact(() -> secrets.remove(call(PATH), PATH));
    assertThatThrownBy(() -> secrets.write(call(PATH), PATH, NEWEST, json("late"), OptionalLong.of(1)))
        .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.currentVersion()).hasValue(0));
  }

  @Test
  void requestIdReusedWithSameValuesAndOtherAttributesIsRejected() throws Exception {
    Credential caller = Credential.certificate(SUPERUSER);
    secrets.writeTyped(call(caller, PATH, "typed"), PATH,
        new TypedWrite(SecretAttributes.NONE, json("same"), "", null, null));
    TypedWrite labeled = new TypedWrite(
        new SecretAttributes(SecretType.RAW, "", Map.of("team", "a"), Map.of(), null, null), json("same"), "", null,
        null);
    assertThatThrownBy(() -> secrets.writeTyped(call(caller, PATH, "typed"), PATH, labeled))
        .isSameAs(Failure.REQUEST_REUSED);
  }

  @Test
  void patchRetrySucceedsAfterPatchedVersionWasDestroyed() throws Exception {
    Write patch = (call, path, variant) -> secrets.patch(call, path, CURRENT, _ -> json(variant),
        new RequestDigest().add(variant), ANY);
    Credential caller = Credential.certificate(SUPERUSER);
    put(PATH);
    patch.run(call(caller, PATH, "patch"), PATH, 0);
    secrets.changeVersions(call(PATH), PATH, CURRENT, VersionChange.of(Action.DESTROY, List.of(1L)));

    patch.run(call(caller, PATH, "patch"), PATH, 0);
    assertThatThrownBy(() -> patch.run(call(caller, PATH, "patch"), PATH, 1)).isSameAs(Failure.REQUEST_REUSED);
    assertThat(versions()).containsExactly(1L, 2L);
  }
}
