package io.spike.bench.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.GetSecretRequest;
import io.spike.api.Limits;
import io.spike.api.Routes;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.ValuesJson;
import io.spike.bench.alone.InProcessStore;
import io.spike.bench.http.SharedConnection;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.http.MtlsServer;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.api.spike.SecretRoutes;
import io.spike.nexus.api.spike.SpikeApi;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.config.ClusterMember;
import io.spike.nexus.http.Authenticator;
import io.spike.nexus.http.Router;
import io.spike.nexus.journal.AccessJournal;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalTask;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.tenant.Tenants;
import io.spike.raft.model.Member;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.BatchFrame;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Measures what auditing adds to a read. Reads secrets over mTLS from a single node, with or without writing access
 * records, which pass through the node's local journal file into the event log and the audit index. Client and server
 * both run in this process.
 */
final class AuditedReadBenchmark implements AutoCloseable {

  private static final int SECRETS = 100;
  private static final int CALLERS = 32;
  private static final String NODE = "nexus-1";
  private static final SpiffeId NEXUS = SpiffeId.parse("spiffe://spike.ist/spike/nexus");

  private final InProcessStore inProcess;
  private final AuditIndex index;
  private final Journal journal;
  private final JournalTask journalTask;
  private final AccessJournal accessJournal;
  private final SvidSource serverIdentity;
  private final SvidSource clientIdentity;
  private final MtlsServer server;
  private final List<SharedConnection> connections = new ArrayList<>();
  private final List<byte[]> requests = new ArrayList<>();
  private volatile @Nullable RecordingMode mode;

  /**
   * The cost of reads.
   *
   * @param rate per second
   * @param micros CPU time per read, until its record is in the log and index
   */
  record Cost(double rate, double micros) {}

  /** Creates the node with its store in {@code directory}. */
  AuditedReadBenchmark(Path directory, Function<InProcessStore, LogWriter> writerFactory) throws IOException {
    DevAuthority authority = DevAuthority.create(NEXUS.trustDomain(), Duration.ofHours(1));
    serverIdentity = authority.svidSource(NEXUS);
    clientIdentity = authority.svidSource(SpiffeId.parse(InProcessStore.CALLER.spiffeId()));
    inProcess = InProcessStore.create(directory.resolve("store"), 2);
    index = inProcess.store().auditIndex(directory.resolve("audit"));
    inProcess.store().projections().add(index);
    journal = Journal.open(directory.resolve("journal"), InstantSource.system(), _ -> 0);
    LogWriter writer = writerFactory.apply(inProcess);
    journalTask = new JournalTask(journal, inProcess.store(), writer, InstantSource.system(), NODE, NEXUS.toString(),
        _ -> mode());
    accessJournal = new AccessJournal(inProcess.store(), journal, journalTask, _ -> mode());
    int tenant = inProcess.store().tenants().number("tenant-1").orElseThrow();
    for (int i = 0; i < SECRETS; i++) {
      inProcess.applyOrThrow(BatchFrame.encode(InProcessStore.START_NANOS,
          List.of(inProcess.encrypt(tenant, "put-" + i, InProcessStore.START_NANOS,
              Mutation.of("secret-" + i, new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
                  ("{\"value\":\"" + "x".repeat(256) + "\"}").getBytes(UTF_8))))));
      requests.add(SecretCodecs.GET_REQUEST.encode(new GetSecretRequest("tenants/tenant-1/secret-" + i, 0)));
    }
    server = MtlsServer
        .start(MtlsServer.Settings.of("recorded", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            serverIdentity, _ -> true, Limits.MAX_BODY_BYTES), router(writer));
    SSLContext context = Tls.client(clientIdentity, NEXUS::equals);
    for (int i = 0; i < 2; i++) {
      connections.add(SharedConnection.open(context, URI.create("https://127.0.0.1:" + server.port())));
    }
  }

  private RecordingMode mode() {
    RecordingMode currentMode = mode;
    return currentMode == null ? RecordingMode.FULL : currentMode;
  }

  private Router router(LogWriter writer) {
    ClusterMember self = new ClusterMember(new Member(NODE, "127.0.0.1:1"), URI.create("https://127.0.0.1:1"));
    LogReader reader = new LogReader(inProcess.store(), _ -> CompletableFuture.completedFuture(null),
        InstantSource.system());
    Tenants tenants = new Tenants(inProcess.store(), reader, writer, false);
    MetadataReader metadata = new MetadataReader(inProcess.store(), InstantSource.system());
    SpikeApi api = new SpikeApi(SecretRoutes.of(
        new SecretService(inProcess.store(), tenants, reader, writer, metadata, InstantSource.system(),
            ValuesJson::differingNames,
            10,
            _ -> Optional.empty()),
        new SecretImport(inProcess.store(), tenants, reader, writer, metadata, 10)));
    Audit audit = new Audit((_, _, _) -> {}, access -> {
      if (mode != null) {
        accessJournal.append(access);
      }
    });
    return new Router(List.of(api), Authenticator.CERTIFICATES,
        new Authorizer(Roles.from(java.util.Map.of()), inProcess.store().policies()::findAllowingPolicy,
            inProcess.store().tenants()::number),
        audit, _ -> {},
        NodeState.standalone(self, inProcess.store()), reader::catchUp);
  }

  /**
   * Runs reads and measures their cost.
   *
   * @param recordingMode the recording mode; null for no recording
   * @param cpu CPU time of this process, in nanoseconds
   */
  Cost measure(int reads, @Nullable RecordingMode recordingMode, LongSupplier cpu)
      throws IOException, InterruptedException {
    mode = recordingMode;
    AtomicInteger next = new AtomicInteger();
    List<Future<?>> callers = new ArrayList<>();
    long before = cpu.getAsLong();
    long begin = System.nanoTime();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CALLERS; i++) {
        SharedConnection connection = connections.get(i % connections.size());
        callers.add(threads.submit(() -> {
          for (int at; (at = next.getAndIncrement()) < reads;) {
            connection.post(Routes.withAction(Routes.SECRETS, Routes.ACTION_GET), requests.get(at % SECRETS));
          }
          return null;
        }));
      }
    }
    long end = System.nanoTime();
    for (Future<?> caller : callers) {
      try {
        caller.get();
      } catch (ExecutionException e) {
        throw new IOException("a read failed: " + e.getCause(), e);
      }
    }
    while (journal.backlog().bytes() > 0 || index.position() < inProcess.store().state().sequence()) {
      Thread.sleep(10);
    }
    return new Cost(reads * 1e9 / (end - begin), (cpu.getAsLong() - before) / 1e3 / reads);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    connections.forEach(SharedConnection::close);
    server.close();
    journalTask.close();
    journal.close();
    inProcess.store().projections().close();
    index.close();
    inProcess.close();
    clientIdentity.close();
    serverIdentity.close();
  }
}
