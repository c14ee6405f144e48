package io.spike.nexus.token;

import static io.spike.nexus.token.Token.Type.SERVICE;
import static io.spike.nexus.token.TokenFixture.DEFAULT_TTL;
import static io.spike.nexus.token.TokenFixture.ISSUER;
import static io.spike.nexus.token.TokenFixture.ROLE;
import static io.spike.nexus.token.TokenFixture.SUBJECT;
import static io.spike.nexus.token.TokenFixture.role;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.model.UnavailableException;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Revision;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ends a token: expiry, revocation, and changes to its login. */
class TokenValidityTest {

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

  @Test
  void tokenCarriesItsClaims() throws Exception {
    Token.Cutoffs cutoffs = new Token.Cutoffs(new TokenCutoff(5), new TokenCutoff(7));
    for (Credential caller : List.of(workload, node.newLogin())) {
      for (Token.Type type : Token.Type.values()) {
        Tokens.IssuedToken issued = tokens.issue(caller, new Tokens.Lifetime(type, 0, 0), Token.UNLIMITED, cutoffs);
        assertThat(tokens.parse(issued.text())).contains(issued.token());
        assertThat(issued.toString()).contains(caller.id().toString()).doesNotContain(issued.text());
      }
    }
  }

  @Test
  void alteredTokenIsRejected() throws Exception {
    String token = node.issue(workload);
    for (int i = 0; i < token.length(); i++) {
      String altered = token.substring(0, i) + (token.charAt(i) == 'A' ? 'B' : 'A') + token.substring(i + 1);
      assertThat(tokens.find(altered)).as("character %d", i).isEmpty();
    }
    assertThat(List.of("", "s.", "s.!", token + "=", token + "==")).allMatch(text -> tokens.credential(text).isEmpty());
  }

  @Test
  void claimsOfUnknownFormatAreRejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> Token.decode(new byte[]{4}))
        .withMessage("unsupported token format");
  }

  @Test
  void tokenExpiresExactlyAtItsTtl() throws Exception {
    String token = node.issue(workload);
    node.advance(DEFAULT_TTL.minusNanos(1));
    assertValid(token);
    node.advance(Duration.ofNanos(1));
    assertInvalid(token, "the token has expired");
  }

  @Test
  void slowNodeFollowsCurrentLeaderClock(@TempDir Path directory) throws Exception {
    try (TokenFixture slow = new TokenFixture(directory)) {
      String token = slow.issue(workload);
      slow.setClockLag(DEFAULT_TTL);
      slow.advance(DEFAULT_TTL.plusNanos(EntryLifetime.MARGIN_NANOS));
      slow.revokeAll(TokenFixture.newWorkload());
      assertThat(slow.tokens.find(token)).as("once the leader could remove a revocation").isEmpty();

      slow.advance(Duration.ofNanos(-1));
      slow.revokeAll(TokenFixture.newWorkload());
      assertThat(slow.tokens.find(token)).as("after the leader's clock was set back").isPresent();
    }
  }

  @Test
  void revocationOnAnotherNodeEndsOnlyThatToken() throws Exception {
    String token = node.issue(workload);
    String other = node.issue(workload);
    node.onNextContact(() -> node.revoke(token));
    assertInvalid(token, "the token was revoked");
    assertValid(other);
  }

  @Test
  void renewalCannotUndoConcurrentRevocation() throws Exception {
    String token = node.issue(workload);
    // The renewal's first contact checks the token, and its second one writes.
    node.onNextContact(() -> node.onNextContact(() -> node.revoke(token)));
    assertThat(node.renew(token, ZERO)).isEmpty();
    assertInvalid(token, "the token was revoked");
  }

  @Test
  void nodeWithFastClockStillRevokes(@TempDir Path directory) throws Exception {
    try (TokenFixture fast = new TokenFixture(directory)) {
      Tokens.Lifetime lifetime = new Tokens.Lifetime(SERVICE, 0, 0);
      String token = fast.issue(workload);
      String parent = fast.issue(workload);
      fast.advance(DEFAULT_TTL.dividedBy(2));
      String child = fast.tokens
          .createChild(fast.tokens.credential(parent).orElseThrow(), Optional.of(parent), lifetime, false)
          .orElseThrow().text();

      fast.setClockLag(DEFAULT_TTL.dividedBy(-2));
      fast.revoke(token);
      fast.revoke(child);

      fast.setClockLag(ZERO);
      assertThat(List.of(token, child, parent)).map(text -> fast.tokens.find(text).isPresent())
          .containsExactly(false, false, true);
      fast.advance(Tokens.MAX_TTL.multipliedBy(2));
      assertThat(fast.writesOf(() -> fast.revoke(parent))).as("long after its maximum TTL").isEmpty();
    }
  }

  @Test
  void revocationReachesRunningRequest() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    assertEndsRunningRequest(token, () -> node.revoke(token));
    assertEndsRunningRequest(node.issue(login), () -> node.revokeAll(login));
    assertEndsRunningRequest(node.issue(login), () -> setRoleCutoff(login, ROLE, new TokenCutoff(1)));
  }

  @Test
  void cutoffEndsOnlyEarlierTokens() throws Exception {
    Credential login = node.newLogin();
    for (Credential caller : List.of(workload, login)) {
      String earlier = node.issue(caller);
      node.revokeAll(caller);
      assertInvalid(earlier, "the token was revoked with all tokens of its identity");
      assertValid(node.issue(caller));
    }
    assertThat(tokens.revokedUntil(workload.id())).contains(node.now());
    assertThat(tokens.revokedUntil(new IssuerScopedName(login.tenant(), ISSUER, SUBJECT))).contains(node.now());
    assertThat(tokens.revokedUntil(new IssuerScopedName("unknown", ISSUER, SUBJECT))).isEmpty();
  }

  @Test
  void jwtCutoffIsSeparateFromTokenCutoff() throws Exception {
    Credential login = node.newLogin();
    IssuerScopedName name = new IssuerScopedName(login.tenant(), ISSUER, SUBJECT);
    node.writeRecord(login, RecordKind.JWT_CUTOFF, TokenCutoff.loginKey(ISSUER, SUBJECT),
        new TokenCutoff(Clocks.nanos(node.now())));
    assertThat(tokens.jwtsRefusedUntil(name)).contains(node.now());
    assertThat(tokens.revokedUntil(name)).isEmpty();
  }

  @Test
  void laggingNodeIssuesUnderNewestCutoff(@TempDir Path directory) throws Exception {
    try (TokenFixture lagging = new TokenFixture(directory)) {
      lagging.onNextContact(() -> lagging.revokeAll(workload));
      String token = lagging.tokens.issueToSvid(workload, new Tokens.Lifetime(SERVICE, 0, 0)).text();
      assertThat(lagging.tokens.find(token)).isPresent();
    }
  }

  @Test
  void lostGroupEndsOnlyTokensOfItsRole() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    setRoleCutoff(login, "other", new TokenCutoff(1));
    assertValid(token);
    setRoleCutoff(login, ROLE, new TokenCutoff(1));
    assertInvalid(token, "the token's login has lost the group that its role binds");
  }

  @Test
  void replacedRoleEndsItsTokens() throws Exception {
    Credential login = node.newLogin();
    IssuerRole role = new IssuerRole(ROLE, login.id().path(), Map.of(), "", 0, 0, 1);
    node.setRole(login, role);
    String token = node.issue(login);
    assertValid(token);
    node.setRole(login, role.withId(2));
    assertInvalid(token, CutoffCheck.ROLE_REMOVED_REASON);
    // The role can also disappear between the check of its limits and that of the cutoffs.
    IssuerRegistry issuers = new IssuerRegistry(node.store, Roles.from(Map.of()), node::now);
    assertThat(CutoffCheck.of(tokens.parse(token).orElseThrow(), node.store, issuers).invalidReason())
        .contains(CutoffCheck.ROLE_REMOVED_REASON);
  }

  @Test
  void unblockingDoesNotReviveTokens() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    node.setRole(login, role(login, "", ZERO, ZERO), new LoginBlock(SUBJECT, null));
    assertInvalid(token, "the token's login was blocked");
    node.setRole(login, role(login, "", ZERO, ZERO), new LoginBlock(SUBJECT, node.now()));
    assertInvalid(token, "the token's login was blocked");
    node.advance(Duration.ofSeconds(1));
    assertValid(node.issue(login));
  }

  @Test
  void sealedTenantAllowsOnlyRevocation() throws Exception {
    Credential login = node.newLogin();
    String token = node.issue(login);
    node.setTenant(login, TenantSetting.SEALED, true);
    assertThatThrownBy(() -> tokens.find(token)).isInstanceOf(TenantClosedException.class);
    assertThatThrownBy(() -> node.issue(login)).isInstanceOf(TenantClosedException.class);
    node.revoke(token);
    node.setTenant(login, TenantSetting.SEALED, false);
    assertInvalid(token, "the token was revoked");
  }

  @Test
  void erasedTenantHasNoTokensToRevoke() throws Exception {
    Credential login = node.newLogin();
    node.eraseTenant(login);
    IssuerScopedName name = new IssuerScopedName(login.tenant(), ISSUER, SUBJECT);
    assertThatThrownBy(() -> node.newRevocations().revoke(node.call(), name, false)).isInstanceOfSatisfying(
        TenantClosedException.class, closed -> assertThat(closed.state()).isEqualTo(Tenant.State.ERASED));
  }

  @Test
  void svidLoginNeedsNoLeader() throws Exception {
    node.onNextContact(() -> {
      throw new UnavailableException(UnavailableException.Reason.NO_LEADER, "no leader");
    });
    assertValid(tokens.issueToSvid(workload, new Tokens.Lifetime(SERVICE, 0, 0)).text());
  }

  @Test
  void otherSpellingOfRevokedTokenIsRejected() throws Exception {
    // Only some lengths leave unused bits in the last character.
    String token = "";
    for (String path = "/a"; token.length() % 4 != 1; path += "a") {
      token = node.issue(Credential.certificate(SpiffeId.parse("spiffe://spike.ist" + path)));
    }
    node.revoke(token);
    char last = token.charAt(token.length() - 1);

    for (String spelling : List.of(token + "=", token.substring(0, token.length() - 1) + (char) (last + 1))) {
      assertThat(Base64.getUrlDecoder().decode(spelling.substring(2))).as("decodes to the same token")
          .isEqualTo(Base64.getUrlDecoder().decode(token.substring(2)));
      assertThat(tokens.credential(spelling)).isEmpty();
    }
  }

  @Test
  void oversizedOrTruncatedTokenIsRejected() throws Exception {
    assertThat(tokens.parse("s." + "A".repeat(TokenSigner.MAX_LENGTH))).isEmpty();
    byte[] claims = tokens.parse(node.issue(workload)).orElseThrow().encode();
    assertThatIllegalArgumentException().isThrownBy(() -> Token.decode(Arrays.copyOf(claims, 4)))
        .withMessage("truncated token");
  }

  @Test
  void runningRequestSeesChangedGroups() throws Exception {
    Credential login = node.newLogin();
    node.setGroups(login, "admins");
    Credential request = tokens.credential(node.issue(login)).orElseThrow();
    assertThat(request.groups().get()).containsExactly("group:tenants/" + login.tenant() + "/sso:admins");
    node.setGroups(login);
    assertThat(request.groups().get()).isEmpty();
  }

  /** A cluster that is short of space still admits writes that only revoke. */
  @Test
  void revocationButNotRenewalIsAdmittedAsRevoking() throws Exception {
    String token = node.issue(workload);
    assertThat(node.writesOf(() -> node.renew(token, ZERO))).map(LogWriter.Authorized::onlyRevokes).containsOnly(false);
    assertThat(node.writesOf(() -> node.revoke(token))).map(LogWriter.Authorized::onlyRevokes).containsOnly(true);
  }

  @Test
  void unblockingIdRevivesNoToken() throws Exception {
    String token = node.issue(workload);
    node.setBlocked(workload, true);
    assertInvalid(token, "the token's SPIFFE ID was blocked");

    node.setBlocked(workload, false);
    node.advance(Duration.ofSeconds(1));

    assertInvalid(token, "the token's SPIFFE ID was blocked");
    assertValid(node.issue(workload));
  }

  @Test
  void laggingNodeRefusesLoginOfBlockedId() throws Exception {
    Tokens.Lifetime lifetime = new Tokens.Lifetime(SERVICE, 0, 0);
    assertValid(tokens.logInWithSvid(node.call(), workload, lifetime).text());

    node.onNextContact(() -> node.setBlocked(workload, true));

    assertThatThrownBy(() -> tokens.logInWithSvid(node.call(), workload, lifetime))
        .hasMessageEndingWith("the SPIFFE ID is blocked");
  }

  private static void setRoleCutoff(Credential login, String role, TokenCutoff cutoff) throws Exception {
    node.writeRecord(login, RecordKind.LOGIN_ROLES, TokenCutoff.loginKey(ISSUER, SUBJECT),
        List.of(new RoleStatus(role, true, node.now(), node.now(), cutoff)));
  }

  private static void assertEndsRunningRequest(String token, TokenFixture.Change revocation) throws Exception {
    Credential.Validity request = tokens.credential(token).orElseThrow().validity();
    List<Revision> precondition = request.revisions();
    assertThat(request.invalidReason()).isEmpty();
    revocation.commit();
    assertThat(request.invalidReason()).isPresent();
    assertThat(request.revisions()).as("the precondition of a write").isNotEqualTo(precondition);
  }

  private static void assertValid(String token) throws Exception {
    assertThat(tokens.find(token)).isPresent();
    assertThat(tokens.credential(token).orElseThrow().validity().invalidReason()).isEmpty();
  }

  private static void assertInvalid(String token, String reason) throws Exception {
    assertThat(tokens.find(token)).isEmpty();
    assertThat(tokens.credential(token).orElseThrow().validity().invalidReason()).contains(reason);
    assertThat(tokens.invalidReason(token)).isEqualTo(reason);
    assertThat(node.renew(token, ZERO)).isEmpty();
    assertThat(tokens.createChild(tokens.credential(token).orElseThrow(), Optional.of(token),
        new Tokens.Lifetime(SERVICE, 0, 0), false)).isEmpty();
  }
}
