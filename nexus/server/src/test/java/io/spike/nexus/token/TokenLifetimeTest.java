package io.spike.nexus.token;

import static io.spike.nexus.token.Token.Type.BATCH;
import static io.spike.nexus.token.Token.Type.PERIODIC;
import static io.spike.nexus.token.Token.Type.SERVICE;
import static io.spike.nexus.token.TokenFixture.role;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.IssuerRole;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.log.Clocks;
import io.spike.store.entry.Header;
import io.spike.store.tenant.TenantSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a token, its renewals and its children may last. */
class TokenLifetimeTest {

  private static TokenFixture node;
  private static Tokens tokens;

  private final Credential workload = TokenFixture.newWorkload();

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    node = new TokenFixture(directory);
    tokens = node.tokens;
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      # type, requested TTL and maximum, granted TTL and maximum (minutes), renewable
      SERVICE,  0,  0,    60, 1440, true
      SERVICE,  10, 30,   10, 30,   true
      SERVICE,  90, 2000, 60, 1440, true
      SERVICE,  30, 10,   10, 10,   false
      PERIODIC, 10, 0,    10, 1440, true
      BATCH,    10, 30,   10, 10,   false
      """)
  void requestedLifetimeIsCapped(Token.Type type, int ttl, int maxTtl, int grantedTtl, int grantedMaxTtl,
      boolean renewable) throws Exception {
    Token token = issue(workload, type, ttl, maxTtl).token();
    assertThat(token.expiresAt()).isEqualTo(inMinutes(grantedTtl));
    assertThat(token.maxExpiresAt()).isEqualTo(inMinutes(grantedMaxTtl));
    assertThat(token.renewable()).isEqualTo(renewable);
  }

  @Test
  void onlyPeriodicTokenOfLoginIsUnlimited() throws Exception {
    Credential login = node.newLogin();
    assertThat(tokens.find(issue(login, PERIODIC, 10, 0).text())).map(Token::maxExpiresAt).contains(Token.UNLIMITED);
    assertThat(issue(login, PERIODIC, 10, 30).token().maxExpiresAt()).isEqualTo(inMinutes(30));
    assertThat(issue(login, SERVICE, 10, 0).token().maxExpiresAt()).isEqualTo(inMinutes(1440));
  }

  @ParameterizedTest
  @CsvSource({"SECRET_ID, true", "TOKEN, false"})
  void periodicTokenIsUnlimitedForSecretIdButNotForToken(Credential.Method method, boolean isUnlimited)
      throws Exception {
    Credential login = node.newLogin();
    Credential caller = new Credential(login.id(), method, login.tenant(), login.login());
    assertThat(issue(caller, PERIODIC, 10, 0).token().maxExpiresAt())
        .isEqualTo(isUnlimited ? Token.UNLIMITED : inMinutes(1440));
  }

  @Test
  void renewalExtendsTokenUpToMaxTtl() throws Exception {
    String token = issue(workload, SERVICE, 10, 30).text();
    node.advance(ofMinutes(5));
    assertRenewal(token, 0, 10);
    assertRenewal(token, 20, 20);
    node.advance(ofMinutes(15));
    assertRenewal(token, 20, 10);
  }

  @Test
  void periodicTokenIsRenewedForItsPeriod() throws Exception {
    assertRenewal(issue(workload, PERIODIC, 10, 0).text(), 20, 10);
  }

  @Test
  void batchTokenCannotBeRenewedOrRevoked() throws Exception {
    String token = issue(workload, BATCH, 10, 0).text();
    assertThatThrownBy(() -> node.renew(token, ZERO)).hasMessageContaining("batch tokens cannot be renewed");
    assertThatThrownBy(() -> node.revoke(token)).hasMessageContaining("batch tokens cannot be revoked");
  }

  @Test
  void shortenedRoleLimitsExistingTokens() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    String unrenewed = node.issue(login);
    node.setRole(login, role(login, "", ofMinutes(10), ofMinutes(30)));
    assertRenewal(token, 5, 5);
    assertRenewal(token, 20, 10);
    assertThat(createChild(token).expiresAt()).isEqualTo(inMinutes(10));
    assertThat(createChild(token).maxExpiresAt()).isEqualTo(inMinutes(30));
    node.advance(ofMinutes(30));
    assertThatThrownBy(() -> node.renew(unrenewed, ZERO)).hasMessageContaining("past its role's maximum TTL");
    assertThatThrownBy(() -> createChild(unrenewed)).hasMessageContaining("past its role's maximum TTL");
  }

  @Test
  void changedTokenTypeLimitsExistingTokens() throws Exception {
    Credential login = node.newLogin();
    String token = issue(login, PERIODIC, 10, 0).text();
    node.setRole(login, role(login, "service", ZERO, ZERO));
    assertThat(tokens.find(token)).map(Token::maxExpiresAt).contains(inMinutes(1440));
    node.setRole(login, role(login, "batch", ZERO, ZERO));
    assertThat(createChild(token).maxExpiresAt()).isEqualTo(inMinutes(10));
    assertThatThrownBy(() -> node.renew(token, ZERO)).hasMessageContaining("allows only batch tokens");
  }

  @Test
  void childCannotOutlastMaxTtlOfParent() throws Exception {
    assertThat(createChild(issue(workload, SERVICE, 10, 30).text()).maxExpiresAt()).isEqualTo(inMinutes(30));
    assertThat(tokens.createChild(workload, Optional.empty(), new Tokens.Lifetime(SERVICE, 0, 0), false))
        .as("without a parent").map(child -> child.token().maxExpiresAt()).contains(inMinutes(1440));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", IssuerRole.DENY})
  void roleMustAllowChildren(String tokenCreation) throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    node.setRole(login, role(login, "", ZERO, ZERO).withTokenCreation(tokenCreation));
    assertThatThrownBy(() -> createChild(token)).isInstanceOf(CreationDeniedException.class);
  }

  @Test
  void childLastsWhileItsParentIsRenewed() throws Exception {
    String parent = issue(workload, SERVICE, 10, 0).text();
    String child = issueChild(parent).text();

    assertRenewal(parent, 20, 20);
    node.advance(ofMinutes(19));
    assertThat(tokens.find(child)).isPresent();

    node.advance(ofMinutes(1));
    assertThat(tokens.find(child)).isEmpty();
    assertThat(node.renew(child, ZERO)).isEmpty();
    assertThat(tokens.invalidReason(child)).isEqualTo(DenialReason.TOKEN_ANCESTOR_ENDED.code());
  }

  @Test
  void deepestDescendantEndsWithLoginAndCreatesNothing() throws Exception {
    String login = node.issue(workload);
    String descendant = login;
    for (int depth = 0; depth < Ancestry.MAX_DEPTH; depth++) {
      descendant = issueChild(descendant).text();
    }
    String deepest = descendant;
    assertThatThrownBy(() -> createChild(deepest)).hasMessageContaining("at most 4 ancestors");

    node.revoke(login);

    assertThat(tokens.find(deepest)).isEmpty();
  }

  @Test
  void accessorAndTokenAreNotInterchangeable() throws Exception {
    Tokens.IssuedToken issued = issue(workload, SERVICE, 10, 0);

    assertThat(tokens.tokenOf(issued.accessor())).contains(issued.text());
    assertThat(tokens.credential(issued.accessor())).isEmpty();
    assertThat(tokens.credential("s" + issued.accessor().substring(1))).isEmpty();
    assertThat(tokens.tokenOf("a" + issued.text().substring(1))).isEmpty();
  }

  @Test
  void suspendedTenantIssuesNoChildren() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    node.setTenant(login, TenantSetting.SUSPENDED, true);
    assertThatThrownBy(() -> createChild(token)).isInstanceOf(TenantClosedException.class);
  }

  @Test
  void revocationIsKeptForTtlOfToken() throws Exception {
    node.revoke(issue(workload, SERVICE, 10, 0).text());
    Header revocation = node.store.log().entryAtOrAfter(node.store.state().sequence()).header();
    assertThat(revocation.deletionTime()).isEqualTo(revocation.logTime() + ofMinutes(10).toNanos());
  }

  private static Tokens.IssuedToken issue(Credential caller, Token.Type type, int ttlMinutes, int maxTtlMinutes)
      throws Exception {
    return tokens.issue(caller,
        new Tokens.Lifetime(type, ofMinutes(ttlMinutes).toNanos(), ofMinutes(maxTtlMinutes).toNanos()),
        Token.UNLIMITED);
  }

  private static Token createChild(String parent) throws Exception {
    return issueChild(parent).token();
  }

  private static Tokens.IssuedToken issueChild(String parent) throws Exception {
    Credential caller = tokens.credential(parent).orElseThrow();
    return tokens.createChild(caller, Optional.of(parent), new Tokens.Lifetime(SERVICE, 0, 0), false).orElseThrow();
  }

  private static void assertRenewal(String token, int requestedMinutes, int grantedMinutes) throws Exception {
    assertThat(node.renew(token, ofMinutes(requestedMinutes))).map(Token::expiresAt)
        .contains(inMinutes(grantedMinutes));
    assertThat(tokens.find(token)).map(Token::expiresAt).contains(inMinutes(grantedMinutes));
  }

  private static long inMinutes(int minutes) {
    return Clocks.nanos(node.now().plus(ofMinutes(minutes)));
  }
}
