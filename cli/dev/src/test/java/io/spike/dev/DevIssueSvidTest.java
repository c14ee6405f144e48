package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Identity;
import io.spike.identity.SvidConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DevIssueSvidTest {

  private static final String ID = "spiffe://example.org/tenant/acme/spike/nexus";

  @TempDir
  static Path ca;
  @TempDir
  Path directory;
  private final StringWriter err = new StringWriter();

  /** Like the CA of Helm's genCA: an RSA key in PKCS #1, and a key identifier that is not the key's SHA-1 hash. */
  @BeforeAll
  static void createCa() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair keys = generator.generateKeyPair();
    writePem("tls.key", keys.getPrivate());
    writeCertificate("tls.crt", keys, true, 3650);
    writeCertificate("short.crt", keys, true, 30);
    writeCertificate("expired.crt", keys, true, -1);
    writeCertificate("leaf.crt", keys, false, 3650);
  }

  private static void writeCertificate(String file, KeyPair keys, boolean isCa, int days) throws Exception {
    X500Principal name = new X500Principal("CN=test");
    Instant now = Instant.now();
    writePem(file, new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(now.minus(Duration.ofDays(2))),
        Date.from(now.plus(Duration.ofDays(days))), name, keys.getPublic())
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.digitalSignature))
        .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[]{1, 2, 3}))
        .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate())));
  }

  private static void writePem(String file, Object content) throws Exception {
    try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(ca.resolve(file)))) {
      writer.writeObject(content);
    }
  }

  /** Runs the command with valid flags, except for those in {@code changed}; an empty value omits the flag. */
  private int issue(Map<String, String> changed, String... more) {
    Map<String, String> flags = new LinkedHashMap<>(Map.of("--ca-cert", ca + "/tls.crt", "--ca-key", ca + "/tls.key",
        "--spiffe-id", ID, "--output", directory + "/svid"));
    flags.putAll(changed);
    flags.values().removeIf(String::isEmpty);
    List<String> arguments = new ArrayList<>(List.of("issue-svid"));
    flags.forEach((flag, value) -> arguments.add(flag + "=" + value));
    arguments.addAll(List.of(more));
    return DevMain.run(arguments.toArray(String[]::new), new PrintWriter(new StringWriter()),
        new PrintWriter(err, true));
  }

  @Test
  void writesLoadableSvidAndReplacesPreviousOne() throws Exception {
    assertThat(issue(Map.of("--spiffe-id", "spiffe://example.org/other"))).isZero();
    assertThat(issue(Map.of("--ttl", "48h"), "--dns-name", "nexus.spike.svc", "--dns-name", "*.nexus.spike.svc"))
        .isZero();

    Path out = directory.resolve("svid");
    Identity identity = SvidConfig
        .from(Map.of(SvidConfig.CERT_FILE, out + "/tls.crt", SvidConfig.KEY_FILE, out + "/tls.key",
            SvidConfig.BUNDLE_FILE, out + "/ca.crt"))
        .fetch(Duration.ZERO, _ -> true);
    X509Certificate leaf = identity.chain().getFirst();
    assertThat(leaf.getSubjectAlternativeNames()).map(name -> String.valueOf(name.get(1))).containsExactly(ID,
        "nexus.spike.svc", "*.nexus.spike.svc");
    assertThat(Duration.between(leaf.getNotBefore().toInstant(), leaf.getNotAfter().toInstant()).toHours())
        .isEqualTo(48);
    assertThat(leaf.getExtensionValue(Extension.authorityKeyIdentifier.getId())).endsWith(1, 2, 3);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve("tls.key"))))
        .isEqualTo("rw-------");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      --ca-cert   | CA/short.crt         | before the SVID would; use a shorter TTL or replace the CA.
      --ca-cert   | CA/expired.crt       | expired at
      --ca-cert   | CA/leaf.crt          | does not start with a CA certificate
      --ca-cert   | CA/missing.crt       | cannot be read: no such file
      --ca-key    | CA/tls.crt           | contains no unencrypted PEM private key
      --ca-key    | ``                   | --ca-key is required
      --spiffe-id | example.org/a        | --spiffe-id:
      --spiffe-id | spiffe://example.org | path
      --dns-name  | https://nexus        | --dns-name must be a host name
      --ttl       | 1y                   | --ttl: '1y' is not a valid duration
      --output       | CA                   | belongs to the CA and would be replaced
      """)
  void rejectsBadInputAndWritesNothing(String flag, String value, String message) {
    assertThat(issue(Map.of(flag, value.replace("CA", ca.toString())))).isEqualTo(1);

    assertThat(err.toString()).startsWith("Error: ").contains(message).hasLineCount(1);
    assertThat(directory).isEmptyDirectory();
    assertThat(ca.resolve("ca.crt")).doesNotExist();
  }
}
