package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The golden files hold stored bytes, and must never change. */
class StoredIssuerTest {
  private static void assertStoredAs(StoredIssuer issuer, String file) throws IOException {
    try (InputStream in = Objects.requireNonNull(StoredIssuerTest.class.getResourceAsStream(file))) {
      byte[] golden = HexFormat.of().parseHex(new String(in.readAllBytes(), US_ASCII).replace("\n", ""));
      assertThat(issuer.encode()).isEqualTo(golden);
      assertThat(StoredIssuer.decode(golden)).isEqualTo(issuer);
    }
  }

  /** Release 0.3.0 wrote this file. */
  @Test
  void vaultRolesKeepTheirFormat() throws IOException {
    IssuerRole role = new IssuerRole("web", "/workload/approle/web", Map.of(), "", 60, 600, 7, "",
        new AppRoleSettings("web-id", 0, 0, List.of()));

    assertStoredAs(new StoredIssuer(Issuer.appRole("approle", "").with(List.of(role), 0),
        Map.of("web", new VaultRoleFields(900, 600, true))), "level-6-vault-roles.hex");
  }

  @Test
  void extendedSettingsKeepTheirFormat() throws IOException {
    Issuer issuer = Issuer.builder("ci").audiences(List.of("spike")).jwksUrl("https://ci.example.org/keys")
        .roles(List.of(new IssuerRole("deploy", "/ci/{sub}", Map.of(), "", 0, 0, 7).withTokenCreation(IssuerRole.DENY),
            new IssuerRole("plan", "/ci/{sub}", Map.of(), "", 0, 0, 9).withTokenCreation(IssuerRole.ALLOW)))
        .defaultRole("deploy").expireAtWarnAfter(true).allowMissingIss(true).build();

    assertStoredAs(new StoredIssuer(issuer, Map.of()), "level-7-issuer.hex");
  }
}
