package io.spike.nexus.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Issuer;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses no cluster, which would fetch the keys from these URLs. */
class IssuerTrustTest {

  @ParameterizedTest
  @CsvSource({"https://token.actions.githubusercontent.com, 0", "https://gitlab.com/, 0",
      "https://accounts.google.com/.well-known/openid-configuration, 0",
      "https://kubernetes.default.svc.cluster.local, 0",
      "https://gitlab.com/sam/keys/-/raw/main, 1", "https://gitlab.com.example.org, 1"})
  void wellKnownProvidersKeysAreNotSuspect(String discoveryUrl, int suspect) {
    Issuer written = Issuer.builder("ci").issuer("https://gitlab.com").discoveryUrl(discoveryUrl).build();

    assertThat(IssuerTrust.suspectKeySources(written, Optional.empty())).hasSize(suspect);
  }
}
