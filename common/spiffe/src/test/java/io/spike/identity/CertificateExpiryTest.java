package io.spike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.TestCertificates.Shape;
import io.spike.identity.dev.DevAuthority;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

class CertificateExpiryTest {

  private static final X500Principal CA_NAME = new X500Principal("CN=root");
  private static final KeyPair CA_KEYS = TestCertificates.newKeys();
  private static final String ID = "spiffe://spike.ist/spike/nexus";

  private static X509Certificate sign(Shape shape, String age, String left) {
    return shape.valid(Instant.now().minus(Duration.parse(age)), Instant.now().plus(Duration.parse(left))).sign(CA_NAME,
        CA_KEYS);
  }

  private static X509Certificate ca(String age, String left) {
    return sign(new Shape().authority(), age, left);
  }

  private static Identity identity(String age, String left, X509Certificate... bundle) {
    return new Identity(1, SpiffeId.parse(ID), List.of(sign(Shape.of(ID), age, left)), CA_KEYS.getPrivate(),
        Map.of("spike.ist", List.of(bundle)));
  }

  private static String warning(Identity identity) {
    return CertificateExpiry.warning(identity, Instant.now()).orElse("");
  }

  @Test
  void expiredCaMakesValidSvidUnusable() {
    assertThat(identity("P30D", "P335D", ca("P31D", "-P1D")).problem().orElse(""))
        .startsWith("the CA 'CN=root' expired at ");
  }

  @Test
  void renewedCaReplacesExpiredOne() {
    Identity identity = identity("P30D", "P335D", ca("P31D", "-P1D"), ca("P2D", "P900D"));
    assertThat(identity.problem()).isEmpty();
    assertThat(warning(identity)).isEmpty();
  }

  @Test
  void svidIsDueInLastQuarterAndWithinThirtyDays() {
    X509Certificate ca = ca("P400D", "P900D");
    assertThat(warning(identity("PT40M", "PT20M", ca))).isEmpty();
    assertThat(warning(identity("PT50M", "PT10M", ca))).startsWith("the SVID expires at ");
    assertThat(warning(identity("P325D", "P40D", ca))).isEmpty();
    assertThat(warning(identity("P345D", "P20D", ca))).startsWith("the SVID expires at ");
  }

  @Test
  void issuerIsFoundAmongRotatedAuthorities() {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofDays(700));
    authority.rotateAuthority();
    try (SvidSource source = authority.svidSource(SpiffeId.parse(ID))) {
      assertThat(warning(source.current())).isEmpty();
      assertThat(CertificateExpiry.warning(source.current(), Instant.now().plus(Duration.ofDays(350))).orElse(""))
          .startsWith("the CA");
    }
  }

  @Test
  void earliestExpiryIsReported() {
    assertThat(warning(identity("P345D", "P20D", ca("P355D", "P10D")))).startsWith("the CA 'CN=root' expires at ");
  }

  @Test
  void caOfShortSvidsIsDueLaterIfItHasSuccessor() {
    X509Certificate next = sign(new Shape().authority().subject("CN=next"), "PT9H", "PT15H");
    assertThat(warning(identity("PT10M", "PT50M", ca("PT21H", "PT3H")))).startsWith("the CA");
    assertThat(warning(identity("PT10M", "PT50M", ca("PT21H", "PT3H"), next))).isEmpty();
    assertThat(warning(identity("PT10M", "PT50M", ca("PT23H", "PT1H"), next))).startsWith("the CA");
  }
}
