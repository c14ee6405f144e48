package io.spike.nexus.issuer;

import static io.spike.testkit.JwtSigner.claims;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.Roles;
import io.spike.testkit.JwtSigner;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedIssuerTest {

  private static final JwtSigner SIGNER = new JwtSigner();
  /** A second pilot trust root with a path, which a template can reach only through claims. */
  private static final Roles ROLES = Roles.from(Map.of("SPIKE_TRUST_ROOT_PILOT", "spike.ist,tenant/pepsi"));

  private static TrustedIssuer issuer(String keys, String template, Map<String, List<String>> bound) {
    List<JWK> parsed = PublicKeys.parseStatic(keys);
    return new TrustedIssuer(new Issuer("ci", "", JwtSigner.ISSUER, List.of(JwtSigner.AUDIENCE), "", "", keys, "",
        Map.of(), "", "", List.of(), List.of(new IssuerRole("default", template, bound, "", 0, 0, 1)), 1),
        () -> parsed, ROLES);
  }

  private static String path(TrustedIssuer issuer, String jwt) throws Exception {
    return issuer.authenticate(jwt, "default", Instant.now()).id().path();
  }

  private static String path(String template, JWTClaimsSet.Builder claims) throws Exception {
    return path(issuer(SIGNER.jwks(), template, Map.of()), SIGNER.sign(claims));
  }

  private static void assertRejected(String jwt, String reason) {
    assertThatThrownBy(() -> path(issuer(SIGNER.jwks(), "/ci/{sub}", Map.of()), jwt))
        .isInstanceOf(InvalidJwtException.class).hasMessageContaining(reason);
  }

  @Test
  void jwtClaimsAreMappedToSpiffeIdPathSegments() throws Exception {
    assertThat(path("/k8s/{/kubernetes.io/namespace}/sa/{id}/{repository|basename}/{email|escape}",
        claims("x").claim("kubernetes.io", Map.of("namespace", "web")).claim("id", 42)
            .claim("repository", "acme/shop").claim("email", "a_b@example.org")))
        .isEqualTo("/k8s/web/sa/42/shop/a_5fb_40example.org");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "a/b", "../x", "a%2Fb", "a b", "a\n", "a\0", "ä", "{sub}", "a?b", "a#b"})
  void claimThatIsNotValidSpiffeIdSegmentIsRejected(String value) {
    assertThatThrownBy(() -> path("/ci/{name}", claims("x").claim("name", value)))
        .isInstanceOf(InvalidJwtException.class).hasMessage("claim 'name' is not a valid SPIFFE ID segment");
  }

  @Test
  void nonTextClaimIsRejected() {
    for (Object value : List.of(List.of("a"), Map.of("a", "b"), 1.5)) {
      assertThatThrownBy(() -> path("/ci/{name}", claims("x").claim("name", value))).hasMessageContaining("not text");
    }
  }

  @Test
  void claimsCannotForgeBuiltInRoleIdUnderTenantPrefix() {
    assertThatThrownBy(() -> path("/tenant/pepsi/{a}/{b}/{c}/{d}",
        claims("x").claim("a", "spike").claim("b", "pilot").claim("c", "role").claim("d", "superuser")))
        .hasMessageContaining("built-in role");
  }

  @Test
  void escapedClaimYieldsOnePathSegmentWithoutCollisions() throws Exception {
    IdentityTemplate template = IdentityTemplate.parse("/p/{v|escape}", "spike.ist");
    Random random = new Random(36);
    String alphabet = "a_/2f.%\0é";
    Map<String, String> seen = new HashMap<>();
    for (int i = 0; i < 5000; i++) {
      StringBuilder value = new StringBuilder("x");
      random.ints(random.nextInt(5), 0, alphabet.length()).forEach(at -> value.append(alphabet.charAt(at)));
      String path = template.expand(new JwtClaims(Map.of("v", value.toString()))).path();
      assertThat(path.split("/")).hasSize(3);
      assertThat(seen.computeIfAbsent(path, _ -> value.toString())).isEqualTo(value.toString());
    }
  }

  @Test
  void globMatchesLikeEquivalentRegex() {
    Random random = new Random(36);
    for (int i = 0; i < 5000; i++) {
      String pattern = text(random, "ab*");
      String value = text(random, "ab");
      assertThat(JwtClaims.matches(pattern, value)).as("%s on %s", pattern, value)
          .isEqualTo(Pattern.matches(pattern.replace("*", ".*"), value));
    }
  }

  private static String text(Random random, String alphabet) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(6), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
    return text.toString();
  }

  @Test
  void everyBoundClaimMustMatch() throws Exception {
    TrustedIssuer issuer = issuer(SIGNER.jwks(), "/ci/{sub}",
        Map.of("groups", List.of("ops", "sre-*"), "protected", List.of("true")));

    assertThat(path(issuer, SIGNER.sign(claims("a").claim("groups", List.of("x", "sre-1")).claim("protected", true))))
        .isEqualTo("/ci/a");
    assertThatThrownBy(() -> path(issuer, SIGNER.sign(claims("a").claim("groups", "devops").claim("protected", true))))
        .hasMessage("claim 'groups' does not match the bound values");
    assertThatThrownBy(() -> path(issuer, SIGNER.sign(claims("a").claim("groups", "ops"))))
        .hasMessage("claim 'protected' is missing");
  }

  @Test
  void unverifiedEmailIsRejected() {
    assertThatThrownBy(
        () -> path("/p/{email|escape}", claims("x").claim("email", "a@example.org").claim("email_verified", false)))
        .hasMessageContaining("not verified");
  }

  private static TrustedIssuer stored(String url, List<String> audiences, String clientId, String template) {
    List<JWK> keys = PublicKeys.parseStatic(SIGNER.jwks());
    return new TrustedIssuer(new Issuer("ci", "", url, audiences, "", "", SIGNER.jwks(), "", Map.of(), "", clientId,
        List.of(), List.of(new IssuerRole("default", template, Map.of(), "", 0, 0, 1)), 1), () -> keys, ROLES);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      spike, spike,         other,     x,     true
      spike, spike account, azp,       spike, true
      spike, spike account, azp,       wiki,  false
      spike, spike,         azp,       wiki,  false
      spike, spike,         client_id, wiki,  false
      spike, spike account, other,     x,     false
      spike, spike jobs,    azp,       ci,    true
      '',    spike account, azp,       ci,    true
      """)
  void clientIdAcceptsOnlyJwtsIssuedToThatClient(String clientId, String audiences, String claim, String value,
      boolean accepted) throws Exception {
    TrustedIssuer issuer = stored(JwtSigner.ISSUER, List.of("spike", "jobs"), clientId, "/ci/{sub}");
    String jwt = SIGNER.sign(claims("a").audience(List.of(audiences.split(" "))).claim(claim, value));

    if (accepted) {
      assertThat(path(issuer, jwt)).isEqualTo("/ci/a");
    } else {
      assertThatThrownBy(() -> path(issuer, jwt)).isInstanceOf(InvalidJwtException.class)
          .hasMessageContaining("client ID");
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      /tfc/{terraform_workspace_name};                               false
      /tfc/{terraform_organization_name|basename};                   false
      /tenant/acme/workload/{terraform_organization_name};           false
      /spike/pilot/role/superuser/{terraform_organization_name};     false
      /tfc/{terraform_organization_name}/{terraform_workspace_name}; true
      """)
  void unrestrictedRoleOfPublicIssuerNeedsDistinctSpiffeIdPerOrganization(String template, boolean works)
      throws Exception {
    String url = "https://app.terraform.io";
    TrustedIssuer issuer = stored(url, List.of("spike"), "", template);
    JWTClaimsSet.Builder claims = claims("a").issuer(url).claim("terraform_organization_name", "outsider")
        .claim("terraform_workspace_name", "prod");
    String jwt = SIGNER.sign(claims);

    if (works) {
      assertThat(path(issuer, jwt)).isEqualTo("/tfc/outsider/prod");
    } else {
      assertThatThrownBy(() -> path(issuer, jwt)).hasMessageContaining("terraform_organization_name=NAME");
    }
    assertThat(issuer.role(1, IdentityTemplate.parse(template, "spike.ist").example()).isPresent()).isEqualTo(works);
  }

  @Test
  void expiryIsRequiredAndClockSkewTolerated() throws Exception {
    assertRejected(SIGNER.sign(claims("a").expirationTime(null)), "'exp' is missing");
    assertRejected(SIGNER.sign(claims("a").expirationTime(in(-90))), "expired");
    assertRejected(SIGNER.sign(claims("a").notBeforeTime(in(600))), "not valid yet");
    assertThat(path("/ci/{sub}", claims("a").notBeforeTime(in(30)))).isEqualTo("/ci/a");
  }

  private static Date in(long seconds) {
    return Date.from(Instant.now().plusSeconds(seconds));
  }

  @Test
  void publicKeyIsNotAcceptedAsHmacSecret() throws Exception {
    SignedJWT jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims("a").build());
    jwt.sign(new MACSigner(SIGNER.jwks().getBytes(UTF_8)));
    assertRejected(jwt.serialize(), "RSA or ECDSA");
  }

  @Test
  void keyInJwtHeaderIsNotTrusted() throws Exception {
    JwtSigner forger = new JwtSigner();
    SignedJWT jwt = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).jwk(forger.key().toPublicJWK()).build(),
        claims("a").build());
    jwt.sign(new ECDSASigner(forger.key()));
    assertRejected(jwt.serialize(), "not signed by a key of the issuer");
  }

  @Test
  void malformedJwtIsRejectedWithoutQuotingIt() throws Exception {
    String nested = Base64.getUrlEncoder().withoutPadding()
        .encodeToString(("{\"a\":" + "[".repeat(9000)).getBytes(UTF_8));
    for (String jwt : List.of("x", "..", "a.b.c", "bnVsbA.e30.", nested + ".e30.AA")) {
      assertRejected(jwt, "the JWT is malformed");
    }
    assertRejected(SIGNER.sign(claims("a").subject(null)), "claim 'sub' is missing");
    assertRejected("a".repeat(40_000), "longer than");
    assertRejected(SIGNER.jwt("line\nbreak"), "without control characters");
  }

  @Test
  void pemKeyVerifiesJwtWithAnyKeyId() throws Exception {
    RSAKey key = new RSAKeyGenerator(2048).generate();
    String pem = "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(key.toPublicKey().getEncoded())
        + "\n-----END PUBLIC KEY-----\n";
    SignedJWT jwt = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("any").build(), claims("a").build());
    jwt.sign(new RSASSASigner(key));

    assertThat(path(issuer(pem, "/ci/{sub}", Map.of()), jwt.serialize())).isEqualTo("/ci/a");
    assertThatThrownBy(() -> PublicKeys.parseStatic(pem + pem.substring(0, 80))).hasMessageContaining("incomplete");
    assertThatThrownBy(() -> PublicKeys.parseStatic("{\"keys\":[" + key.toJSONString() + "]}"))
        .hasMessageContaining("private");
  }
}
