package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Issuer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuerNarrowingTest {

  private static final String ISSUER = """
      {"name":"a","issuer":"iss","audiences":["a1","a2"],"jwksUrl":"url","boundClaims":{"org":["o1","o2"]},
      "blocks":[{"subject":"ann"}],"roles":[{"name":"web","spiffeId":"/id","boundClaims":{"team":["t1"]},
      "tokenType":"batch","ttlSeconds":60,"maxTtlSeconds":70,"groupsClaim":"teams",
      "appRole":{"roleId":"r1","secretIdTtlSeconds":80,"secretIdUses":90,"boundCidrs":["10.1.1.1/16","::1"]}}]}""";

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      ,"a2";     '';                        true
      ,"o2";     '';                        true
      ["t1"];    ["t1"],"x":["y"];          true
      "ann"};    "ann"},{"subject":"bob"};  true
      60;        59;                        true
      70;        69;                        true
      80;        79;                        true
      90;        89;                        true
      "teams";   "";                        true
      ,"::1";     '';                        true
      "teams";   "teams","groupsFilter":["a"]; true
      "10.1.1.1/16","::1"; '';                        false
      /16;       /24;                       true
      "url";     "url","expireAtWarnAfter":true; true
      "url";     "url","allowMissingIss":true;   false
      "url";     "url","defaultRole":"web";      false
      "/id";     "/id","tokenCreation":"deny";   true
      "/id";     "/id","tokenCreation":"allow";  false
      60;        61;                        false
      60;        0;                         false
      "iss";     "other";                   false
      "url";     "other";                   false
      "web";     "other";                   false
      "/id";     "/other";                  false
      "r1";      "other";                   false
      "batch";   "periodic";                false
      """)
  void narrowerFieldOnlyRevokes(String from, String to, boolean onlyRevokes) {
    Issuer old = IssuerRegistry.decode(ISSUER.getBytes(UTF_8));
    Issuer next = IssuerRegistry.decode(ISSUER.replace(from, to).getBytes(UTF_8));
    assertThat(IssuerNarrowing.onlyRevokes(old, next)).isEqualTo(onlyRevokes);
    assertThat(onlyRevokes && IssuerNarrowing.onlyRevokes(next, old)).as("the reverse change").isFalse();
  }
}
