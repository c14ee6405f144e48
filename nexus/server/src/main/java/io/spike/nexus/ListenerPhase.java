package io.spike.nexus;

import io.spike.api.Limits;
import io.spike.identity.SvidSource;
import io.spike.identity.http.MtlsServer;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.http.ConsoleHandler;
import io.spike.nexus.http.Router;
import io.spike.nexus.metrics.Metrics;
import io.spike.nexus.task.PeriodicTask;
import io.spike.raft.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens the ports, when everything is ready for requests. */
final class ListenerPhase {

  private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofSeconds(2);

  final MtlsServer http;
  final Optional<MtlsServer> vaultHttp;

  ListenerPhase(Startup startup, ListenerTls tls, StoragePhase storage, ReplicationPhase replication,
      JournalPhase recording, ServicePhase services, Metrics metrics) throws IOException {
    NexusConfig config = startup.config();
    SvidSource identity = startup.identity();
    StartedComponents components = startup.components();
    RaftNode raft = replication.raft;
    NodeState state = replication.state;

    tls.certificate().ifPresent(served -> components
        .addTask(PeriodicTask.every("server-certificate", CERTIFICATE_CHECK_INTERVAL, served::reload).start()));
    Router router = new Router(
        config.isLite() ? List.of(services.spikeApi) : List.of(services.vault, services.spikeApi),
        services.auth.chain(), services.authorizer,
        recording.audit,
        line -> {
          startup.auditStream().tell(line);
          metrics.recordRequest(line);
        }, state, replication.reader::catchUp);

    http = components.add(MtlsServer
        .start(MtlsServer.Settings.of("nexus", config.bind(), identity, _ -> true, Limits.MAX_BODY_BYTES)
            .withMaxBlockingTasks(Router.MAX_THREADS),
            router));
    vaultHttp = config.logins().vaultBind() == null || config.isLite()
        ? Optional.empty()
        : Optional.of(components.add(MtlsServer.start(MtlsServer.Settings
            .of("nexus-vault", config.logins().vaultBind(), identity, _ -> true, Limits.MAX_BODY_BYTES)
            .withMaxBlockingTasks(Router.MAX_THREADS).withStrangers(), tls.certificate().orElse(null),
            tls.nativeTls().orElse(null),
            ConsoleHandler.wrap(router.withApis(List.of(services.vault, services.spikeApi.forTokenListener())),
                config.logins().console()))));
    // Requests that already wait for the disk cannot be given a response.
    raft.onStepAside(http::closeConnections);
    vaultHttp.ifPresent(server -> raft.onStepAside(server::closeConnections));
    // Closed before the port, which waits for all responses to finish.
    components.add(services.secrets.watches());
    components.add(storage.probes.attach(state, metrics));
  }
}
