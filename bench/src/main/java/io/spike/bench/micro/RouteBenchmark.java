package io.spike.bench.micro;

import io.spike.api.GetSecretRequest;
import io.spike.api.PutSecretRequest;
import io.spike.api.Routes;
import io.spike.api.SecretValues;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.ValuesJson;
import io.spike.bench.alone.InProcessStore;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.api.spike.SecretRoutes;
import io.spike.nexus.api.spike.SpikeApi;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.InProcessApi;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.files.FileTrees;
import io.spike.store.log.BatchFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Benchmarks the handling of a whole API request, without sockets or replication: JSON parsing, authorization, the
 * store, the response and the audit line. In one operation a superuser reads a 256-byte secret, or writes a version of
 * a secret at its version limit in its own Raft entry.
 */
@State(Scope.Benchmark)
public class RouteBenchmark {

  private static final int SECRETS = 1 << 8;
  private static final int VERSIONS_KEPT = 10;
  private static final int WARM_UP_PUTS = SECRETS * VERSIONS_KEPT;
  private static final long DEDUPLICATION_WINDOW_NANOS = 20L * 60 * 1_000_000_000;
  /** The unmeasured puts fill the deduplication window; later ones evict as many requests as they add. */
  private static final long PUT_INTERVAL_NANOS = DEDUPLICATION_WINDOW_NANOS / WARM_UP_PUTS;
  private static final int OK = 200;

  private static final Map<String, String> PUT_QUERY = Map.of();
  private static final Map<String, String> GET_QUERY = Map.of(Routes.ACTION, Routes.ACTION_GET);

  private final SpiffeId superuser = SpiffeId.parse(InProcessStore.CALLER.spiffeId());
  private final List<byte[]> puts = new ArrayList<>();
  private final List<byte[]> gets = new ArrayList<>();
  private int next;
  private long clock;
  /** Sums the length of the audit lines, so that the JIT cannot optimize them away. */
  private long auditBytes;

  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Path directory;
  @SuppressWarnings("NullAway.Init") // likewise
  private InProcessStore inProcess;
  @SuppressWarnings("NullAway.Init") // likewise
  private InProcessApi api;

  /** Encodes the requests and writes up to the version limit. */
  @Setup
  public void begin() throws IOException, Failure {
    for (int i = 0; i < SECRETS; i++) {
      String path = "tenants/tenant-1/" + Samples.path(i);
      puts.add(SecretCodecs.PUT_REQUEST
          .encode(new PutSecretRequest(path, SecretValues.of(Map.of("password", Samples.password())))));
      gets.add(SecretCodecs.GET_REQUEST.encode(new GetSecretRequest(path, 0)));
    }
    directory = Files.createTempDirectory("spike-routes-");
    inProcess = InProcessStore.create(directory, 2);
    clock = InProcessStore.START_NANOS;
    EventStore store = inProcess.store();
    InstantSource time = () -> Instant.ofEpochSecond(0, clock);
    LogReader reader = new LogReader(store, _ -> CompletableFuture.completedFuture(null), time);
    LogWriter writer = new LogWriter(store, (proposal, _) -> applyProposal(proposal), time);
    Tenants tenants = new Tenants(store, reader, writer, false);
    MetadataReader metadata = new MetadataReader(store, time);
    api = new InProcessApi(
        new SpikeApi(
            SecretRoutes.of(
                new SecretService(store, tenants, reader, writer, metadata, time, ValuesJson::differingNames,
                    VERSIONS_KEPT,
                    _ -> Optional.empty()),
                new SecretImport(store, tenants, reader, writer, metadata, VERSIONS_KEPT))),
        new Authorizer(Roles.from(Map.of()), store.policies()::findAllowingPolicy, store.tenants()::number),
        new Audit((_, _, _) -> {}, _ -> {}),
        new AuditStream(line -> auditBytes += line.length, true), store::state);
    for (int i = 0; i < WARM_UP_PUTS; i++) {
      put();
    }
  }

  private CompletableFuture<byte[]> applyProposal(byte[] proposal) {
    clock += PUT_INTERVAL_NANOS;
    try {
      byte[] outcomes = inProcess.apply(BatchFrame.encode(clock, List.of(proposal)));
      return CompletableFuture.completedFuture(BatchFrame.decodeOutcomes(outcomes).getFirst());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Benchmark
  public byte[] get() throws Failure {
    return send(GET_QUERY, gets);
  }

  @Benchmark
  public byte[] put() throws Failure {
    return send(PUT_QUERY, puts);
  }

  private byte[] send(Map<String, String> query, List<byte[]> requests) throws Failure {
    HttpResponse response = api.post(Routes.SECRETS, query, requests.get(next++ & SECRETS - 1).clone(), superuser);
    if (response.status() != OK) {
      throw new IllegalStateException("a request was rejected: " + response.status() + " " + response.message());
    }
    return response.body();
  }

  @TearDown
  public void end() throws IOException {
    inProcess.close();
    FileTrees.delete(directory);
  }
}
