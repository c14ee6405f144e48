package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.spike.api.AsOf;
import io.spike.api.CancelMoveRequest;
import io.spike.api.Consistency;
import io.spike.api.DecryptRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.ImportSecretRequest;
import io.spike.api.MemberDetails;
import io.spike.api.MemberRequest;
import io.spike.api.NodeRole;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.SecretValues;
import io.spike.api.WatchRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.client.FakeNode.Reply;
import io.spike.client.SpikeException.Kind;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class SpikeClientTest {

  private static final SpiffeId PILOT = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");
  private static final DevAuthority AUTHORITY = DevAuthority.create("spike.ist", Duration.ofHours(1));

  private final List<AutoCloseable> open = new ArrayList<>();

  /** The first TLS handshake in a JVM can take longer than the attempt timeout that these tests use. */
  @BeforeAll
  static void warmUpTls() throws Exception {
    try (FakeNode node = FakeNode.start(AUTHORITY, unused -> Reply.ok("{}"));
        SvidSource source = AUTHORITY.svidSource(PILOT);
        SpikeClient client = SpikeClient
            .open(ClientSettings.of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals))) {
      client.put("warm-up", null);
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable closeable : open.reversed()) {
      closeable.close();
    }
  }

  private <T extends AutoCloseable> T keep(T closeable) {
    open.add(closeable);
    return closeable;
  }

  private FakeNode node(Reply reply) throws IOException {
    return keep(FakeNode.start(AUTHORITY, unused -> reply));
  }

  private SpikeClient client(URI... addresses) {
    return client(Duration.ofSeconds(5), addresses);
  }

  private SpikeClient client(Duration deadline, URI... addresses) {
    // A handshake on a busy machine must not cause a retry that the test does not expect.
    return client(deadline, Duration.ofSeconds(4), addresses);
  }

  private SpikeClient client(Duration deadline, Duration attemptTimeout, URI... addresses) {
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    List<String> texts = Arrays.stream(addresses).map(URI::toString).toList();
    return keep(SpikeClient.open(ClientSettings.of(texts, source, FakeNode.NEXUS::equals).withDeadline(deadline)
        .withAttemptTimeout(attemptTimeout)));
  }

  /** An address that refuses connections for the duration of the test. */
  private URI closedPort() throws IOException {
    return URI.create("https://127.0.0.1:" + keep(new HeldPorts()).next());
  }

  private static SpikeException failureOf(Runnable call) {
    SpikeException failure = catchThrowableOfType(SpikeException.class, call::run);
    assertThat(failure).isNotNull();
    return failure;
  }

  @Test
  void genericCallSendsRouteAndBodyOfGivenEndpoint() throws IOException {
    FakeNode node = node(Reply.ok("{\"members\":[{\"name\":\"nexus-4\"}]}"));
    SpikeClient client = client(node.address());
    byte[] chunk = {'a', 'b'};

    assertThat(client.call(OperatorEndpoints.ADD_MEMBER, new MemberRequest("nexus-4")).members())
        .extracting(MemberDetails::name).containsExactly("nexus-4");
    client.call(OperatorEndpoints.MEMBERS);
    client.call(OperatorEndpoints.RESTORE_BACKUP, chunk);

    assertThat(node.seen).extracting(seen -> seen.target() + " " + seen.body()).containsExactly(
        "/v1/cluster/members?action=add {\"node\":\"nexus-4\"}", "/v1/cluster/members ",
        "/v1/operator/backup/restore ab");
    assertThat(chunk).as("the caller's array is not wiped").containsExactly('a', 'b');
    assertThatThrownBy(() -> client.call(SecretEndpoints.WATCH, new WatchRequest("", "", "", "")))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("changes().watch()");
  }

  @Test
  void secretOperationsUseTheirRoutesAndBodies() throws IOException {
    FakeNode node = node(Reply.ok("{\"data\":{\"k\":\"v\"},\"keys\":[\"a\"],\"metadata\":{\"currentVersion\":2}}"));
    SpikeClient client = client(node.address());
    client.put("a", SecretValues.of(Map.of("k", "v")));
    assertThat(client.get("a", 2)).isEqualTo(SecretValues.of(Map.of("k", "v")));
    assertThat(client.list()).containsExactly("a");
    client.delete("a", List.of(1L));
    client.undelete("a", List.of(1L, 2L));
    assertThat(client.metadata("a", 0).metadata().currentVersion()).isEqualTo(2);
    assertThat(node.seen).extracting(seen -> seen.target() + " " + seen.body()).containsExactly(
        "/v1/store/secrets {\"path\":\"a\",\"values\":{\"k\":\"v\"}}",
        "/v1/store/secrets?action=get {\"path\":\"a\",\"version\":2}", "/v1/store/secrets?action=list {}",
        "/v1/store/secrets?action=delete {\"path\":\"a\",\"versions\":[1]}",
        "/v1/store/secrets?action=undelete {\"path\":\"a\",\"versions\":[1,2]}",
        "/v1/store/secrets/metadata?action=get {\"path\":\"a\"}");
    assertThat(node.requestIds()).doesNotHaveDuplicates().allSatisfy(id -> assertThat(id).isNotEmpty());
  }

  @Test
  void cipherSupportsRawBytesAndJson() throws IOException {
    FakeNode node = node(Reply.ok("a blob"));
    SpikeClient client = client(node.address());
    assertThat(client.encrypt("text".getBytes(UTF_8))).isEqualTo("a blob".getBytes(UTF_8));
    assertThat(client.decrypt("a blob".getBytes(UTF_8))).isEqualTo("a blob".getBytes(UTF_8));
    node.script(
        unused -> Reply.ok("{\"version\":1,\"nonce\":\"AAAA\",\"ciphertext\":\"AQI=\",\"plaintext\":\"AQ==\"}"));
    try (EncryptRequest request = new EncryptRequest(new byte[]{1}, "")) {
      assertThat(client.encrypt(request)).isEqualTo(new EncryptAnswer(1, new byte[3], new byte[]{1, 2}, null));
    }
    assertThat(client.decrypt(new DecryptRequest(1, new byte[3], new byte[]{1, 2}, ""))).containsExactly(1);
    node.script(unused -> Reply.ok("{\"imported\":true}"));
    assertThat(client.importCipherKey("pepsi", new byte[]{1})).isTrue();
    assertThat(node.seen).extracting(seen -> seen.target() + " " + seen.body()).containsExactly(
        "/v1/cipher/encrypt text", "/v1/cipher/decrypt a blob", "/v1/cipher/encrypt {\"plaintext\":\"AQ==\"}",
        "/v1/cipher/decrypt {\"version\":1,\"nonce\":\"AAAA\",\"ciphertext\":\"AQI=\"}",
        "/v1/keys/cipher/import {\"tenant\":\"pepsi\",\"key\":\"AQ==\"}");
  }

  @Test
  void importSendsVersionNumberAndTimestamps() throws IOException {
    FakeNode node = node(Reply.ok("{\"imported\":true}"));
    SpikeClient client = client(node.address());
    Instant time = Instant.parse("2026-01-02T03:04:05.6Z");
    try (ImportSecretRequest version = new ImportSecretRequest("a", 3, SecretValues.of(Map.of("k", "v")), time,
        Instant.parse("2026-01-01T00:00:00Z"), 10, true)) {
      assertThat(client.importSecret(version)).isTrue();
      assertThat(version.toString()).doesNotContain("\"v\"").contains("SecretValues[1 names]");
    }
    assertThat(node.seen).extracting(seen -> seen.target() + " " + seen.body()).containsExactly(
        "/v1/operator/import {\"path\":\"a\",\"version\":3,\"values\":{\"k\":\"v\"},"
            + "\"createdTime\":\"2026-01-02T03:04:05.6Z\",\"secretCreatedTime\":\"2026-01-01T00:00:00Z\","
            + "\"maxVersions\":10,\"dryRun\":true}");
  }

  @Test
  void readsSendAsOfAndConsistencyHeaders() throws IOException {
    FakeNode node = node(Reply.ok("{\"keys\":[\"a\"]}"));
    SpikeClient client = client(node.address());
    client.list();
    CallOptions then = CallOptions.DEFAULT.withAsOf(AsOf.parse("2026-01-02T05:04:05.5+02:00"));
    client.with(then.withConsistency(Consistency.LOCAL)).list();
    client.with(CallOptions.DEFAULT.withAsOf(AsOf.parse("1.7")).withConsistency(Consistency.parse("at-least=1.9")))
        .list();
    assertThat(node.seen).extracting(seen -> seen.asOf() + " " + seen.consistency()).containsExactly("null null",
        "2026-01-02T03:04:05.500Z local", "1.7 at-least=1.9");
  }

  @ParameterizedTest
  @CsvSource({"value_erased, VALUE_ERASED", "position_lost, POSITION_LOST", "melted, GEN_GENERAL_FAILURE"})
  void status410KeepsErrorCodeAndIsNotRetried(String code, ErrorCode expected) throws IOException {
    FakeNode node = node(Reply.error(410, code));
    SpikeException failure = failureOf(() -> client(node.address()).get("a"));
    assertThat(failure.kind()).isEqualTo(Kind.GONE);
    assertThat(failure.code()).isEqualTo(expected);
    assertThat(node.seen).hasSize(1);
  }

  @Test
  void clusterAndHealthAreReadWithGet() throws IOException {
    FakeNode node = node(Reply.ok("{\"clusterId\":\"00\",\"leader\":\"nexus-1\",\"term\":3}"));
    assertThat(client(node.address()).cluster().term()).isEqualTo(3);
    assertThat(node.seen.getFirst().target()).isEqualTo("/v1/cluster");
  }

  @Test
  void healthOfSealedNodeDoesNotThrow() throws IOException {
    FakeNode node = node(new Reply(503, "{\"sealed\":true,\"role\":\"follower\"}", Map.of()));
    assertThat(client(node.address()).health(node.address()))
        .satisfies(health -> assertThat(health.sealed()).isTrue())
        .satisfies(health -> assertThat(health.role()).isEqualTo(NodeRole.FOLLOWER));
  }

  @Test
  void refusedConnectionFailsOverWithSameRequestId() throws IOException {
    FakeNode node = node(Reply.ok("{}"));
    SpikeClient client = client(closedPort(), node.address()).with(CallOptions.DEFAULT.withRequestId("mine"));
    client.put("a", null);
    assertThat(node.requestIds()).containsExactly("mine");
  }

  @Test
  @Tag("slow")
  void operatorSealIsReportedAlthoughAnotherNodeMissedIt() throws IOException {
    URI sealed = node(Reply.notReady(Reason.SEALED).with(Headers.CAUSE, ErrorCause.SEALED_BY_OPERATOR.wire()))
        .address();
    URI waiting = node(Reply.notReady(Reason.SEALED)).address();

    for (URI[] addresses : new URI[][]{{sealed, waiting}, {waiting, sealed}}) {
      assertThatThrownBy(() -> client(Duration.ofSeconds(1), addresses).list()).isInstanceOfSatisfying(
          SpikeException.class, e -> assertThat(e.errorCause()).isEqualTo(ErrorCause.SEALED_BY_OPERATOR));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UPGRADE_PENDING", "FROZEN", "SHARDS_NOT_EXPORTED"})
  void stateThatNeedsOperatorFailsWithoutRetry(Reason reason) throws IOException {
    FakeNode first = node(Reply.notReady(reason));
    FakeNode second = node(Reply.ok("{}"));
    assertThatThrownBy(() -> client(first.address(), second.address()).put("a", null))
        .hasMessageContaining(reason.wire());
    assertThat(second.requestIds()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(value = Reason.class, mode = EnumSource.Mode.EXCLUDE, names = {"UPGRADE_PENDING", "FROZEN",
      "SHARDS_NOT_EXPORTED"})
  void notReadyNodeFailsOverWithSameRequestId(Reason reason) throws IOException {
    FakeNode first = node(Reply.notReady(reason));
    FakeNode second = node(Reply.ok("{}"));
    client(first.address(), second.address()).put("a", null);
    assertThat(first.requestIds()).hasSize(1).isEqualTo(second.requestIds());
  }

  @Test
  void closedConnectionFailsOverWithSameRequestId() throws IOException {
    FakeNode first = node(Reply.hangUp());
    FakeNode second = node(Reply.ok("{}"));
    client(first.address(), second.address()).put("a", null);
    assertThat(first.requestIds()).hasSize(1).isEqualTo(second.requestIds());
  }

  /** The client's timeouts exceed the test's, so waiting for one fails the test. */
  @Test
  void connectionErrorsFailOverWithoutWaiting() throws IOException {
    FakeNode hangsUp = node(Reply.hangUp());
    FakeNode serves = node(Reply.ok("{}"));
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    List<String> addresses = List.of(closedPort().toString(), resetting().toString(), hangsUp.address().toString(),
        serves.address().toString());
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(addresses, source, FakeNode.NEXUS::equals)
        .withDeadline(Duration.ofMinutes(4)).withAttemptTimeout(Duration.ofMinutes(3))));
    client.put("a", null);
    assertThat(hangsUp.requestIds()).hasSize(1).isEqualTo(serves.requestIds());
  }

  /** An address that resets every connection after its first bytes. */
  private URI resetting() throws IOException {
    ServerSocket listener = keep(new ServerSocket(0, 8, InetAddress.getLoopbackAddress()));
    Thread.ofVirtual().start(() -> {
      while (!listener.isClosed()) {
        try (Socket socket = listener.accept()) {
          socket.setSoLinger(true, 0);
          assertThat(socket.getInputStream().read()).isNotNegative();
        } catch (IOException ignored) {
          // The test has ended, or the client closed first.
        }
      }
    });
    return URI.create("https://127.0.0.1:" + listener.getLocalPort());
  }

  @Test
  void timeoutFailsOverWithSameRequestId() throws IOException {
    FakeNode first = node(Reply.silence());
    FakeNode second = node(Reply.ok("{}"));
    client(Duration.ofSeconds(15), Duration.ofSeconds(2), first.address(), second.address()).put("a", null);
    assertThat(first.requestIds()).hasSize(1).isEqualTo(second.requestIds());
  }

  @Test
  @Tag("slow")
  void stalledResponseFailsOverUntilDeadline() throws IOException {
    FakeNode first = node(Reply.endless("{"));
    FakeNode second = node(Reply.ok("{}"));
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(
        List.of(first.address().toString(), second.address().toString()), source, FakeNode.NEXUS::equals)
        .withAttemptTimeout(Duration.ofSeconds(2))));
    client.put("a", null);
    assertThat(first.requestIds()).hasSize(1).isEqualTo(second.requestIds());
    second.script(unused -> Reply.endless("{"));
    SpikeClient hurried = client.with(CallOptions.DEFAULT.withDeadline(Duration.ofSeconds(1)));
    assertThat(failureOf(() -> hurried.put("a", null)).outcomeUnknown()).isTrue();
  }

  @Test
  @Tag("slow")
  void moveFailsOverFromSilentNode() throws IOException {
    FakeNode first = node(Reply.silence());
    FakeNode second = node(Reply.ok("{}"));
    client(Duration.ofSeconds(6), Duration.ofMillis(500), first.address(), second.address()).call(
        OperatorEndpoints.CANCEL_MOVE,
        new CancelMoveRequest(false));
    assertThat(second.requestIds()).hasSize(1);
  }

  @Test
  void shortDeadlineDoesNotMarkNodeFailed() throws IOException {
    FakeNode first = keep(FakeNode.start(AUTHORITY,
        seen -> seen.target().endsWith("=list") ? Reply.ok("{}") : Reply.silence()));
    FakeNode second = node(Reply.ok("{}"));
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(
        List.of(first.address().toString(), second.address().toString()), source, FakeNode.NEXUS::equals)));
    client.list();
    SpikeClient hurried = client.with(CallOptions.DEFAULT.withDeadline(Duration.ofMillis(100)));
    assertThat(failureOf(() -> hurried.put("a", null)).outcomeUnknown()).isTrue();
    client.list();
    assertThat(second.seen).isEmpty();
    assertThat(first.seen.stream().map(FakeNode.RecordedRequest::port).distinct()).hasSize(1);
  }

  @Test
  void repeatedShortDeadlinesFailOverFromDeadNode() throws IOException {
    FakeNode first = node(Reply.silence());
    FakeNode second = node(Reply.ok("{}"));
    SpikeClient client = client(Duration.ofMillis(200), first.address(), second.address());
    while (second.seen.isEmpty()) {
      try {
        client.put("a", null);
      } catch (SpikeException e) {
        assertThat(e.kind()).isEqualTo(Kind.UNAVAILABLE);
      }
    }
    assertThat(first.seen).hasSizeGreaterThan(1);
  }

  @Test
  @Tag("slow")
  void responseThatKeepsStreamingMayFinishAfterDeadline() throws IOException {
    FakeNode node = node(Reply.slow("{" + " ".repeat(25) + "}"));
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(List.of(node.address().toString()), source,
        FakeNode.NEXUS::equals).withDeadline(Duration.ofSeconds(2))));
    client.put("a", null);
    assertThat(node.seen).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  @Tag("slow")
  void unresponsiveConnectionIsReplacedByNewOne(int earlierResponses) throws IOException {
    Set<Integer> ports = ConcurrentHashMap.newKeySet();
    FakeNode node = keep(FakeNode.start(AUTHORITY, seen -> {
      ports.add(seen.port());
      return ports.size() > 1 || seen.target().endsWith("=list") ? Reply.ok("{}") : Reply.silence();
    }));
    SpikeClient client = client(node.address());
    for (int response = 0; response < earlierResponses; response++) {
      client.list();
    }
    client.put("a", null);
    assertThat(ports).hasSize(2);
  }

  @Test
  void writeOutcomeIsUnknownIfServerBecomesUntrustedBeforeResponding() throws IOException {
    DevSvidSource source = keep(AUTHORITY.svidSource(PILOT));
    FakeNode node = keep(FakeNode.start(AUTHORITY, unused -> {
      source.replaceBundles(Map.of());
      return Reply.ok("{}");
    }));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(List.of(node.address().toString()), source,
        FakeNode.NEXUS::equals).withDeadline(Duration.ofSeconds(1))));
    assertThat(failureOf(() -> client.put("a", null)).outcomeUnknown()).isTrue();
  }

  /** The calls' timeouts exceed the test's, so only closing can end them. */
  @Test
  void closeAbortsCallsStartedBeforeCertificateRotation() throws Exception {
    Semaphore received = new Semaphore(0);
    FakeNode node = keep(FakeNode.start(AUTHORITY, unused -> {
      received.release();
      return Reply.silence();
    }));
    DevSvidSource source = keep(AUTHORITY.svidSource(PILOT));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(List.of(node.address().toString()), source,
        FakeNode.NEXUS::equals).withDeadline(Duration.ofMinutes(4)).withAttemptTimeout(Duration.ofMinutes(3))));
    ExecutorService callers = keep(Executors.newVirtualThreadPerTaskExecutor());
    List<Future<SpikeException>> calls = new ArrayList<>();
    for (int call = 0; call < 2; call++) {
      calls.add(callers.submit(() -> failureOf(() -> client.put("a", null))));
      received.acquire();
      source.rotate();
    }
    client.close();
    for (Future<SpikeException> call : calls) {
      assertThat(call.get()).hasMessage("the client is closed");
      assertThat(call.get().outcomeUnknown()).isTrue();
    }
    assertThat(failureOf(client::list)).hasMessage("the client is closed");
  }

  @Test
  void addressesAreRetriedInOrderUntilSuccess() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    List<String> order = new java.util.concurrent.CopyOnWriteArrayList<>();
    List<FakeNode> nodes = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      nodes.add(keep(FakeNode.start(AUTHORITY, unused -> {
        order.add(name);
        return calls.incrementAndGet() < 8 ? Reply.notReady(Reason.NO_LEADER) : Reply.ok("{}");
      })));
    }
    client(nodes.get(0).address(), nodes.get(1).address(), nodes.get(2).address()).put("x", null);
    assertThat(order).containsExactly("a", "b", "c", "a", "b", "c", "a", "b");
    assertThat(nodes.stream().flatMap(node -> node.requestIds().stream()).distinct()).hasSize(1);
  }

  @Test
  void leaderHintRoutesLaterCallsToLeader() throws IOException {
    FakeNode leader = node(Reply.ok("{}"));
    FakeNode follower = node(Reply.ok("{}").with(Headers.LEADER, leader.address().toString()));
    SpikeClient client = client(follower.address(), leader.address());
    client.put("a", null);
    client.put("b", null);
    assertThat(follower.seen).hasSize(1);
    assertThat(leader.seen).hasSize(1);
  }

  @Test
  void notReadyResponseWithLeaderHintRetriesOnLeader() throws IOException {
    FakeNode other = node(Reply.ok("{}"));
    FakeNode leader = node(Reply.ok("{}"));
    FakeNode follower = node(Reply.notReady(Reason.LAGGING).with(Headers.LEADER, leader.address().toString()));
    client(follower.address(), other.address(), leader.address()).put("a", null);
    assertThat(other.seen).isEmpty();
    assertThat(leader.requestIds()).isEqualTo(follower.requestIds());
  }

  @Test
  void unreachableLeaderIsForgotten() throws IOException {
    FakeNode leader = node(Reply.ok("{}"));
    FakeNode follower = node(Reply.ok("{}").with(Headers.LEADER, leader.address().toString()));
    SpikeClient client = client(follower.address());
    client.put("a", null);
    client.put("b", null);
    leader.close();
    client.put("c", null);
    client.put("d", null);
    assertThat(leader.seen).hasSize(1);
    assertThat(follower.seen).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"400, api_bad_request, INVALID", "401, access_unauthorized, DENIED", "404, api_not_found, NOT_FOUND",
      "409, entity_exists, CONFLICT", "429, gen_general_failure, QUOTA", "500, api_internal_error, UNAVAILABLE",
      "403, gen_general_failure, UNAVAILABLE"})
  void errorResponseIsNotRetried(int status, String code, Kind kind) throws IOException {
    FakeNode first = node(Reply.error(status, code));
    FakeNode second = node(Reply.ok("{}"));
    SpikeException failure = failureOf(() -> client(first.address(), second.address()).put("a", null));
    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.status()).isEqualTo(status);
    assertThat(failure.code().wire()).isEqualTo(code);
    assertThat(failure.outcomeUnknown()).isFalse();
    assertThat(first.seen).hasSize(1);
    assertThat(second.seen).isEmpty();
  }

  @Test
  void exceptionIncludesServerMessage() throws IOException {
    FakeNode node = node(Reply.error(400, "api_bad_request").with(Headers.MESSAGE, "path must not be empty"));
    SpikeException failure = failureOf(() -> client(node.address()).put("", null));
    assertThat(failure).hasMessage(node.address().getAuthority() + " responded: path must not be empty");
  }

  @Test
  @Tag("slow")
  void deadlineReportsLastFailureAndReason() throws IOException {
    FakeNode node = node(Reply.notReady(Reason.NO_LEADER));
    SpikeException failure = failureOf(() -> client(Duration.ofSeconds(2), node.address()).put("a", null));
    assertThat(failure.kind()).isEqualTo(Kind.NOT_READY);
    assertThat(failure.reason()).isEqualTo(Reason.NO_LEADER);
    assertThat(failure.requestId()).isEqualTo(node.requestIds().getFirst());
    assertThat(node.requestIds()).hasSizeGreaterThan(2).containsOnly(failure.requestId());
  }

  /** The deadline could interrupt the last attempt, so a denial ends this call instead. */
  @Test
  void writeRejectedOnEveryAttemptHasKnownOutcome() throws IOException {
    AtomicInteger attempts = new AtomicInteger();
    FakeNode node = keep(FakeNode.start(AUTHORITY, unused -> attempts.incrementAndGet() < 3
        ? Reply.notReady(Reason.NO_LEADER)
        : Reply.error(401, "access_unauthorized")));
    SpikeException failure = failureOf(() -> client(node.address()).put("a", null));
    assertThat(failure.kind()).isEqualTo(Kind.DENIED);
    assertThat(failure.outcomeUnknown()).isFalse();
    assertThat(node.seen).hasSize(3);
  }

  @Test
  void silentNodeLeavesWriteOutcomeUnknown() throws IOException {
    FakeNode node = node(Reply.silence());
    SpikeException failure = failureOf(() -> client(Duration.ofMillis(300), node.address()).put("a", null));
    assertThat(failure.kind()).isEqualTo(Kind.UNAVAILABLE);
    assertThat(failure.outcomeUnknown()).isTrue();
    assertThat(failure).hasMessageContaining("did not respond before the timeout");
  }

  @Test
  void refusedConnectionErrorNamesAddress() throws IOException {
    URI closed = closedPort();
    SpikeException failure = failureOf(() -> client(Duration.ofMillis(200), closed).list());
    assertThat(failure.outcomeUnknown()).isFalse();
    assertThat(failure).hasMessage(closed.getAuthority() + " refused the connection");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @Tag("slow")
  void liveNodeErrorIsPreferredOverRefusedConnection(int index) throws IOException {
    List<URI> addresses = new ArrayList<>(List.of(closedPort(), closedPort()));
    FakeNode survivor = node(Reply.notReady(Reason.NO_LEADER).with(Headers.MESSAGE, "no leader is known"));
    addresses.add(index, survivor.address());
    SpikeException failure = failureOf(() -> client(Duration.ofSeconds(2), addresses.toArray(URI[]::new)).list());
    assertThat(failure.kind()).isEqualTo(SpikeException.Kind.NOT_READY);
    assertThat(failure).hasMessageEndingWith("no leader is known");
  }

  @Test
  @Tag("slow")
  void timeoutOnOnlyReachableNodeIsReportedAsLostQuorum() throws IOException {
    URI survivor = node(Reply.notReady(Reason.TIMEOUT)).address();
    URI[] addresses = {closedPort(), closedPort(), survivor};
    SpikeException failure = failureOf(
        () -> client(Duration.ofSeconds(2), addresses).list());
    assertThat(failure.kind()).isEqualTo(SpikeException.Kind.NOT_READY);
    assertThat(failure).hasMessageContaining(survivor.getAuthority()).hasMessageContaining("lost quorum");
  }

  @Test
  void uninitializedClusterFailsImmediately() throws IOException {
    FakeNode first = node(Reply.notReady(Reason.UNINITIALIZED));
    FakeNode second = node(Reply.notReady(Reason.UNINITIALIZED));
    SpikeException failure = failureOf(() -> client(first.address(), second.address()).list());
    assertThat(failure.reason()).isEqualTo(Reason.UNINITIALIZED);
    assertThat(first.seen).hasSize(1);
    assertThat(second.seen).hasSize(1);
  }

  @Test
  void clientWithFixedCertificateRejectsServerWithWrongSpiffeId() throws IOException {
    FakeNode impostor = keep(FakeNode.start(AUTHORITY, SpiffeId.parse("spiffe://spike.ist/spike/keeper"),
        unused -> Reply.ok("{}")));
    try (SvidSource source = AUTHORITY.svidSource(PILOT);
        SpikeClient client = SpikeClient.open(ClientSettings.of(List.of(impostor.address()), source.current(),
            FakeNode.NEXUS::equals))) {
      SpikeException failure = failureOf(client::list);
      assertThat(failure.kind()).isEqualTo(Kind.UNAVAILABLE);
      assertThat(failure).hasMessageContaining("failed mutual TLS authentication")
          .hasMessageContaining("/spike/keeper");
    }
    assertThat(impostor.seen).isEmpty();
  }

  @Test
  void nonSpikeResponseIsReported() throws IOException {
    FakeNode node = node(Reply.ok("<html>"));
    assertThat(failureOf(() -> client(node.address()).list())).hasMessageContaining("not a valid SPIKE response");
  }

  @Test
  void errorCodeWithStatus200IsFailure() throws IOException {
    FakeNode node = node(Reply.ok("{\"keys\":null,\"err\":\"entity_load_failed\"}"));
    assertThat(failureOf(() -> client(node.address()).list()).kind()).isEqualTo(Kind.UNAVAILABLE);
  }

  @Test
  void clientRemembersHighestLogPositionSeenInResponses() throws IOException {
    // Keyed on the path, not the request count, because a busy machine may cause a retry.
    FakeNode node = keep(FakeNode.start(AUTHORITY, request -> Reply.ok("{}").with(Headers.POSITION,
        request.body().contains("\"first\"") ? "1.42" : "1.7")));
    SpikeClient client = client(node.address());
    assertThat(client.position()).isNull();
    client.put("first", null);
    client.put("second", null);
    assertThat(client.position()).isEqualTo(new Position(1, 42));
  }

  @Test
  @Tag("slow")
  void clientIsSharedBy256Threads() throws Exception {
    FakeNode node = node(Reply.ok("{}"));
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    SpikeClient client = keep(SpikeClient.open(ClientSettings.of(List.of(node.address().toString()), source,
        FakeNode.NEXUS::equals).withDeadline(Duration.ofSeconds(25))));
    AtomicInteger done = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 256; i++) {
      threads.add(Thread.startVirtualThread(() -> {
        for (int k = 0; k < 5; k++) {
          client.put("a", null);
        }
        done.incrementAndGet();
      }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(done).hasValue(256);
    assertThat(node.requestIds()).doesNotHaveDuplicates().hasSize(256 * 5);
  }

  @Test
  void deadlineBeyondDeduplicationWindowIsRejected() throws IOException {
    Duration tooLong = CallOptions.MAX_DEADLINE.plusMillis(1);
    String message = "the deadline must be at most 15 minutes: a write retried for longer could be applied twice";

    assertThat(CallOptions.DEFAULT.withDeadline(CallOptions.MAX_DEADLINE).deadline()).isNotNull();
    assertThat(catchThrowableOfType(IllegalArgumentException.class, () -> CallOptions.DEFAULT.withDeadline(tooLong)))
        .hasMessage(message);
    SvidSource source = keep(AUTHORITY.svidSource(PILOT));
    ClientSettings settings = ClientSettings.of(List.of(closedPort().toString()), source, FakeNode.NEXUS::equals);
    assertThat(catchThrowableOfType(IllegalArgumentException.class, () -> settings.withDeadline(tooLong)))
        .hasMessage(message);
  }

  @Test
  void openWarnsIfServerIdentityCheckAcceptsWholeTrustDomain() {
    List<String> logged = new ArrayList<>();
    Logger logger = Logger.getLogger(SpikeClient.class.getName());
    logger.setFilter(record -> !logged.add(record.getMessage()));
    try (SvidSource identity = AUTHORITY.svidSource(PILOT)) {
      List<String> addresses = List.of("https://127.0.0.1:1");
      SpikeClient.open(ClientSettings.of(addresses, identity, FakeNode.NEXUS::equals)).close();
      assertThat(logged).isEmpty();

      SpikeClient.open(ClientSettings.of(addresses, identity, id -> id.trustDomain().equals("spike.ist"))).close();
      assertThat(logged).singleElement().asString().contains("accepts IDs of other workloads");
    } finally {
      logger.setFilter(null);
    }
  }
}
