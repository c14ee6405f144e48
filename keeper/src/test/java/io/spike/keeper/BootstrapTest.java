package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.spike.identity.SvidSource;
import io.spike.keeper.Bootstrap.Outcome;
import io.spike.keeper.BootstrapException.Kind;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BootstrapTest {

  private static final Bootstrap.RetryPolicy QUICK = new Bootstrap.RetryPolicy(Duration.ofSeconds(20),
      Duration.ofMillis(20),
      Duration.ofMillis(100));

  private final List<String> progress = Collections.synchronizedList(new ArrayList<>());
  private KeeperFixture fixture;
  private SvidSource own;
  private List<KeeperServer> keepers;
  private FakeNexus nexus;

  @BeforeEach
  void start() throws Exception {
    fixture = new KeeperFixture();
    own = fixture.bootstrap();
    keepers = new ArrayList<>(fixture.keepers(3));
    nexus = fixture.manage(new FakeNexus(fixture, KeeperFixture.addresses(keepers), 2));
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  @Test
  void initializesNexusAndDistributesShards() throws Exception {
    assertThat(run(false)).isEqualTo(Outcome.INITIALIZED);
    assertThat(nexus.isInitialized()).isTrue();
    assertThat(keepers).allSatisfy(keeper -> assertThat(keeper.state().wire()).isEqualTo("holds-shard"));
    assertThat(progress).last().asString().startsWith("initialized");
  }

  @Test
  void secondRunChangesNothingEvenWhenForced() throws Exception {
    run(false);
    for (boolean force : new boolean[]{false, true}) {
      byte[] before = shard(1);
      assertThat(run(force)).isEqualTo(Outcome.ALREADY_INITIALIZED);
      assertThat(shard(1)).isEqualTo(before);
      assertThat(progress).last().isEqualTo("already initialized; nothing was changed");
    }
  }

  @Test
  @Tag("slow")
  void shardsLeftByInterruptedBootstrapAreReplacedOnlyWithForce() throws Exception {
    nexus.setBehavior(FakeNexus.Behavior.NOT_READY);
    assertFails(Kind.UNREACHABLE, () -> runFor(Duration.ofMillis(500), false), "retry with --force");
    byte[] left = shard(1);
    nexus.setBehavior(FakeNexus.Behavior.NORMAL);
    assertFails(Kind.CONFLICT, () -> run(false), "Keeper 1 at " + KeeperFixture.address(keepers.getFirst()), "--force");
    assertThat(shard(1)).isEqualTo(left);
    assertThat(nexus.isInitialized()).isFalse();
    assertThat(run(true)).isEqualTo(Outcome.INITIALIZED);
    assertThat(shard(1)).isNotEqualTo(left);
  }

  @Test
  @Tag("slow")
  void concurrentRunsInitializeOnlyOnce() throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var outcomes = new ArrayList<String>();
      Callable<String> attempt = () -> {
        try {
          return run(false).name();
        } catch (BootstrapException e) {
          return e.kind().name();
        }
      };
      for (var outcome : threads.invokeAll(List.of(attempt, attempt))) {
        outcomes.add(outcome.get());
      }
      assertThat(outcomes).containsOnlyOnce("INITIALIZED").containsAnyOf("CONFLICT", "ALREADY_INITIALIZED");
      assertThat(nexus.isInitialized()).isTrue();
    }
  }

  @Test
  void forcedBootstrapCannotReplaceShardsDistributedByCluster() throws Exception {
    fixture.client(fixture.nexus(), KeeperFixture.addresses(keepers)).contribute(1, KeeperFixture.filled(3), false);
    assertFails(Kind.CONFLICT, () -> run(true), "Keeper 1", "cannot replace");
  }

  @Test
  void failsIfClusterWasInitializedWithDifferentRootKey() throws Exception {
    nexus.setBehavior(FakeNexus.Behavior.OTHER_KEY);
    assertFails(Kind.CONFLICT, () -> run(false), "a different root key");
  }

  @Test
  @Tag("slow")
  void unreachableKeeperFailsRunUntilForcedRetry() throws Exception {
    var addresses = KeeperFixture.addresses(keepers);
    var run = bootstrap(own, addresses, List.of(nexus.address()), 3, KeeperFixture.TIMEOUT, false);
    keepers.get(1).close();
    assertFails(Kind.UNREACHABLE, run::run, "Keeper 2", "retry with --force");
    assertThat(nexus.isInitialized()).isFalse();
    keepers.set(1, fixture.keeperAt(addresses.get(1).getPort()));
    assertThat(run(true)).isEqualTo(Outcome.INITIALIZED);
  }

  @Test
  void failsIfServerReturnsWrongVerificationHash() throws Exception {
    nexus.setBehavior(FakeNexus.Behavior.WRONG_HASH);
    assertFails(Kind.WRONG_HASH, () -> run(false), "wrong verification hash");
  }

  @Test
  void unreachableServerFailsBootstrapBeforeShardsAreDistributed() throws Exception {
    var unreachable = KeeperFixture.unusedAddress();
    assertFails(Kind.UNREACHABLE,
        () -> bootstrap(own, KeeperFixture.addresses(keepers), List.of(unreachable), 3, Duration.ofMillis(300),
            false).run(),
        unreachable.toString(), "nothing was changed");
    assertThat(keepers).allSatisfy(keeper -> assertThat(keeper.state().wire()).isEqualTo("empty"));
  }

  @Test
  void succeedsWithOnlyOneReachableServerAddress() throws Exception {
    var some = List.of(KeeperFixture.unusedAddress(), nexus.address());
    assertThat(bootstrap(own, KeeperFixture.addresses(keepers), some, 3, KeeperFixture.TIMEOUT, false).run())
        .isEqualTo(Outcome.INITIALIZED);
  }

  @Test
  void rejectsInvalidSettingsAndWrongRole() throws Exception {
    var addresses = KeeperFixture.addresses(keepers);
    var nodes = List.of(nexus.address());
    assertFails(Kind.CONFIGURATION, () -> bootstrap(own, addresses, nodes, 5, KeeperFixture.TIMEOUT, false).run(),
        "3 Keepers for 5 shards");
    assertFails(Kind.CONFIGURATION, () -> bootstrap(own, addresses, List.of(), 3, KeeperFixture.TIMEOUT, false).run(),
        "no Nexus address");
    assertFails(Kind.WRONG_ROLE,
        () -> bootstrap(fixture.nexus(), addresses, nodes, 3, KeeperFixture.TIMEOUT, false).run(),
        "spiffe://spike.ist/spike/nexus");
  }

  private Outcome run(boolean force) throws Exception {
    return runFor(KeeperFixture.TIMEOUT, force);
  }

  private Outcome runFor(Duration timeout, boolean force) throws Exception {
    return bootstrap(own, KeeperFixture.addresses(keepers), List.of(nexus.address()), 3, timeout, force).run();
  }

  private Bootstrap bootstrap(SvidSource identity, List<URI> keeperList, List<URI> nodes, int shares,
      Duration timeout, boolean force) {
    var settings = new Bootstrap.Settings(keeperList, nodes, shares, 2, force, timeout);
    return new Bootstrap(identity, fixture.roles, settings, progress::add, QUICK);
  }

  private byte[] shard(int index) throws Exception {
    try (
        var shard = fixture.client(fixture.nexus(), KeeperFixture.addresses(keepers)).fetchShard(index).orElseThrow()) {
      return shard.copy();
    }
  }

  private static void assertFails(Kind kind, ThrowingCallable call, String... messageParts) {
    assertThatThrownBy(call).asInstanceOf(type(BootstrapException.class)).satisfies(failure -> {
      assertThat(failure.kind()).isEqualTo(kind);
      assertThat(failure.getMessage()).contains(messageParts);
    });
  }
}
