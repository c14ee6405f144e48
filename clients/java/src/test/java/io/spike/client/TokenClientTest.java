package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.client.FakeNode.RecordedRequest;
import io.spike.client.FakeNode.Reply;
import io.spike.client.SpikeException.Kind;
import io.spike.identity.SpiffeId;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.DevAuthority;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class TokenClientTest {

  private static final DevAuthority AUTHORITY = DevAuthority.create("spike.ist", Duration.ofHours(1));
  private static final TrustBundle BUNDLE = TrustBundle.of("spike.ist", AUTHORITY.x509Bundle());
  private static final Reply OK = Reply.ok("{}");
  private static final Reply DENIED = Reply.error(401, "access_unauthorized");
  private static final Reply INVALID_TOKEN = DENIED.with(Headers.MESSAGE, "invalid token: expired")
      .with(Headers.CAUSE, "invalid-token");

  private final List<AutoCloseable> open = new ArrayList<>();
  private final AtomicInteger logins = new AtomicInteger();
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir
  private Path directory;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable closeable : open.reversed()) {
      closeable.close();
    }
  }

  @Test
  void tokenIsSentOnlyToConfiguredAddresses() throws IOException {
    FakeNode leader = node(unused -> OK);
    FakeNode node = node(unused -> OK.with(Headers.LEADER, leader.address().toString()));
    SpikeClient client = client(settings(node).withToken(TokenSource.of("t0k3n")));

    client.list();
    client.encrypt(new Upload(() -> new ByteArrayInputStream(new byte[3]), 3, true), new ByteArrayOutputStream());
    client.health(leader.address());

    assertThat(node.seen).extracting(RecordedRequest::authorization).containsExactly("Bearer t0k3n", "Bearer t0k3n");
    assertThat(leader.seen).extracting(RecordedRequest::authorization).containsExactly("null");
  }

  @Test
  void serverWithWrongSpiffeIdOrCaReceivesNoRequest() throws IOException {
    FakeNode otherId = keep(FakeNode.tokenListener(AUTHORITY, SpiffeId.parse("spiffe://spike.ist/web"), unused -> OK));
    FakeNode otherCa = keep(
        FakeNode.tokenListener(DevAuthority.create("spike.ist", Duration.ofHours(1)), FakeNode.NEXUS, unused -> OK));

    for (FakeNode node : List.of(otherId, otherCa)) {
      assertThatThrownBy(client(settings(node).withToken(TokenSource.of("t0k3n")).withOneShot())::list)
          .hasMessageContaining("check the CA bundle");
      assertThat(node.seen).isEmpty();
    }
  }

  @Test
  void bundleFileIsReloadedAndSurvivesPartialWrite() throws Exception {
    Path file = Files.writeString(directory.resolve("ca.pem"),
        pem(DevAuthority.create("spike.ist", Duration.ofHours(1))));
    assertThat(TrustBundle.trustDomainOf(file)).contains("spike.ist");
    ClientSettings settings = ClientSettings.of(List.of(node(unused -> OK).address().toString()),
        TrustBundle.load("spike.ist", file), FakeNode.NEXUS::equals).withOneShot();
    assertThatThrownBy(client(settings)::list).isInstanceOf(SpikeException.class);

    Files.writeString(file, pem(AUTHORITY));
    assertThat(client(settings).list()).isEmpty();
    Files.writeString(file, pem(AUTHORITY).substring(0, 100));
    assertThat(client(settings).list()).isEmpty();
  }

  @Test
  void toStringAndErrorsHideToken() throws IOException {
    record Leaky(String token) implements TokenSource {}
    ClientSettings settings = settings(node(unused -> OK)).withToken(new Leaky("t0k3n\n"));

    assertThat(settings.toString()).doesNotContain("t0k3n");
    assertThatThrownBy(client(settings)::list).isInstanceOf(IllegalArgumentException.class).message()
        .doesNotContain("t0k3n");
  }

  @Test
  void invalidTokenAndDenialDifferAndAreNotRetried() throws IOException {
    FakeNode node = node(unused -> INVALID_TOKEN);
    SpikeClient client = client(settings(node).withToken(TokenSource.of("t0k3n")));

    assertThat(catchThrowableOfType(SpikeException.class, client::list).invalidToken()).isTrue();
    node.script(unused -> DENIED);
    assertThat(catchThrowableOfType(SpikeException.class, client::list).invalidToken()).isFalse();
    assertThat(node.seen).hasSize(2);
  }

  @Test
  void loginRenewsWithNewJwtBeforeExpiry() throws IOException {
    FakeNode node = node(unused -> newToken());
    JwtLogin login = login(settings(node));
    assertThat(login.token()).isEqualTo("token-1");
    now = now.plusSeconds(599);
    assertThat(login.token()).isEqualTo("token-1");

    Files.writeString(directory.resolve("jwt"), "second\n");
    now = now.plusSeconds(1);
    assertThat(login.token()).isEqualTo("token-1");
    await().until(() -> login.token().equals("token-2"));

    assertThat(node.seen).extracting(RecordedRequest::body).containsExactly("{\"issuer\":\"k8s\",\"jwt\":\"first\"}",
        "{\"issuer\":\"k8s\",\"jwt\":\"second\"}");
  }

  @Test
  void outageFailsCallsOnlyAfterTokenExpires() throws IOException {
    FakeNode node = node(unused -> newToken());
    JwtLogin login = login(settings(node).withDeadline(Duration.ofSeconds(10)));
    assertThat(login.token()).isEqualTo("token-1");

    node.script(unused -> Reply.notReady(Reason.UNINITIALIZED));
    now = now.plusSeconds(899);
    assertThat(login.token()).isEqualTo("token-1");
    now = now.plusSeconds(1);
    assertThat(catchThrowableOfType(SpikeException.class, login::token).kind()).isEqualTo(Kind.NOT_READY);

    node.script(unused -> newToken());
    assertThat(login.token()).isEqualTo("token-2");
  }

  @Test
  void rejectedTokenTriggersAtMostOneNewLoginPerCall() throws IOException {
    FakeNode node = node(seen -> seen.target().equals(Routes.LOGIN)
        ? newToken()
        : seen.authorization().equals("Bearer token-2") ? OK : INVALID_TOKEN);
    SpikeClient client = client(settings(node).withToken(login(settings(node))));

    assertThat(client.list()).isEmpty();
    assertThat(node.seen.get(3).requestId()).isEqualTo(node.seen.get(1).requestId());

    node.script(seen -> seen.target().equals(Routes.LOGIN) ? newToken() : INVALID_TOKEN);
    assertThat(catchThrowableOfType(SpikeException.class, client::list).invalidToken()).isTrue();
    assertThat(logins).hasValue(3);
  }

  @Test
  void missingJwtFileErrorNamesPath() throws IOException {
    JwtLogin login = login(settings(node(unused -> newToken())));
    Files.delete(directory.resolve("jwt"));

    assertThatThrownBy(login::token).isInstanceOf(SpikeException.class)
        .hasMessageContaining(directory.resolve("jwt").toString());
  }

  @Test
  void idleAppRoleLoginRenewsAcrossOutageWithoutSecretId() throws IOException {
    FakeNode node = node(unused -> newToken());
    AppRoleLogin login = appRoleLogin(node);
    assertThat(login.token()).isEqualTo("token-1");

    node.script(unused -> Reply.notReady(Reason.UNINITIALIZED));
    now = now.plusSeconds(600);
    await().until(() -> node.seen.size() > 1);
    assertThat(login.token()).isEqualTo("token-1");
    now = now.plusSeconds(300);
    assertThat(catchThrowableOfType(SpikeException.class, login::token).kind()).isEqualTo(Kind.NOT_READY);

    node.script(unused -> renewedUntil(now.plusSeconds(900)));
    assertThat(login.token()).isEqualTo("token-1");
    assertThat(node.seen.stream().skip(1)).allMatch(TokenClientTest::isRenewal);
  }

  @Test
  void appRoleLoginReadsFileAgainWhenRenewalIsFutile() throws IOException {
    FakeNode node = node(unused -> newToken());
    AppRoleLogin login = appRoleLogin(node);
    assertThat(login.token()).isEqualTo("token-1");

    for (Reply refusal : List.of(renewedUntil(now.plusSeconds(900)), INVALID_TOKEN, Reply.error(400, "api_bad_request"),
        Reply.notReady(Reason.FROZEN))) {
      int next = logins.get() + 1;
      Files.writeString(directory.resolve("secret-id"), "\ufeffid-" + next + "\r\n");
      node.script(seen -> isRenewal(seen) ? refusal : newToken());
      now = now.plusSeconds(900);

      assertThat(login.token()).isEqualTo("token-" + next);
      assertThat(node.seen.getLast().body()).contains("\"id-" + next + "\"");
      assertThat(node.seen.getLast().authorization()).isEqualTo("null");
    }
  }

  @Test
  void credentialFileInUtf16IsRejected() throws IOException {
    Path file = Files.writeString(directory.resolve("secret-id"), "\ufeffid-1", UTF_16LE);
    assertThatThrownBy(() -> CredentialFile.read(file, "secret ID")).hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void secretIdInPlaceOfFileNameIsNotRevealed() {
    String secretId = UUID.randomUUID().toString();
    assertThatThrownBy(() -> CredentialFile.read(Path.of(secretId), "secret ID")).hasMessageContaining("instead of")
        .hasMessageNotContaining(secretId).cause().hasMessageNotContaining(secretId);
  }

  @Test
  void openClientFollowsCaReplacement() throws Exception {
    DevAuthority next = DevAuthority.create("spike.ist", Duration.ofHours(1));
    FakeNode before = node(unused -> OK);
    FakeNode after = keep(FakeNode.tokenListener(next, FakeNode.NEXUS, unused -> OK));
    Path file = Files.writeString(directory.resolve("ca.pem"), pem(AUTHORITY));
    SpikeClient client = client(ClientSettings.of(List.of(before.address().toString(), after.address().toString()),
        TrustBundle.load("spike.ist", file), FakeNode.NEXUS::equals));
    client.list();

    before.script(unused -> Reply.notReady(Reason.SEALED));
    Files.writeString(file, pem(next));

    assertThat(client.list()).isEmpty();
    assertThat(after.seen).isNotEmpty();
  }

  private static boolean isRenewal(RecordedRequest request) {
    return request.target().equals(AuthEndpoints.RENEW_TOKEN.target());
  }

  private static Reply renewedUntil(Instant expiry) {
    return Reply.ok("{\"expires\":\"" + expiry + "\"}");
  }

  private AppRoleLogin appRoleLogin(FakeNode node) throws IOException {
    return keep(new AppRoleLogin(settings(node), "", "approle", "shop",
        Files.writeString(directory.resolve("secret-id"), "id-1\n"), () -> now));
  }

  private Reply newToken() {
    return Reply.ok("{\"token\":\"token-%d\",\"spiffeId\":\"spiffe://spike.ist/a\",\"expires\":\"%s\"}"
        .formatted(logins.incrementAndGet(), now.plusSeconds(900)));
  }

  private JwtLogin login(ClientSettings settings) throws IOException {
    return keep(
        new JwtLogin(settings, "", "k8s", "", Files.writeString(directory.resolve("jwt"), "first\n"), () -> now));
  }

  private static String pem(DevAuthority authority) throws Exception {
    return "-----BEGIN CERTIFICATE-----\n"
        + Base64.getMimeEncoder().encodeToString(authority.x509Bundle().getFirst().getEncoded())
        + "\n-----END CERTIFICATE-----\n";
  }

  private FakeNode node(Function<RecordedRequest, Reply> script) throws IOException {
    return keep(FakeNode.tokenListener(AUTHORITY, FakeNode.NEXUS, script));
  }

  private static ClientSettings settings(FakeNode node) {
    return ClientSettings.of(List.of(node.address().toString()), BUNDLE, FakeNode.NEXUS::equals);
  }

  private SpikeClient client(ClientSettings settings) {
    return keep(SpikeClient.open(settings));
  }

  private <T extends AutoCloseable> T keep(T closeable) {
    open.add(closeable);
    return closeable;
  }
}
