package io.spike.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.IssuedSvid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnTrustDomainTest {

  private final Map<String, String> environment = new HashMap<>();

  @TempDir
  private Path directory;

  private String writePem(String label, byte[] der) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "", ".pem"), "-----BEGIN " + label + "-----\n"
        + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label + "-----\n").toString();
  }

  private void issueSvid(String domain) throws Exception {
    DevAuthority authority = DevAuthority.create(domain, Duration.ofHours(1));
    IssuedSvid svid = authority.issue(new SpiffeId(domain, Role.NEXUS.path()));
    environment.put(SvidConfig.CERT_FILE, writePem("CERTIFICATE", svid.chain().getFirst().getEncoded()));
    environment.put(SvidConfig.KEY_FILE, writePem("PRIVATE KEY", svid.key().getEncoded()));
    environment.put(SvidConfig.BUNDLE_FILE, writePem("CERTIFICATE", authority.x509Bundle().getFirst().getEncoded()));
  }

  private String superuserDomain(boolean holdsKeys) throws Exception {
    Roles roles = Roles.from(environment);
    SvidConfig svid = SvidConfig.from(environment);
    if (OwnTrustDomain.isNeeded(roles, svid, holdsKeys)) {
      roles = Roles.from(OwnTrustDomain.addTo(environment, roles, svid, Duration.ofMinutes(1)));
    }
    return roles.ids(Role.SUPERUSER).getFirst().trustDomain();
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      acme.test, '',             '',        spike.ist, acme.test
      acme.test, acme.test,      '',        acme.test, acme.test
      acme.test, acme.test,      acme.test, spike.ist, spike.ist
      acme.test, acme.test/site, '',        spike.ist, spike.ist
      acme.test, other.test,     '',        spike.ist, spike.ist
      acme.test, spike.ist,      '',        spike.ist, spike.ist
      spike.ist, acme.test,      '',        spike.ist, spike.ist
      """)
  void derivesOnlyWhereNoSettingDisagrees(String svidDomain, String root, String nexusRoot, String onServer,
      String onClient) throws Exception {
    issueSvid(svidDomain);
    environment.put(Roles.TRUST_ROOT, root);
    environment.put(Role.NEXUS.variable(), nexusRoot);
    assertThat(superuserDomain(true)).isEqualTo(onServer);
    assertThat(superuserDomain(false)).isEqualTo(onClient);
  }

  @Test
  void federatedClientKeepsDefaultDomain() throws Exception {
    issueSvid("spike.ist");
    environment.put(SvidConfig.FEDERATED_BUNDLES, "spike.ist=" + environment.get(SvidConfig.BUNDLE_FILE));
    issueSvid("acme.test");
    assertThat(superuserDomain(false)).isEqualTo("spike.ist");
  }
}
