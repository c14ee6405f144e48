package io.spike.nexus.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.TestIssuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.RejectedCredentialException;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.TokenFixture;
import java.nio.file.Path;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginsTest {

  private static final TestIssuer PROVIDER = new TestIssuer();
  private static final TestRequest REQUEST = new TestRequest("POST", Map.of(), null);

  private static TokenFixture node;
  private static TrustedIssuer sso;
  private static TrustedIssuer appRole;

  private Logins logins;

  @BeforeAll
  static void open(@TempDir Path directory) throws Exception {
    node = new TokenFixture(directory);
    sso = node.putIssuer(Issuer.builder("sso").issuer(TestIssuer.ISSUER).audiences(List.of(TestIssuer.AUDIENCE))
        .keys(PROVIDER.jwks()).roles(List.of(new IssuerRole("web", "/web", Map.of(), "", 0, 0, 1))).build());
    appRole = node.putIssuer(Issuer.appRole("approle", ""));
  }

  @BeforeEach
  void createLogins() {
    logins = node.newLogins();
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @Test
  void jwtRevokedAfterVerificationGetsNoToken() throws Exception {
    Logins.VerifiedLogin login = logins.verify(REQUEST, sso, "web",
        PROVIDER.sign(TestIssuer.claims("alice").issueTime(Date.from(node.now()))));
    assertThat(node.tokens.find(logins.issue(node.call(login.credential()), login, Token.Type.SERVICE).text()))
        .isPresent();

    node.newRevocations().revoke(node.call(), new IssuerScopedName("", "sso", "alice"), true);

    assertFails(() -> logins.issue(node.call(login.credential()), login, Token.Type.SERVICE), 401,
        "are revoked; get a new JWT");
  }

  @Test
  void rejectionsOverAuditLimitAreCountedInNextRecord() {
    ThrowingCallable attempt = () -> logins.verify(REQUEST, sso, "web", "not.a.jwt");
    for (int i = 0; i < RejectedLoginAuditLimiter.BURST + 2; i++) {
      assertThatThrownBy(attempt).isInstanceOf(RejectedCredentialException.class)
          .hasFieldOrPropertyWithValue("recorded", i < RejectedLoginAuditLimiter.BURST)
          .hasMessageNotContaining("earlier rejections");
    }
    node.advance(RejectedLoginAuditLimiter.REFILL_INTERVAL);
    assertThatThrownBy(attempt).hasFieldOrPropertyWithValue("recorded", true)
        .hasMessageEndingWith("; 2 earlier rejections were not recorded");
  }

  @Test
  void interactiveLoginNeedsIssuerWithClientId() {
    assertFails(() -> logins.needsMixUpDefense(appRole.definition()), 400, "this is an AppRole issuer");
    assertFails(() -> logins.needsMixUpDefense(sso.definition()), 400, "no client ID");
  }

  @Test
  void secretIdLoginNeedsAppRoleIssuerAndBothIds() {
    assertFails(() -> logins.verifySecretId(REQUEST, sso, "role", "secret"), 400, "not an AppRole issuer");
    assertFails(() -> logins.verifySecretId(REQUEST, appRole, " ", "secret"), 400, "missing role_id");
    assertFails(() -> logins.verifySecretId(REQUEST, appRole, "role", " "), 400, "missing secret_id");
  }

  private static void assertFails(ThrowingCallable login, int status, String message) {
    assertThatThrownBy(login).hasMessageContaining(message).isInstanceOfSatisfying(Failure.class,
        failure -> assertThat(failure.code().status()).isEqualTo(status));
  }
}
