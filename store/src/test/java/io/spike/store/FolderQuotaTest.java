package io.spike.store;

import static io.spike.store.testing.StoreFixture.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Usage;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.TenantScopes;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Usage per scope is exact regardless of when counting began, and scope limits are enforced at apply time. */
class FolderQuotaTest {

  private static final List<String> PATHS = List.of("team-a/x", "team-a/y", "team-a/sub/x", "team-a/sub/y", "team-ab/x",
      "x");
  private static final int MAX_SECRETS = 16;

  @TempDir
  private Path directory;
  private StoreFixture store;
  private int acme;

  @BeforeEach
  void createTenant() {
    store = StoreFixture.initialized(directory.resolve("store"));
    while (store.store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      store.accept(store.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    acme = store.createTenant("acme");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private byte[] limitProposal(String folder, TenantSetting limit, long value) {
    return store.encrypt(acme, Mutation.of(folder,
        new ScopeEvent.ScopeLimited(ScopeEvent.ScopeLimited.AT_PATH, TenantSettings.of(limit, value))));
  }

  private void limit(String folder, TenantSetting limit, long value) {
    store.accept(limitProposal(folder, limit, value));
    countPendingScopes();
  }

  private void countPendingScopes() {
    for (TenantScopes.ScopeId scope : store.store.scopes().uncountedScopes()) {
      store.accept(store.encrypt(scope.tenant(), store.store.scopes().countExistingUsage(scope).orElseThrow()));
    }
  }

  private Usage use(String folder) {
    return store.store.scopes().list(acme).stream().filter(scope -> scope.folder().equals(folder)).findFirst()
        .orElseThrow().usage();
  }

  /** Recomputes the usage from the secrets' heads, without the stored counters. */
  private Usage recount(String folder) {
    Usage all = Usage.NONE;
    for (String path : store.store.secrets().paths("tenants/acme/" + folder + "/", store.store.state())) {
      Secret secret = store.store.secrets().find(acme, TenantPath.parse(path).path()).orElseThrow();
      List<Secret.Version> retained = secret.versions().stream().filter(Secret.Version::hasValue).toList();
      long bytes = retained.stream().mapToLong(version -> store.store.log().requireEntry(version.sequence()).header()
          .payload(PayloadType.VALUE).orElseThrow().size()).sum();
      all = all.plus(new Usage(retained.isEmpty() ? 0 : 1, retained.size(), bytes, 0));
    }
    return all;
  }

  private void applyRandomMutation(Random random) {
    List<Long> versions = List.of((long) random.nextInt(4));
    store.apply(store.encrypt(acme, Mutation.of(PATHS.get(random.nextInt(PATHS.size())), switch (random.nextInt(6)) {
      case 0 -> new SecretCommand.DestroyVersions(versions);
      case 1 -> new SecretCommand.DeleteVersions(versions);
      case 2 -> new SecretCommand.UndeleteVersions(versions);
      default -> new SecretCommand.WriteSecret(OptionalLong.empty(), 3);
    }, ("{\"a\":\"" + "x".repeat(random.nextInt(3000)) + "\"}").getBytes(UTF_8))));
  }

  @Test
  void usageIsExactDespiteWritesBeforeInitialCount() throws Exception {
    Random random = new Random(7);
    for (int i = 0; i < 60; i++) {
      applyRandomMutation(random);
    }
    store.accept(limitProposal("team-a", TenantSetting.MAX_SECRETS, 100));
    store.accept(limitProposal("team-a/sub", TenantSetting.MAX_SECRETS, 100));
    for (int i = 0; i < 40; i++) {
      applyRandomMutation(random);
    }
    countPendingScopes();
    assertThat(store.store.scopes().uncountedScopes()).isEmpty();
    for (int i = 0; i < 60; i++) {
      assertThat(use("team-a")).isEqualTo(recount("team-a"));
      assertThat(use("team-a/sub")).isEqualTo(recount("team-a/sub"));
      applyRandomMutation(random);
    }
    assertThat(use("team-a/sub").secrets()).isPositive();
    // Sealed nodes reach the same state, because the counts derive from the entries alone.
    assertThat(EventLogReplay.replay(store.store.log(), store.store.state().sequence(), directory.resolve("replay"))
        .root()).isEqualTo(store.store.state().root());
  }

  @Test
  void tenantFolderAndSubfolderQuotasAllApply() {
    limit("team-a", TenantSetting.MAX_SECRETS, 2);
    limit("team-a/sub", TenantSetting.MAX_SECRETS, 1);
    store.put(acme, "team-a/sub/x", "{}");
    store.refuse(store.encrypt(acme, write("team-a/sub/y", "{}")), new Refusal.LimitReached(2, MAX_SECRETS, 1, 1));
    store.put(acme, "team-a/x", "{}");
    store.refuse(store.encrypt(acme, write("team-a/y", "{}")), new Refusal.LimitReached(1, MAX_SECRETS, 2, 2));
    store.accept(store.encrypt(0,
        Mutation.of("acme", new TenantEvent.TenantChanged(acme, TenantSettings.of(TenantSetting.MAX_SECRETS, 2)))));
    store.refuse(store.encrypt(acme, write("y", "{}")), new Refusal.LimitReached(0, MAX_SECRETS, 2, 2));
  }

  @Test
  void quotaCountsOnlyPathsInsideItsFolder() {
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.put(acme, "team-ab/x", "{}");
    store.put(acme, "team-a", "{}");
    store.put(acme, "sub/team-a/x", "{}");
    assertThat(use("team-a")).isEqualTo(Usage.NONE);
    store.put(acme, "team-a/x", "{}");
    store.refuse(store.encrypt(acme, write("team-a/y", "{}")), new Refusal.LimitReached(1, MAX_SECRETS, 1, 1));
  }

  @Test
  void concurrentWritesCannotTogetherExceedQuota() {
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    byte[] one = store.encrypt(acme, write("team-a/x", "{}"));
    byte[] other = store.encrypt(acme, write("team-a/y", "{}"));
    assertThat(store.apply(one, other)).extracting(Object::getClass).extracting(Class::getSimpleName)
        .containsExactly("Accepted", "Refused");
    assertThat(use("team-a").secrets()).isEqualTo(1);
  }

  @Test
  void writeAuthorizedBeforeQuotaWasCreatedIsRejectedAsStale() {
    byte[] inFlight = store.encrypt(acme, write("team-a/x", "{}"));
    byte[] otherScope = limitProposal("team-b", TenantSetting.MAX_SECRETS, 1);
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.refuse(inFlight, new Refusal.StaleAuthorization());
    store.refuse(otherScope, new Refusal.StaleAuthorization());
  }

  @Test
  void quotaBelowCurrentUsageRejectsOnlyWritesThatIncreaseUsage() {
    store.put(acme, "team-a/x", "{}");
    store.put(acme, "team-a/x", "{}");
    store.put(acme, "team-a/y", "{}");
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.put(acme, "team-a/x", "{}");
    store.accept(store.encrypt(acme, Mutation.of("team-a/x", new SecretCommand.DeleteVersions(List.of()))));
    store.accept(store.encrypt(acme, Mutation.of("team-a/x", new SecretCommand.UndeleteVersions(List.of(3L)))));
    store.refuse(store.encrypt(acme, write("team-a/z", "{}")), new Refusal.LimitReached(1, MAX_SECRETS, 1, 2));
    limit("team-a", TenantSetting.MAX_SECRETS, 0);
    store.put(acme, "team-a/z", "{}");
    limit("team-a", TenantSetting.MAX_VERSIONS, 5);
    store.refuse(store.encrypt(acme, write("team-a/x", "{}")), new Refusal.LimitReached(1, 17, 5, 5));
    limit("team-a", TenantSetting.MAX_VERSIONS, 0);
    limit("team-a", TenantSetting.MAX_BYTES, 400);
    store.refuse(store.encrypt(acme, write("team-a/x", "{\"a\":\"" + "x".repeat(100) + "\"}")),
        new Refusal.LimitReached(1, 18, 400, 320));
    limit("team-a", TenantSetting.MAX_BYTES, 0);
    limit("team-a", TenantSetting.MAX_VALUE_BYTES, 1500);
    store.refuse(store.encrypt(acme, write("team-a/x", "{\"a\":\"" + "x".repeat(1600) + "\"}")),
        new Refusal.LimitReached(1, 20, 1500, 1664));
  }

  /** An entry that runs a hook when its payload is read. */
  private record HookedEntry(StoredEntry delegate, Runnable onRead) implements StoredEntry {

    @Override
    public Entry entry() {
      return delegate.entry();
    }

    @Override
    public Optional<byte[]> storedPayload(PayloadType part) {
      onRead.run();
      return delegate.storedPayload(part);
    }
  }

  /**
   * Paths and scopes are indexed one after the other. A count in between must not miss a path that is not yet indexed.
   */
  @Test
  void initialUsageCountIncludesSecretStillBeingIndexed() throws Exception {
    LogStore log = store.store.log();
    SealManager unsealing = new SealManager(log);
    unsealing.unseal(SecretBytes.copyOf(store.rootKey()));
    long before = store.store.state().sequence();
    store.put(acme, "team-a/x", "{}");
    store.accept(limitProposal("team-a", TenantSetting.MAX_SECRETS, 1));

    FutureTask<Optional<Mutation>> count = new FutureTask<>(
        () -> new StoredScopes(log, unsealing::requireUnsealed).countExistingUsage(new TenantScopes.ScopeId(acme, 1)));
    Thread counting = Thread.ofPlatform().unstarted(count);
    List<StoredEntry> both = log.readEntries(before + 1, before + 2, 2);
    log.withApplyPaused(() -> {
      unsealing.onApplied(List.of(new HookedEntry(both.getFirst(), () -> startAndAwaitDoneOrBlocked(counting)),
          both.getLast()));
      return acme;
    });
    assertThat(count.get().map(Mutation::command)).contains(new ScopeEvent.ScopeCounted(1, new Usage(1, 1, 64, 0)));
    unsealing.seal();
  }

  private static void startAndAwaitDoneOrBlocked(Thread thread) {
    thread.start();
    while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
      Thread.onSpinWait();
    }
  }

  /** A command from a faulty proposer: its stream and its descriptor name different secrets. */
  private record Misnamed(Command of, BlindedName stream) implements Command {

    @Override
    public EntryKind kind() {
      return of.kind();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      of.writeTo(out);
    }

    @Override
    public Decision decide(LogView log) {
      return of.decide(log);
    }

    @Override
    public Optional<BlindedName> fixedStream() {
      return Optional.of(stream);
    }
  }

  @Test
  void entryWithMismatchedPathHashDoesNotBlockUsageCount() {
    store.put(acme, "team-a/x", "{}");
    store.accept(store.encrypt(acme, Mutation.of("team-a/never-written",
        new Misnamed(new SecretCommand.WriteSecret(OptionalLong.empty(), 3), new BlindedName(1, 2)),
        "{}".getBytes(UTF_8))));
    limit("team-a", TenantSetting.MAX_SECRETS, 5);
    assertThat(use("team-a")).isEqualTo(new Usage(1, 1, 64, 0));
  }

  @Test
  void quotasAreEnforcedAgainAfterUnseal() {
    store.put(acme, "team-a/x", "{}");
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.store.sealManager().seal();
    store.unseal(store.store);
    store.refuse(store.encrypt(acme, write("team-a/y", "{}")), new Refusal.LimitReached(1, MAX_SECRETS, 1, 1));
    for (long sealed : List.of(1L, 0L)) {
      store.accept(store.encrypt(0,
          Mutation.of("acme", new TenantEvent.TenantChanged(acme, TenantSettings.of(TenantSetting.SEALED, sealed)))));
    }
    store.refuse(store.encrypt(acme, write("team-a/y", "{}")), new Refusal.LimitReached(1, MAX_SECRETS, 1, 1));
    limit("team-b", TenantSetting.MAX_SECRETS, 1);
    assertThat(store.store.scopes().folder(acme, 2)).contains("team-b");
  }

  @Test
  void replicaEnforcesSameLimits() throws Exception {
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.put(acme, "team-a/x", "{}");
    try (EventStore next = EventStore.open(directory.resolve("next"))) {
      for (StoreFixture.Applied each : store.raftLog) {
        next.replica().apply(each.at(), each.batch());
      }
      store.unseal(next);
      assertThat(next.state().root()).isEqualTo(store.store.state().root());
      byte[] write = next.requestProposals().encrypt(acme, StoreFixture.ALICE, "after", store.clock + 1_000_000_000L,
          next.state(),
          List.of(write("team-a/y", "{}")));
      store.refuse(write, new Refusal.LimitReached(1, MAX_SECRETS, 1, 1));
      next.replica().apply(store.raftLog.getLast().at(), store.raftLog.getLast().batch());
      assertThat(next.scopes().list(acme)).isEqualTo(store.store.scopes().list(acme));
    }
  }

  @Test
  void malformedQuotaCommandsAreRejected() {
    TenantSettings limits = TenantSettings.of(TenantSetting.MAX_SECRETS, 1);
    store.refuse(limitProposal("team-a", TenantSetting.MAX_POLICIES, 1), new Refusal.Malformed());
    store.refuse(store.encrypt(acme, Mutation.of("team-a", new ScopeEvent.ScopeLimited(2, limits))),
        new Refusal.Malformed());
    store.refuse(store.encrypt(0, Mutation.of("team-a", new ScopeEvent.ScopeLimited(1, limits))),
        new Refusal.Malformed());
    store.refuse(store.encrypt(acme, "both", Mutation.of("team-a", new ScopeEvent.ScopeLimited(1, limits)),
        write("team-a/x", "{}")), new Refusal.Malformed());
    Mutation counted = Mutation.of("team-a", new ScopeEvent.ScopeCounted(1, Usage.NONE));
    store.refuse(store.encrypt(acme, counted), new Refusal.Malformed());
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.refuse(store.encrypt(acme, counted), new Refusal.NothingNew());
  }

  @Test
  void erasedTenantLosesItsQuotasAndStoreStillUnseals() {
    limit("team-a", TenantSetting.MAX_SECRETS, 1);
    store.accept(store.encrypt(0, Mutation.of("acme", new TenantEvent.TenantErased(acme))));
    for (Optional<byte[]> step = erasure(); step.isPresent(); step = erasure()) {
      store.accept(step.get());
    }
    store.store.sealManager().seal();
    store.unseal(store.store);
    assertThatThrownBy(() -> store.store.scopes().list(acme)).isInstanceOf(SealedException.class);
    assertThat(store.store.scopes().folder(acme, 1)).isEmpty();
    assertThat(store.store.sealManager().skippedEntries()).isZero();
  }

  private Optional<byte[]> erasure() {
    return store.store.tenantErasure().proposeNextRemoval(
        Objects.requireNonNull(store.store.state().tenants().get(acme)),
        StoreFixture.ALICE);
  }
}
