package io.spike.nexus.compromise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.CompromiseRequest;
import io.spike.api.cluster.ServerReport;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.FileAuthority;
import io.spike.keeper.ServerReports;
import io.spike.nexus.call.Failure;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final SpiffeId NODE = SpiffeId.parse("spiffe://spike.ist/spike/nexus");
  private static final DevAuthority TRUSTED = DevAuthority.create("spike.ist", HOUR);
  private static final DevAuthority OTHER = DevAuthority.create("spike.ist", HOUR);

  private final Instant now = Instant.now();
  private final Instant yesterday = now.minus(Duration.ofDays(1));

  private List<String> problems(Instant isolatedAt, List<X509Certificate> old, Duration lifetime) {
    try (SvidSource node = TRUSTED.svidSource(NODE)) {
      return new CertificateCheck(isolatedAt, old, lifetime)
          .findProblems(List.of(ServerReports.of(node.current(), Roles.from(Map.of()), "").withName("a")), now);
    }
  }

  @Test
  void onlyAnUnrelatedAndNewerAuthorityPasses() {
    assertThat(problems(yesterday, OTHER.x509Bundle(), Duration.ZERO)).isEmpty();
    assertThat(problems(yesterday, TRUSTED.x509Bundle(), Duration.ZERO)).singleElement().asString()
        .contains("old CA's key");
    assertThat(problems(yesterday, TRUSTED.issue(NODE).chain(), Duration.ZERO)).hasSize(1);
    assertThat(problems(now, OTHER.x509Bundle(), Duration.ZERO)).as("a wrong file").singleElement().asString()
        .contains("from before the isolation");
  }

  @Test
  void productionAuthorityPassesRightAfterIsolation() {
    Instant isolatedAt = Instant.now();
    var created = (X509Certificate) FileAuthority.generate(new X500Principal("CN=new"), "spike.ist", HOUR)
        .getCertificate();
    ServerReport server = new ServerReport("a", "", "", 0, List.of(ServerReports.encode(created)));
    assertThat(new CertificateCheck(isolatedAt, OTHER.x509Bundle(), Duration.ZERO).findProblems(List.of(server), now))
        .isEmpty();
  }

  @Test
  void keptAuthorityPassesOnceAPlausibleLifetimeIsOver() {
    assertThat(problems(yesterday, List.of(), HOUR)).isEmpty();
    assertThat(problems(now.minusSeconds(3599), List.of(), HOUR)).singleElement().asString().contains("valid until");
    assertThat(problems(yesterday, List.of(), Duration.ofMinutes(10))).singleElement().asString()
        .contains("exceeds the stated lifetime");
  }

  @Test
  void requestNeedsAPastTimeAndOneKindOfEvidence() {
    for (CompromiseRequest request : List.of(CompromiseRequest.PROGRESS,
        new CompromiseRequest(yesterday, List.of(), 0, ""),
        new CompromiseRequest(now.plus(HOUR), List.of(), 1, ""), new CompromiseRequest(yesterday, List.of(), -1, ""),
        new CompromiseRequest(yesterday, List.of("AAAA"), 0, ""))) {
      assertThatThrownBy(() -> CertificateCheck.of(request, now)).as(request.toString()).isInstanceOf(Failure.class);
    }
  }
}
