package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.Reason;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.issuer.RoleDirectory;
import io.spike.nexus.journal.JournalDrain.ClosedCounts;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.index.AuditIndex;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While the audit index is being built, queries fail instead of returning partial results. */
@Tag("faults")
class AuditIndexRebuildIT {

  private static final String FOLDER = "trail/rebuilt/";
  private static final int SECRETS = 20;
  private static final int QUERIES = 300;

  private final Path directory;
  /** Not the shared cluster, because each rebuild reads the whole log. */
  @AutoClose
  private final TestCluster cluster;

  AuditIndexRebuildIT(@TempDir Path directory, @TempDir Path data) throws Exception {
    this.directory = directory;
    cluster = TestCluster.ready(data, 1);
  }

  /** The index is private to this test, so nothing else feeds it. */
  private static void feed(AuditIndex index, EventStore store, long to) {
    index.apply(store.log().readEntries(index.position() + 1, to, Integer.MAX_VALUE));
  }

  private AuditPage query(AuditTrail trail) throws Exception {
    Authorizer authorizer = new Authorizer(cluster.roles, (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    Permissions permissions = new Permissions(authorizer,
        new Access(Principal.of(cluster.roles, SpiffeId.parse(TestCluster.SUPERUSER)),
            Operation.AUDIT_QUERY, ""),
        "");
    return trail
        .query(new Call(permissions, "asks", ReadMode.DEFAULT, Call.deadlineFromNow()), new AuditQuery(null, "", "",
            FOLDER, "", "", "", "", "", null, null, 0, 0, "", 0, ""), callers())
        .value();
  }

  private KnownCallers callers() throws Exception {
    EventStore store = cluster.leaderStore();
    IssuerRegistry issuers = new IssuerRegistry(store, cluster.roles, Instant::now);
    LogWriter writer = new LogWriter(store, cluster.node(0).raft()::submit, Instant::now);
    return new KnownCallers(issuers, new GroupDirectory(store, writer, issuers),
        new RoleDirectory(store, writer, issuers, Instant::now, "spiffe://spike.ist/spike/nexus"),
        new AccountDirectory(store, writer, issuers), cluster.roles, Instant::now);
  }

  @Test
  void queryDuringRebuildNeverReturnsPartialResult() throws Exception {
    RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
    for (int i = 0; i < SECRETS; i++) {
      assertThat(client.post("/v1/store/secrets", "{\"path\":\"" + FOLDER + i + "\",\"values\":{}}").status())
          .isEqualTo(200);
    }
    EventStore store = cluster.leaderStore();
    LogReader reader = new LogReader(store, _ -> CompletableFuture.completedFuture(null), InstantSource.system());
    try (AuditIndex index = store.auditIndex(directory)) {
      AuditTrail trail = new AuditTrail(store, index, reader, List::of, () -> ClosedCounts.NONE);
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> query(trail)).isInstanceOfSatisfying(Failure.class,
            e -> assertThat(e.reason()).isEqualTo(Reason.LAGGING))
            .hasMessageMatching("the audit index is being built: [1-9][0-9]* entries remaining; retry later");
        feed(index, store, store.state().sequence() - SECRETS / 2 + i);
      }

      AtomicBoolean stopped = new AtomicBoolean();
      Thread rebuilder = Thread.ofPlatform().start(() -> {
        while (!stopped.get()) {
          feed(index, store, store.state().sequence());
          index.rebuild(store.state());
        }
        feed(index, store, store.state().sequence());
      });
      for (int i = 0; i < QUERIES; i++) {
        try {
          assertThat(query(trail).records()).hasSize(SECRETS);
        } catch (Failure e) {
          assertThat(e.reason()).isEqualTo(Reason.LAGGING);
        }
      }
      stopped.set(true);
      rebuilder.join();
      assertThat(query(trail).records()).hasSize(SECRETS);
    }
  }
}
