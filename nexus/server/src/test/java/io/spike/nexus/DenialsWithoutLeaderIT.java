package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.audit.DenialRecorder;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.store.EventStore;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedCluster.class)
class DenialsWithoutLeaderIT {

  private static final int RECORDED_SINGLY = 10;

  @Test
  void aggregatedDenialsAreSavedWhileLogIsUnavailable(TestCluster cluster, @TempDir Path directory)
      throws Exception {
    EventStore store = cluster.leaderStore();
    InstantSource clock = InstantSource.fixed(Instant.now().plusSeconds(60));
    LogWriter unavailable = new LogWriter(store, (_, _) -> CompletableFuture.failedFuture(new TimeoutException()),
        clock);
    Authorizer authorizer = new Authorizer(cluster.roles, (_, _, _) -> Optional.empty(),
        new OperatorGrants(store, new LogReader(store, cluster.node(0).raft()::confirmRead, clock), unavailable,
            clock));
    Permissions outsider = new Permissions(authorizer,
        new Access(authorizer.principal(SpiffeId.parse(TestCluster.OUTSIDER)), Operation.SECRET_GET, "db"), "");
    DeniedException denial = catchThrowableOfType(DeniedException.class, () -> outsider.authorize(store.state()));

    try (
        DenialRecorder denials = new DenialRecorder(store, unavailable, clock, "node", "spiffe://spike.ist/spike/nexus",
            directory)) {
      for (int i = 0; i < RECORDED_SINGLY; i++) {
        assertThatThrownBy(() -> denials.record(denial, "single", Call.deadlineFromNow()))
            .isInstanceOf(TimeoutException.class);
      }
      denials.record(denial, "aggregated", Call.deadlineFromNow());

      TestCluster.await("the aggregate is on disk",
          () -> directory.toFile().list((_, name) -> name.endsWith(".denials")).length == 1);
    }
  }
}
