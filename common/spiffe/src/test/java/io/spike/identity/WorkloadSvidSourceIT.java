package io.spike.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSocket;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a long-lived source against agent restarts, rotations and failures. */
@Tag("faults")
class WorkloadSvidSourceIT {

  private static final SpiffeId NEXUS = SpiffeId.parse("spiffe://spike.ist/spike/nexus");
  private static final SpiffeId PILOT = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration AWAIT_LIMIT = Duration.ofMinutes(1);

  @TempDir
  Path directory;

  private Path socket;
  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofMinutes(5));
  private DevWorkloadApi api;

  @BeforeEach
  void start() {
    socket = directory.resolve("api.sock");
    api = DevWorkloadApi.start(authority, true);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private DevSocket listen(Registrations registrations) throws IOException {
    return api.listen(socket, registrations);
  }

  private WorkloadSvidSource open() throws IdentityUnavailableException {
    return WorkloadSvidSource.open("unix://" + socket, TIMEOUT, _ -> true);
  }

  @Test
  void missingAgentIsReportedAfterTimeout() {
    Instant before = Instant.now();
    assertThatThrownBy(() -> WorkloadSvidSource.open("unix://" + socket, Duration.ofMillis(600), _ -> true))
        .isInstanceOf(IdentityUnavailableException.class)
        .hasMessage("there is no Workload API socket at " + socket);
    assertThat(Duration.between(before, Instant.now())).isBetween(Duration.ofMillis(500), Duration.ofSeconds(5));
  }

  @Test
  void lateAgentIsFound() throws Exception {
    try (ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor()) {
      later.schedule(() -> listen(Registrations.everyone(NEXUS)), 500, TimeUnit.MILLISECONDS);
      try (WorkloadSvidSource source = open()) {
        assertThat(source.current().id()).isEqualTo(NEXUS);
      }
    }
  }

  @Test
  void rotationsArriveInOrderWithTheirBundles() throws Exception {
    List<Long> generations = new CopyOnWriteArrayList<>();
    try (DevSocket _ = listen(Registrations.everyone(NEXUS)); WorkloadSvidSource source = open()) {
      source.onChange(identity -> generations.add(identity.generation()));
      Identity first = source.current();
      authority.rotateSvids();
      await().until(() -> source.current().generation() == 2);
      assertThat(source.current().chain()).isNotEqualTo(first.chain());

      authority.rotateAuthority();
      await().until(() -> bundleOf(source).size() == 2);
      authority.retireOldAuthorities();
      await().until(() -> bundleOf(source).equals(authority.x509Bundle()));
      assertThat(generations).isSorted().doesNotHaveDuplicates();
    }
  }

  private static List<X509Certificate> bundleOf(SvidSource source) {
    return source.current().bundles().getOrDefault("spike.ist", List.of());
  }

  @Test
  void agentCrashKeepsLastIdentityUntilReconnect() throws Exception {
    try (WorkloadSvidSource source = openOn(listen(Registrations.everyone(NEXUS)))) {
      Identity last = source.current();
      api.close();
      await().until(() -> source.problem().isPresent());
      assertThat(source.current()).isSameAs(last);
      assertThat(source.problem().orElseThrow()).contains(socket.toString());

      api = DevWorkloadApi.start(authority, true);
      listen(Registrations.everyone(NEXUS));
      await().until(() -> source.current().generation() > last.generation());
      assertThat(source.problem()).isEmpty();
    }
  }

  private WorkloadSvidSource openOn(DevSocket listening) throws IdentityUnavailableException {
    return WorkloadSvidSource.open(listening.endpoint(), TIMEOUT, _ -> true);
  }

  @Test
  void reconnectsAfterGracefulStreamEnd() throws Exception {
    try (DevSocket listening = listen(Registrations.everyone(NEXUS)); WorkloadSvidSource source = open()) {
      listening.endStreams();
      await().until(() -> source.current().generation() > 1);
    }
  }

  @Test
  void permissionDeniedIsRetriedUntilGranted() throws Exception {
    Registrations registrations = Registrations.everyone();
    try (DevSocket _ = listen(registrations);
        ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor()) {
      later.schedule(() -> registrations.setEveryone(NEXUS), 800, TimeUnit.MILLISECONDS);
      try (WorkloadSvidSource source = open()) {
        assertThat(source.current().id()).isEqualTo(NEXUS);
      }
    }
  }

  @Test
  void persistentPermissionDeniedIsReported() throws Exception {
    try (DevSocket listening = listen(Registrations.everyone())) {
      assertThatThrownBy(() -> WorkloadSvidSource.open(listening.endpoint(), Duration.ofMillis(700), _ -> true))
          .hasMessage(
              "the Workload API at " + socket + " returned no usable identity: PermissionDenied: no identity issued");
    }
  }

  @Test
  void identityRevokedByAgentIsUnusableUntilReissued() throws Exception {
    Registrations registrations = Registrations.everyone(NEXUS);
    try (DevSocket _ = listen(registrations); WorkloadSvidSource source = open()) {
      X509Certificate[] peer = source.current().chain().toArray(new X509Certificate[0]);
      X509ExtendedKeyManager keyManager = Tls.keyManager(source);
      X509ExtendedTrustManager trustManager = Tls.trustManager(source, _ -> true);
      trustManager.checkClientTrusted(peer, "EC");
      assertThat(keyManager.chooseEngineClientAlias(new String[]{"EC"}, null, null)).isNotNull();

      registrations.withdraw();
      await().atMost(AWAIT_LIMIT).until(() -> source.current().isWithdrawn());
      assertThat(source.problem().orElseThrow()).contains("PermissionDenied: no identity issued");
      assertThat(source.current().id()).isEqualTo(NEXUS);
      assertThat(keyManager.chooseEngineClientAlias(new String[]{"EC"}, null, null)).isNull();
      assertThatThrownBy(() -> trustManager.checkClientTrusted(peer, "EC"))
          .hasMessage("the Workload API withdrew this process's identity " + NEXUS);

      registrations.grant();
      await().atMost(AWAIT_LIMIT).until(() -> !source.current().isWithdrawn());
      assertThat(source.problem()).isEmpty();
      trustManager.checkClientTrusted(peer, "EC");
      assertThat(keyManager.chooseEngineClientAlias(new String[]{"EC"}, null, null)).isNotNull();
    }
  }

  @Test
  void updateWithoutRequiredSpiffeIdIsReportedAndWithdrawsIdentity() throws Exception {
    Registrations registrations = Registrations.everyone(PILOT, NEXUS);
    try (DevSocket listening = listen(registrations);
        WorkloadSvidSource source = WorkloadSvidSource.open(listening.endpoint(), TIMEOUT, NEXUS::equals)) {
      assertThat(source.current().id()).isEqualTo(NEXUS);
      registrations.setEveryone(PILOT);
      await().until(() -> source.problem().isPresent());
      assertThat(source.current().id()).isEqualTo(NEXUS);
      assertThat(source.problem().orElseThrow())
          .contains("none of the issued identities has the required SPIFFE ID: " + PILOT);
      await().atMost(AWAIT_LIMIT).until(() -> source.current().isWithdrawn());
    }
  }

  @Test
  void stalledStreamIsReopenedBeforeSvidExpires() throws Exception {
    DevAuthority brief = DevAuthority.create("spike.ist", Duration.ofSeconds(3));
    try (DevWorkloadApi stalling = DevWorkloadApi.start(brief, true);
        DevSocket listening = stalling.listen(socket, Registrations.everyone(NEXUS));
        WorkloadSvidSource source = openOn(listening)) {
      listening.stall(true);
      Identity stalled = source.current();
      await().until(() -> source.current().generation() > stalled.generation());
      assertThat(Instant.now()).isBefore(stalled.chain().getFirst().getNotAfter().toInstant());
    }
  }

  @Test
  void nonHttp2ResponseIsReportedAndRetried() throws Exception {
    byte[] garbage = "HTTP/1.1 400 Bad Request\r\n\r\nno such thing here".getBytes(StandardCharsets.US_ASCII);
    try (FakeAgent agent = new FakeAgent(socket, garbage, 1)) {
      assertThatThrownBy(() -> WorkloadSvidSource.open("unix://" + socket, Duration.ofSeconds(1), _ -> true))
          .hasMessage("the Workload API at " + socket + " is not responding: the server does not support HTTP/2");
      assertThat(agent.callers()).isGreaterThan(1);
    }
  }

  @Test
  void silentAgentTimesOut() throws Exception {
    try (FakeAgent _ = new FakeAgent(socket, new byte[0], 1)) {
      Instant before = Instant.now();
      assertThatThrownBy(() -> WorkloadApi.fetch("unix://" + socket, Duration.ofMillis(500), _ -> true))
          .hasMessage("the Workload API at " + socket + " is not responding: timed out waiting for a response");
      assertThat(Duration.between(before, Instant.now())).isLessThan(Duration.ofSeconds(30));
    }
  }

  @Test
  void failingListenerDoesNotStopUpdates() throws Exception {
    List<Identity> seen = new CopyOnWriteArrayList<>();
    try (DevSocket _ = listen(Registrations.everyone(NEXUS)); WorkloadSvidSource source = open()) {
      source.onChange(_ -> {
        throw new OutOfMemoryError("on purpose");
      });
      source.onChange(seen::add);
      authority.rotateSvids();
      await().until(() -> seen.size() == 1);
      authority.rotateSvids();
      await().until(() -> seen.size() == 2);
    }
  }

  @Test
  void exceptionInSpiffeIdFilterIsReportedAndSourceRecovers() throws Exception {
    AtomicBoolean broken = new AtomicBoolean();
    try (DevSocket listening = listen(Registrations.everyone(NEXUS));
        WorkloadSvidSource source = WorkloadSvidSource.open(listening.endpoint(), TIMEOUT, _ -> {
          if (broken.get())
            throw new IllegalStateException("on purpose");
          return true;
        })) {
      broken.set(true);
      authority.rotateSvids();
      await().until(() -> source.problem().isPresent());
      assertThat(source.problem().orElseThrow()).contains("on purpose");
      broken.set(false);
      await().until(() -> source.problem().isEmpty());
    }
  }
}
