package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Issuer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderTrustTest {

  private static final List<Issuer> SYSTEM = List.of(issuer("", "https://company", "", false, "spike"),
      issuer("", "https://kubernetes", "", false, ""));

  private static Issuer issuer(String tenant, String url, String ca, boolean staticKeys, String clientId) {
    return new Issuer("sso", tenant, url, List.of("spike"), staticKeys ? "" : url, "", staticKeys ? "keys" : "", ca,
        Map.of(), "", clientId, List.of(), List.of(), 1);
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      '',   https://partner,    '',  true,  true,  TRUSTED
      acme, https://company,    '',  true,  true,  TRUSTED
      acme, https://company,    own, true,  true,  UNAPPROVED
      acme, https://acme,       '',  true,  true,  UNAPPROVED
      acme, https://acme,       '',  true,  false, UNAPPROVED
      acme, https://kubernetes, '',  true,  true,  UNAPPROVED
      acme, https://acme,       '',  false, true,  UNTRUSTED
      acme, https://acme,       '',  false, false, TRUSTED
      """)
  void oidcProviderTrustDependsOnWhetherOperatorOrTenantConfiguredIt(String tenant, String url, String ca,
      boolean staticKeys,
      boolean hasOthers, ProviderTrust expected) {
    assertThat(ProviderTrust.of(issuer(tenant, url, ca, staticKeys, "spike"), SYSTEM, () -> hasOthers))
        .isEqualTo(expected);
  }
}
