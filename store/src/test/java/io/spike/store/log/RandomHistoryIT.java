package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proto.Batch;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies random commands of several tenants to a live store, and in other batches to a sealed replica that is randomly
 * restarted or replaced by a snapshot. Set the seeds with {@code spike.property.seeds} (comma-separated) and the number
 * of commands with {@code spike.property.commands}. A failure names its seed.
 */
@Tag("faults")
class RandomHistoryIT {

  private static final int COMMANDS = Integer.getInteger("spike.property.commands", 3_000);
  private static final int TENANTS = 3;
  private static final int PATHS = 40;
  private static final long MINUTE = 60L * 1_000_000_000;

  @TempDir
  Path directory;

  static List<Long> seeds() {
    List<Long> seeds = new ArrayList<>();
    for (String seed : System.getProperty("spike.property.seeds", "1,2").split(",", -1)) {
      seeds.add(Long.valueOf(seed));
    }
    return seeds;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void randomCommandsGiveSameStateOnStoreReplicaAndLogReplay(long seed) throws IOException {
    Random random = new Random(seed);
    Map<String, String> written = new HashMap<>();
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"));
        Mirror mirror = new Mirror(directory, random)) {
      List<Integer> tenants = new ArrayList<>(List.of(0));
      for (int i = 0; i < TENANTS; i++) {
        tenants.add(live.createTenant("tenant-" + i));
      }
      int commands = 0;
      while (commands < COMMANDS) {
        commands += applyRandomBatch(live, tenants, random, written);
        mirror.catchUp(live);
        assertThat(mirror.store.state().root()).as("root after %d commands", commands)
            .isEqualTo(live.store.state().root());
        assertThat(mirror.store.state().digest()).as("memory after %d commands", commands)
            .isEqualTo(live.store.state().digest());
      }
      LogState end = live.store.state();
      assertThat(EventLogReplay.replay(live.store.log(), end.sequence(), directory.resolve("replay-b")).root())
          .isEqualTo(end.root());
      live.unseal(mirror.store);
      for (int tenant : tenants) {
        assertThat(mirror.store.secrets().paths("", end)).isEqualTo(live.store.secrets().paths("", end));
        assertThat(policies(mirror.store, tenant)).isEqualTo(policies(live.store, tenant));
        assertThat(live.store.policies().activePolicies(tenant).size()).isPositive();
        assertNoVersionLost(live.store, tenant, written);
        assertNoVersionLost(mirror.store, tenant, written);
        assertValuesReadable(live.store, tenant, written);
        assertValuesReadable(mirror.store, tenant, written);
      }
    }
  }

  private static int applyRandomBatch(StoreFixture live, List<Integer> tenants, Random random,
      Map<String, String> written) {
    List<byte[]> proposals = new ArrayList<>();
    List<List<String>> writes = new ArrayList<>();
    List<Integer> proposalTenants = new ArrayList<>();
    int commands = 0;
    for (int n = 1 + random.nextInt(6); n > 0; n--) {
      int tenant = tenants.get(random.nextInt(tenants.size()));
      Mutation[] mutations = new Mutation[1 + (random.nextInt(5) == 0 ? random.nextInt(3) : 0)];
      List<String> values = new ArrayList<>();
      for (int i = 0; i < mutations.length; i++) {
        String value = "{\"n\":\"" + random.nextLong() + "\"}";
        mutations[i] = mutation(live, random, value);
        values
            .add(mutations[i].command() instanceof SecretCommand.WriteSecret ? mutations[i].path() + "\n" + value : "");
      }
      commands += mutations.length;
      proposals.add(live.encrypt(tenant, "r" + random.nextLong(), mutations));
      writes.add(values);
      proposalTenants.add(tenant);
    }
    if (random.nextInt(5) == 0) {
      // A retry in the same batch.
      proposals.add(proposals.getFirst());
    }
    if (random.nextInt(10) == 0) {
      // Last, so that outcomes stay in step with writes.
      proposals.add(live.store.controlProposals().requestStateComparison(Optional.empty()));
    }
    List<Outcome> outcomes = live.apply(proposals.toArray(byte[][]::new));
    for (int i = 0; i < writes.size(); i++) {
      if (outcomes.get(i) instanceof Outcome.Accepted accepted) {
        recordWrites(proposalTenants.get(i), writes.get(i), accepted, written);
      }
    }
    if (random.nextInt(20) == 0) {
      live.clock += random.nextInt(30) * MINUTE;
    }
    if (random.nextInt(100) == 0) {
      live.prune();
      live.clock += PruneDecider.HISTORY_PERIOD_NANOS / 2;
    }
    return commands;
  }

  private static void recordWrites(int tenant, List<String> writes, Outcome.Accepted accepted,
      Map<String, String> written) {
    for (int i = 0; i < writes.size(); i++) {
      if (!writes.get(i).isEmpty()) {
        String[] write = writes.get(i).split("\n", -1);
        written.put(tenant + " " + write[0] + " " + accepted.versions().get(i), write[1]);
      }
    }
  }

  private static Mutation mutation(StoreFixture live, Random random, String value) {
    String path = "p" + random.nextInt(PATHS);
    List<Long> versions = random.nextInt(3) == 0 ? List.of() : List.of((long) random.nextInt(12));
    if (random.nextInt(30) == 0) {
      return random.nextInt(3) == 0
          ? Mutation.of(path, new PolicyCommand.DeletePolicy(OptionalLong.empty()))
          : Mutation.of(path, new PolicyCommand.WritePolicy(OptionalLong.empty()),
              new PolicyText("^spiffe://spike\\.ist/" + path + "$", "^" + path + "$",
                  List.of(Permission.READ), PatternForm.FULL).encode());
    }
    return switch (random.nextInt(10)) {
      case 0 -> Mutation.of(path, new SecretCommand.DeleteVersions(versions));
      case 1 -> Mutation.of(path, new SecretCommand.UndeleteVersions(versions));
      case 2 -> Mutation.of(path, new SecretCommand.DestroyVersions(versions));
      case 3 -> new DenialMutation(path, "read", new AuditEvent.AccessDenied("nexus-1", 1, live.clock, live.clock));
      default -> StoreFixture.write(path, value);
    };
  }

  private static List<String> policies(EventStore store, int tenant) {
    return store.policies().activePolicies(tenant).all().stream().map(policy -> policy + " " + policy.sequence() + " "
        + policy.created() + " " + policy.updated() + " " + policy.text().spiffeIdPattern()).toList();
  }

  /**
   * Version numbers have no gaps and only the lowest are dropped, so each acknowledged version exists or is below the
   * oldest.
   */
  private static void assertNoVersionLost(EventStore store, int tenant, Map<String, String> written) {
    for (String key : written.keySet()) {
      String[] parts = key.split(" ", -1);
      if (parts[0].equals(String.valueOf(tenant))) {
        Secret secret = store.secrets().find(tenant, parts[1]).orElseThrow();
        long version = Long.parseLong(parts[2]);
        assertThat(secret.highest()).as(key).isGreaterThanOrEqualTo(version);
        assertThat(secret.version(version).isPresent() || version < secret.versions().getFirst().number()).as(key)
            .isTrue();
      }
    }
  }

  /** Every version that was not destroyed has its acknowledged value. */
  private static void assertValuesReadable(EventStore store, int tenant, Map<String, String> written) {
    for (int i = 0; i < PATHS; i++) {
      String path = "p" + i;
      for (Secret.Version version : store.secrets().find(tenant, path).map(Secret::versions).orElse(List.of())) {
        if (version.destroyedAt() == 0) {
          assertThat(SecretValueAccess.of(store).value(version)).as(path + " " + version.number()).map(
              value -> new String(value, StandardCharsets.UTF_8))
              .contains(written.getOrDefault(tenant + " " + path + " " + version.number(), "never acknowledged"));
        } else {
          assertThat(SecretValueAccess.of(store).value(version)).as("destroyed").isEmpty();
        }
      }
    }
  }

  /** A sealed replica that is randomly restarted or replaced by a snapshot. */
  private static final class Mirror implements AutoCloseable {

    private final Path directory;
    private final Random random;
    private EventStore store;
    private int copies;
    private int applied;
    private long index;

    Mirror(Path directory, Random random) throws IOException {
      this.directory = directory;
      this.random = random;
      this.store = EventStore.open(storePath());
    }

    private Path storePath() {
      return directory.resolve("mirror-" + copies);
    }

    /** Applies new entries in random batches. Batches are split but never merged, because their timestamps differ. */
    void catchUp(StoreFixture live) throws IOException {
      for (; applied < live.raftLog.size(); applied++) {
        Batch batch = Batch.parseFrom(live.raftLog.get(applied).batch());
        List<byte[]> proposals = new ArrayList<>();
        batch.getProposalsList().forEach(p -> proposals.add(p.toByteArray()));
        while (!proposals.isEmpty()) {
          List<byte[]> some = proposals.subList(0, 1 + random.nextInt(proposals.size()));
          store.replica().apply(new RaftPosition(2, index++), BatchFrame.encode(batch.getStamp(), some));
          some.clear();
        }
        switch (random.nextInt(200)) {
          case 0 -> restart();
          case 1 -> replaceWithSnapshot();
          default -> {
          }
        }
      }
    }

    private void restart() throws IOException {
      store.close();
      store = EventStore.open(storePath());
    }

    private void replaceWithSnapshot() throws IOException {
      Path snapshot = directory.resolve("snapshot-" + copies);
      store.replica().copyTo(snapshot);
      store.close();
      copies++;
      store = EventStore.open(storePath());
      store.replica().replaceWith(snapshot);
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
