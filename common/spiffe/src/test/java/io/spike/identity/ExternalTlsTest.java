package io.spike.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalTlsTest {

  @TempDir
  Path directory;

  private Path pem(String type, byte[] der) throws IOException {
    return Files.writeString(directory.resolve(type), "# a comment\n-----BEGIN " + type + "-----\n"
        + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type + "-----\n");
  }

  @Test
  void caFileOverridesSystemBundle() throws Exception {
    X509Certificate system = DevAuthority.create("system", Duration.ofHours(1)).x509Bundle().getFirst();
    X509Certificate own = DevAuthority.create("own", Duration.ofHours(1)).x509Bundle().getFirst();
    Map<String, String> environment = Map.of("SSL_CERT_FILE", pem("CERTIFICATE", system.getEncoded()).toString());
    assertThat(((X509TrustManager) ExternalTls.trustManagers(null, environment)[0]).getAcceptedIssuers())
        .contains(system);
    Path der = Files.write(directory.resolve("own"), own.getEncoded());
    assertThat(((X509TrustManager) ExternalTls.trustManagers(der, environment)[0]).getAcceptedIssuers())
        .containsExactly(own);
  }

  @Test
  void missingOrEmptyCaFileErrorNamesPath() throws IOException {
    Path file = directory.resolve("ca");
    assertThatThrownBy(() -> ExternalTls.trustManagers(file, Map.of()))
        .hasMessage("'" + file + "' cannot be read: no such file");
    Files.createFile(file);
    assertThatThrownBy(() -> ExternalTls.trustManagers(file, Map.of()))
        .hasMessage("'" + file + "' is not a file of PEM certificates");
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  @Tag("slow")
  void keyLoadsInBothFormatsAndMustMatchCertificate(String algorithm) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
    KeyPair pair = generator.generateKeyPair();
    byte[] pkcs8 = pair.getPrivate().getEncoded();
    byte[] traditional = PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets();
    assertThat(PemFiles.privateKey(pem("PRIVATE KEY", pkcs8), pair.getPublic())).isEqualTo(pair.getPrivate());
    Path file = pem(algorithm + " PRIVATE KEY", traditional);
    assertThat(PemFiles.privateKey(file, pair.getPublic())).isEqualTo(pair.getPrivate());
    assertThatThrownBy(() -> PemFiles.privateKey(file, generator.generateKeyPair().getPublic()))
        .hasMessageContaining("does not match the certificate");
    assertThatThrownBy(() -> PemFiles.privateKey(pem("ENCRYPTED PRIVATE KEY", pkcs8), pair.getPublic()))
        .hasMessageContaining("no unencrypted PEM private key");
  }
}
