package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.MetadataUpdate;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Changes a secret between another caller's lookup and write, with KV version 2 semantics. */
@ExtendWith(SharedCluster.class)
class KvRacesIT {

  private static final OptionalLong ANY = OptionalLong.empty();

  /** Runs once, right after the next lookup of a secret's state. */
  private final AtomicReference<Step> afterLookup = new AtomicReference<>(() -> {});
  private KvCaller slow;
  private KvCaller other;

  private interface Step {
    void run() throws Exception;
  }

  @BeforeEach
  void callers(TestCluster cluster) {
    NexusNode node = cluster.node(cluster.leader());
    other = new KvCaller(cluster, node, node.raft()::submit, () -> {});
    slow = new KvCaller(cluster, node, node.raft()::submit, () -> {
      try {
        afterLookup.getAndSet(() -> {}).run();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    });
  }

  private void change(String path, MetadataUpdate change) throws Exception {
    other.secrets().updateMetadata(other.call(Operation.SECRET_METADATA_UPDATE, path), TenantPath.parse(path),
        VersionSelection.NEWEST, change, new RequestDigest());
  }

  private void remove(String path) throws Exception {
    other.secrets().remove(other.call(Operation.SECRET_DESTROY, path), TenantPath.parse(path));
  }

  private MetadataFields metadata(String path) throws Exception {
    return other.secrets()
        .describe(other.call(Operation.SECRET_METADATA, path), TenantPath.parse(path), VersionSelection.NEWEST, 0)
        .value().secret().metadata();
  }

  /** Runs {@code step} in the middle of a patch, and returns the version that the patch reports. */
  private long patchRacingWith(String path, OptionalLong cas, Step step) throws Exception {
    other.write(path, "old", ANY);
    return other.patch(path, json -> {
      step.run();
      return json.clone();
    }, cas);
  }

  @Test
  void patchDoesNotReviveConcurrentlyDeletedSecret() throws Exception {
    for (OptionalLong cas : List.of(ANY, OptionalLong.of(1))) {
      String deleted = "races/deleted" + cas.isPresent();
      assertThat(patchRacingWith(deleted, cas, () -> other.change(deleted, Action.DELETE, List.of())))
          .as("the deleted version").isEqualTo(1);
      String destroyed = "races/destroyed" + cas.isPresent();
      assertThat(patchRacingWith(destroyed, cas, () -> other.change(destroyed, Action.DESTROY, List.of(1L))))
          .isEqualTo(1);
      String removed = "races/removed" + cas.isPresent();
      assertThatThrownBy(() -> patchRacingWith(removed, cas, () -> remove(removed))).isInstanceOf(Failure.class);
      for (String path : List.of(deleted, destroyed, removed)) {
        assertThat(other.write(path, "new", ANY)).as("%s: nothing was written", path).isEqualTo(2);
      }
    }
  }

  @Test
  void committedWriteReportsSuccessDespiteChangeBeforeResponse(TestCluster cluster)
      throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    AtomicReference<Step> afterCommit = new AtomicReference<>(() -> {});
    KvCaller writer = new KvCaller(cluster, node,
        (proposal, deadline) -> node.raft().submit(proposal, deadline).thenApplyAsync(outcome -> {
          try {
            afterCommit.getAndSet(() -> {}).run();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
          return outcome;
        }), () -> {});
    Map<String, Step> others = Map.of(
        "races/answer/pushed", () -> other.write("races/answer/pushed", "newer", ANY),
        "races/answer/removed", () -> remove("races/answer/removed"),
        "races/answer/deleted",
        () -> other.change("races/answer/deleted", Action.DELETE, List.of()));
    for (Map.Entry<String, Step> each : others.entrySet()) {
      String path = each.getKey();
      change(path, old -> old.withMaxVersions(1));
      other.write(path, "old", ANY);
      afterCommit.set(each.getValue());
      assertThat(writer.write(path, "mine", OptionalLong.of(1))).as(path).isEqualTo(2);
      long newest = other.write(path, "old", ANY);
      afterCommit.set(each.getValue());
      SecretState.Version patchRacingWith = writer.secrets()
          .patch(writer.call(Operation.SECRET_PUT, path), TenantPath.parse(path),
              VersionSelection.NEWEST, byte[]::clone, new RequestDigest(), ANY)
          .value().version();
      assertThat(patchRacingWith.number()).as(path).isEqualTo(newest + 1);
      assertThat(patchRacingWith.isReadable()).as("%s: the patch has taken effect", path).isTrue();
      assertThat(patchRacingWith.stored().created()).isPositive();
    }
  }

  @Test
  void patchWithFutureCasConflicts() {
    assertThatThrownBy(
        () -> patchRacingWith("races/ahead", OptionalLong.of(2), () -> other.write("races/ahead", "new", ANY)))
        .satisfies(KvCaller::assertConflict);
  }

  @Test
  void deletingRecreatedSecretDestroysOnlyNewVersions(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    AtomicInteger size = new AtomicInteger();
    KvCaller remover = new KvCaller(cluster, node, (proposal, deadline) -> {
      size.set(proposal.length);
      return node.raft().submit(proposal, deadline);
    }, () -> {});
    String path = "races/reused";
    assertThat(cluster.client(cluster.leader(), TestCluster.SUPERUSER).post("/v1/operator/import", "{\"path\":\"" + path
        + "\",\"version\":5000,\"values\":{},\"createdTime\":\"2024-01-01T00:00:00Z\","
        + "\"secretCreatedTime\":\"2024-01-01T00:00:00Z\"}").status()).isEqualTo(200);
    remover.secrets().remove(remover.call(Operation.SECRET_DESTROY, path), TenantPath.parse(path));
    assertThat(size.get()).isGreaterThan(5000);
    assertThat(other.write(path, "a", OptionalLong.of(0))).isEqualTo(5001);
    remover.secrets().remove(remover.call(Operation.SECRET_DESTROY, path), TenantPath.parse(path));
    assertThat(size.get()).isLessThan(5000);

    change(path, old -> old.withMaxVersions(7));
    remove(path);
    assertThatThrownBy(() -> metadata(path)).as("a secret that has only metadata").isInstanceOf(Failure.class);
  }

  @Test
  void casOnRemovedVersionConflicts() throws Exception {
    for (String how : List.of("before", "meanwhile")) {
      String path = "races/stale-" + how;
      other.write(path, "old", ANY);
      if (how.equals("before")) {
        remove(path);
      } else {
        afterLookup.set(() -> remove(path));
      }
      assertThatThrownBy(() -> slow.write(path, "stale", OptionalLong.of(1))).satisfies(KvCaller::assertConflict);
      assertThat(slow.write(path, "new", OptionalLong.of(0))).isEqualTo(2);
    }
  }

  @Test
  void createOnlyWriteSucceedsAfterSecretIsConcurrentlyRemoved() throws Exception {
    other.write("races/recreated", "old", ANY);
    afterLookup.set(() -> remove("races/recreated"));
    assertThat(slow.write("races/recreated", "new", OptionalLong.of(0))).isEqualTo(2);
  }

  @Test
  void concurrentlyClearedCasRequiredAllowsWrite() throws Exception {
    change("races/rule", old -> old.withCasRequired(true));
    assertThatThrownBy(() -> slow.write("races/rule", "a", ANY)).isSameAs(SecretService.CAS_REQUIRED);
    afterLookup.set(() -> change("races/rule", old -> old.withCasRequired(false)));
    assertThat(slow.write("races/rule", "a", ANY)).isEqualTo(1);
  }

  @Test
  void concurrentMetadataUpdatesAreBothKept() throws Exception {
    String path = "races/terms";
    Step label = () -> change(path, old -> old.withCustomMetadata(Map.of("owner", "a")));
    AtomicReference<Step> once = new AtomicReference<>(label);
    change(path, old -> {
      try {
        once.getAndSet(() -> {}).run();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
      return old.withMaxVersions(7);
    });
    assertThat(metadata(path).customMetadata()).containsEntry("owner", "a");
    assertThat(metadata(path).maxVersions()).isEqualTo(7);

    change(path, old -> old.withLifetime(0, 3_600_000_000_000L));
    other.write(path, "a", ANY);
    afterLookup.set(() -> change(path, old -> old.withCasRequired(true)));
    slow.change(path, Action.UNDELETE, List.of(1L));
    assertThat(metadata(path).expiries()).containsKey(1L);
    assertThat(metadata(path).isCasRequired()).isTrue();
  }

  @Test
  void destroyErasesPrunedVersions(TestCluster cluster) throws Exception {
    RawHttps superuser = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    for (String path : List.of("races/dropped/destroy", "races/dropped/remove")) {
      change(path, old -> old.withMaxVersions(1));
      other.write(path, "old", ANY);
      String then = "X-Spike-As-Of: " + cluster.leaderStore().state().position();
      String body = "{\"path\":\"" + path + "\"}";
      other.write(path, "new", ANY);
      assertThat(superuser.post("/v1/store/secrets?action=get", body, then).body()).contains("old");
      if (path.endsWith("remove")) {
        remove(path);
      } else {
        other.change(path, Action.DESTROY, List.of(1L));
      }
      assertThat(superuser.post("/v1/store/secrets?action=get", body, then).body()).contains("value_erased");
    }
  }
}
