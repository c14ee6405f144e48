package io.spike.nexus.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.Identity;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.RejectedCredentialException;
import io.spike.nexus.token.TokenFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticatorChainTest {

  private static final SpiffeId PEER = SpiffeId.parse("spiffe://spike.ist/workload/proxy");
  private static final String JWT_SVID = "header."
      + Base64.getUrlEncoder().encodeToString("{\"exp\":9000000000}".getBytes(UTF_8)) + ".signature";

  private static TokenFixture node;

  private final Credential workload = TokenFixture.newWorkload();
  private final JwtValidator workloadApi = new JwtValidator();
  private AuthenticatorChain chain;

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    node = new TokenFixture(directory);
  }

  @BeforeEach
  void createChain() {
    chain = new AuthenticatorChain(node.tokens, new JwtSvids(workloadApi, "spike", "acme"), node::now);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @Test
  void firstPresentCredentialIsUsed() throws Exception {
    String token = node.issue(workload);
    assertThat(callerOf(Map.of("X-Vault-Token", token, "Authorization", "Bearer other"))).isEqualTo(workload.id());
    assertThat(callerOf(Map.of("X-Vault-Token", " ", "Authorization", "bearer " + token))).isEqualTo(workload.id());
    assertThat(callerOf(Map.of("Authorization", "Bearer "))).isEqualTo(PEER);
    assertThat(callerOf(Map.of("Authorization", "Digest " + token))).isEqualTo(PEER);
    assertThatThrownBy(() -> chain.authenticate(new TestRequest("GET", Map.of(), null), Operation.SECRET_GET))
        .isSameAs(Failure.NO_CREDENTIALS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s.unknown", "an.unknown.jwt"})
  void invalidTokenDoesNotFallBackToCertificate(String token) {
    assertThatThrownBy(() -> callerOf(Map.of("X-Vault-Token", token))).isInstanceOf(RejectedCredentialException.class);
    assertThatThrownBy(() -> read(token)).isSameAs(Failure.INVALID_TOKEN);
  }

  @ParameterizedTest
  @CsvSource({"POST, SECRET_DELETE", "POST, POLICY_PUT", "GET, CAPABILITIES_READ"})
  void laggingNodeRejectsRevokedToken(String method, Operation operation) throws Exception {
    String token = node.issue(workload);
    node.onNextContact(() -> node.revoke(token));
    assertThatThrownBy(() -> chain.authenticate(request(method, token), operation)).hasMessage("the token was revoked");
  }

  @Test
  void nodeCatchesUpBeforeRejectingTokenWithNewerKey(@TempDir Path directory) throws Exception {
    String token;
    try (TokenFixture other = new TokenFixture(directory)) {
      other.replaceTokenKey();
      token = other.issue(workload);
    }
    AtomicInteger contacts = new AtomicInteger();

    node.onNextContact(contacts::incrementAndGet);
    assertThatThrownBy(() -> read(token)).isSameAs(Failure.INVALID_TOKEN);
    assertThat(contacts).hasValue(1);

    node.onNextContact(contacts::incrementAndGet);
    assertThatThrownBy(() -> read("s.unknown")).isSameAs(Failure.INVALID_TOKEN);
    assertThat(contacts).hasValue(1);
    assertThat(node.tokens.find(token)).isEmpty();
    assertThat(contacts).hasValue(2);
  }

  @Test
  void laggingNodeAcceptsRenewedToken() throws Exception {
    String token = node.issue(workload);
    node.advance(Duration.ofMinutes(70));
    node.onNextContact(() -> {
      // Another node renewed it before it expired.
      node.advance(Duration.ofMinutes(-20));
      node.renew(token, Duration.ofHours(1));
      node.advance(Duration.ofMinutes(20));
    });
    assertThat(read(token).id()).isEqualTo(workload.id());
  }

  @Test
  void putOnLaggingNodeUsesCurrentGroups() throws Exception {
    Credential login = node.newLogin();
    node.setGroups(login, "admins");
    node.onNextContact(() -> node.setGroups(login));
    assertThat(chain.authenticate(request("POST", node.issue(login)), Operation.SECRET_PUT).groups().get()).isEmpty();
  }

  @Test
  void restrictedTenantComesFromCredential() throws Exception {
    Credential login = node.newLogin();
    assertThat(chain.restrictedTenant(request("GET", node.issue(login)))).isEqualTo(login.tenant());
    assertThat(chain.restrictedTenant(request("GET", JWT_SVID))).isEqualTo("acme");
    assertThat(chain.restrictedTenant(request("GET", node.issue(workload)))).isEmpty();
  }

  @Test
  void jwtSvidOutlastsOnlyShortOutage() throws Exception {
    assertThat(read(JWT_SVID).tenant()).isEqualTo("acme");
    workloadApi.close();
    assertThat(read(JWT_SVID).tenant()).isEqualTo("acme");
    node.advance(VerifiedJwtCache.MAX_AGE);
    assertThatThrownBy(() -> read(JWT_SVID)).hasMessageContaining("the Workload API is not responding");
  }

  @Test
  void jwtSvidIsRejectedWithoutConfiguredAudience() {
    JwtSvids disabled = new JwtSvids(workloadApi, "", "");
    chain = new AuthenticatorChain(node.tokens, disabled, node::now);
    assertThatThrownBy(() -> read(JWT_SVID)).isSameAs(Failure.INVALID_TOKEN);
    assertThatThrownBy(() -> disabled.verify(JWT_SVID)).hasMessageContaining("must set SPIKE_NEXUS_JWT_AUDIENCE");
  }

  @Test
  void readWithRevokedTokenIsRejected() throws Exception {
    String token = node.issue(workload);
    node.revoke(token);
    assertThatThrownBy(() -> read(token)).hasMessage("the token was revoked");
  }

  private SpiffeId callerOf(Map<String, String> headers) throws Exception {
    return chain.authenticate(new TestRequest("GET", headers, PEER), Operation.SECRET_GET).id();
  }

  private Credential read(String token) throws Exception {
    return chain.authenticate(request("GET", token), Operation.SECRET_GET);
  }

  private static TestRequest request(String method, String token) {
    return new TestRequest(method, Map.of("X-Vault-Token", token), null);
  }

  /** Accepts one JWT-SVID, and stops responding when it is closed. */
  private static final class JwtValidator implements SvidSource {
    private boolean isClosed;

    @Override
    public SpiffeId jwtPeer(String svid, String audience) throws PeerRefusedException, IOException {
      if (isClosed) {
        throw new IOException("connection refused");
      }
      if (!svid.equals(JWT_SVID)) {
        throw new PeerRefusedException("invalid signature");
      }
      return PEER;
    }

    @Override
    public Identity current() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void onChange(Consumer<Identity> listener) {}

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
