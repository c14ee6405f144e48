package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.access.Operation;
import io.spike.nexus.secret.ValuesPatch;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Vault clients retry a write after a 503, although it may have taken effect. */
@ExtendWith(SharedCluster.class)
class WriteRetryIT {

  private static final OptionalLong ANY = OptionalLong.empty();
  private static final UnavailableException LOST = new UnavailableException(Reason.UNKNOWN_OUTCOME, true,
      "the leader has gone");

  private enum Network {
    WORKS, LOSES_RESPONSES, FINDS_NO_LEADER
  }

  private final AtomicReference<Network> network = new AtomicReference<>(Network.WORKS);
  private KvCaller caller;

  @BeforeEach
  void secrets(TestCluster cluster) {
    NexusNode node = cluster.node(cluster.leader());
    caller = new KvCaller(cluster, node, (proposal, deadline) -> switch (network.get()) {
      case WORKS -> node.raft().submit(proposal, deadline);
      case LOSES_RESPONSES ->
        node.raft().submit(proposal, deadline).thenCompose(_ -> CompletableFuture.failedFuture(LOST));
      case FINDS_NO_LEADER -> CompletableFuture
          .failedFuture(new UnavailableException(Reason.NO_LEADER, false, "there is no leader"));
    }, () -> {});
  }

  private long write(String path, String value) throws Exception {
    return caller.write(path, value, ANY);
  }

  private interface Write {
    long send() throws Exception;
  }

  private void failWrite(Network fault, Write write) {
    network.set(fault);
    assertThatThrownBy(write::send).isInstanceOf(UnavailableException.class);
    network.set(Network.WORKS);
  }

  @Test
  void retryAfterUnknownOutcomeCreatesOneVersion() throws Exception {
    failWrite(Network.LOSES_RESPONSES, () -> write("repeated/one", "a"));
    assertThat(write("repeated/one", "a")).as("the retry").isEqualTo(1);
    assertThat(write("repeated/one", "a")).as("another request with the same value").isEqualTo(2);
    assertThat(write("repeated/one", "b")).isEqualTo(3);
  }

  @Test
  void writeRetriedAfterTwoFailuresCreatesOneVersion() throws Exception {
    failWrite(Network.LOSES_RESPONSES, () -> write("repeated/twice", "a"));
    failWrite(Network.FINDS_NO_LEADER, () -> write("repeated/twice", "a"));
    assertThat(write("repeated/twice", "a")).isEqualTo(1);
  }

  @Test
  void rewriteOfOldValueIsNotTreatedAsRetry() throws Exception {
    failWrite(Network.LOSES_RESPONSES, () -> write("repeated/back", "a"));
    assertThat(write("repeated/back", "b")).isEqualTo(2);
    assertThat(write("repeated/back", "a")).isEqualTo(3);
  }

  @Test
  void retryOfPrunedOrRemovedVersionWritesAgain() throws Exception {
    failWrite(Network.LOSES_RESPONSES, () -> write("repeated/dropped", "a"));
    for (int i = 0; i < 10; i++) {
      write("repeated/dropped", "b");
    }
    assertThat(write("repeated/dropped", "a")).isEqualTo(12);

    for (OptionalLong cas : new OptionalLong[]{ANY, OptionalLong.of(0)}) {
      String path = "repeated/removed" + cas.isPresent();
      failWrite(Network.LOSES_RESPONSES, () -> caller.write(path, "a", cas));
      caller.secrets().remove(caller.call(Operation.SECRET_DESTROY, path), TenantPath.parse(path));
      assertThat(caller.write(path, "a", cas)).isEqualTo(2);
    }
  }

  @Test
  void casRetryIsRecognizedAfterVersionIsPruned() throws Exception {
    OptionalLong none = OptionalLong.of(0);
    failWrite(Network.LOSES_RESPONSES, () -> caller.write("repeated/pushed", "a", none));
    for (int i = 0; i < 10; i++) {
      write("repeated/pushed", "b");
    }
    assertThat(caller.write("repeated/pushed", "a", none)).isEqualTo(1);
    assertThatThrownBy(() -> caller.write("repeated/pushed", "a", none)).as("another request")
        .satisfies(KvCaller::assertConflict);
  }

  @Test
  void retryAfterDeleteWritesNewVersionOrFailsCasCheck() throws Exception {
    for (OptionalLong cas : new OptionalLong[]{ANY, OptionalLong.of(0)}) {
      String path = "repeated/deleted" + cas.isPresent();
      failWrite(Network.LOSES_RESPONSES, () -> caller.write(path, "a", cas));
      caller.change(path, Action.DELETE, List.of());
      if (cas.isPresent()) {
        assertThatThrownBy(() -> caller.write(path, "a", cas)).satisfies(KvCaller::assertConflict);
      } else {
        assertThat(caller.write(path, "a", cas)).isEqualTo(2);
      }
    }
  }

  @Test
  void retriedPatchCreatesOneVersion() throws Exception {
    ValuesPatch patch = _ -> "{\"v\":\"patched\"}".getBytes(UTF_8);
    for (OptionalLong cas : new OptionalLong[]{ANY, OptionalLong.of(1)}) {
      String path = "repeated/patch" + cas.isPresent();
      write(path, "a");
      failWrite(Network.LOSES_RESPONSES, () -> caller.patch(path, patch, cas));
      assertThat(caller.patch(path, patch, cas)).isEqualTo(2);
      assertThat(caller.patch(path, patch, ANY)).as("another request").isEqualTo(3);
    }
  }
}
