package io.spike.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.spike.identity.TestCertificates.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class FileSvidSourceTest {

  private static final String DOMAIN = "spike.ist";
  private static final String ID = "spiffe://spike.ist/app";
  private static final long DELAY = FileSvidSource.REMOVAL_DELAY.toNanos();

  private final TestCertificates ca = new TestCertificates(DOMAIN);
  private final TestCertificates nextCa = new TestCertificates(DOMAIN);

  @TempDir
  private Path directory;
  private SvidFiles files;

  @BeforeEach
  void writeFiles() throws Exception {
    files = in(directory);
    issue(files, ca, Shape.of(ID));
    Files.writeString(files.bundle(), pem(ca.authority));
  }

  @ParameterizedTest
  @CsvSource({"EC,PRIVATE KEY", "EC,EC PRIVATE KEY", "RSA,PRIVATE KEY", "RSA,RSA PRIVATE KEY", "Ed25519,PRIVATE KEY"})
  @Tag("slow")
  void everyKeyFormatCompletesHandshake(String algorithm, String label) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    if (algorithm.equals("RSA")) {
      generator.initialize(2048);
    }
    Shape shape = Shape.of(ID);
    shape.keys = generator.generateKeyPair();
    issue(files, ca, shape);
    if (!label.equals("PRIVATE KEY")) {
      Files.writeString(files.key(), pem(label, PrivateKeyInfo.getInstance(shape.keys.getPrivate().getEncoded())
          .parsePrivateKey().toASN1Primitive().getEncoded()));
    }
    FileSvidSource source = unpolled();
    assertThat(new PeerVerifier(source).verify(handshake(source, source).server())).hasToString(ID);
  }

  @Test
  void loosePermissionsWarnUnlessDirectoryIsPrivate() throws Exception {
    SvidConfig config = SvidConfig.from(variables(files));
    Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r--r--"));
    Files.setPosixFilePermissions(files.bundle(), PosixFilePermissions.fromString("rw-rw-rw-"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    assertThat(config.permissionWarnings()).isEmpty();

    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    assertThat(config.permissionWarnings()).satisfiesExactly(
        key -> assertThat(key).contains("can read the private key", files.key().toString()),
        bundle -> assertThat(bundle).contains("can write the bundle", files.bundle().toString()));

    Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r-----"));
    Files.setPosixFilePermissions(files.bundle(), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(config.permissionWarnings()).isEmpty();
  }

  @Test
  @Tag("slow")
  void followsSymlinkSwapOfMountedSecret() throws Exception {
    Path mount = Files.createDirectory(directory.resolve("mount"));
    Files.createSymbolicLink(mount.resolve("..data"), directory);
    for (String name : List.of("tls.crt", "tls.key", "ca.crt")) {
      Files.createSymbolicLink(mount.resolve(name), Path.of("..data", name));
    }
    SvidFiles next = in(Files.createDirectory(mount.resolve("..2")));
    X509Certificate renewed = issue(next, ca, Shape.of(ID));
    Files.copy(files.bundle(), next.bundle());
    try (SvidSource source = SvidConfig.from(variables(in(mount))).open(Duration.ZERO, _ -> true)) {
      CompletableFuture<Identity> changed = new CompletableFuture<>();
      source.onChange(changed::complete);
      Files.move(Files.createSymbolicLink(mount.resolve("..data_tmp"), Path.of("..2")), mount.resolve("..data"),
          StandardCopyOption.ATOMIC_MOVE);
      assertThat(changed.get(30, TimeUnit.SECONDS).generation()).isEqualTo(2);
      assertThat(handshake(source, source).server().getPeerCertificates()).containsExactly(renewed);
    }
  }

  @Test
  void truncatedFileKeepsPreviousIdentity() throws Exception {
    Shape intermediate = new Shape().authority().subject("CN=intermediate").keyUsage(KeyUsage.keyCertSign);
    Shape leaf = Shape.of(ID);
    Files.writeString(files.key(), pem("PRIVATE KEY", leaf.keys.getPrivate().getEncoded()));
    Files.writeString(files.certificate(),
        pem(leaf.sign(new X500Principal("CN=intermediate"), intermediate.keys), ca.sign(intermediate)));
    Files.writeString(files.bundle(), pem(ca.authority, nextCa.authority));
    FileSvidSource source = unpolled();
    Identity first = source.current();
    for (Path file : List.of(files.certificate(), files.key(), files.bundle())) {
      String whole = Files.readString(file);
      int boundary = whole.indexOf("-----\n", whole.indexOf("-----END")) + 6;
      for (int length : List.of(0, 3, 40, boundary - 9, boundary - 1, boundary, boundary + 3, boundary + 90)) {
        Files.writeString(file, whole.substring(0, Math.min(length, whole.length())));
        source.reload(0);
        assertThat(source.current()).as("%s cut at %d", file, length).isSameAs(first);
      }
      Files.writeString(file, whole);
      source.reload(0);
      source.reload(2 * DELAY);
      assertThat(source.current()).isSameAs(first);
      assertThat(source.problem()).isEmpty();
    }
  }

  @Test
  void inconsistentRotationIsLoggedOnceAndRecovers() throws Exception {
    FileSvidSource source = unpolled();
    List<Identity> changes = new ArrayList<>();
    source.onChange(changes::add);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(FileSvidSource.class);
    logger.addAppender(log);
    try {
      Files.writeString(files.certificate(), pem(ca.sign(Shape.of(ID))));
      assertRejected(source, "tls.key' does not match the certificate");
      issue(files, nextCa, Shape.of(ID));
      assertRejected(source, "does not verify against the bundle");
      issue(files, ca, Shape.of(ID + "2"));
      assertRejected(source, "is for " + ID + "2 instead of " + ID);
      Files.writeString(files.bundle(), pem(ca.authority) + pem(nextCa.authority).substring(0, 100));
      assertRejected(source, "ca.crt' contains an incomplete PEM block");
      Files.delete(files.bundle());
      assertRejected(source, "ca.crt' cannot be read: no such file");
      assertThat(log.list).hasSize(5);
    } finally {
      logger.detachAppender(log);
    }
    assertThat(changes).isEmpty();

    X509Certificate renewed = issue(files, ca, Shape.of(ID));
    Files.writeString(files.bundle(), pem(ca.authority));
    source.reload(0);
    assertThat(source.problem()).isEmpty();
    assertThat(changes).singleElement().extracting(Identity::chain).isEqualTo(List.of(renewed));
  }

  @Test
  void removedCaStaysTrustedUntilDelayEnds() throws Exception {
    FileSvidSource source = unpolled();
    SvidSource oldPeer = new FixedSource(new Identity(1, source.current().id(), source.current().chain(),
        source.current().key(), Map.of(DOMAIN, List.of(ca.authority, nextCa.authority))));
    issue(files, nextCa, Shape.of(ID));
    Files.writeString(files.bundle(), pem(nextCa.authority));
    source.reload(0);
    // Renewals must not extend the delay.
    issue(files, nextCa, Shape.of(ID));
    source.reload(DELAY - 1);
    Handshake.Sessions open = handshake(oldPeer, source);
    PeerVerifier verifier = new PeerVerifier(source);
    assertThat(verifier.verify(open.server())).hasToString(ID);

    source.reload(DELAY);
    assertThat(source.current().bundles()).isEqualTo(Map.of(DOMAIN, List.of(nextCa.authority)));
    assertThatThrownBy(() -> verifier.verify(open.server())).isInstanceOf(PeerRefusedException.class);
    assertThatThrownBy(() -> handshake(oldPeer, source)).isInstanceOf(SSLException.class);
  }

  @Test
  void federatedBundleCoversOnlyItsTrustDomain() throws Exception {
    TestCertificates partner = new TestCertificates("partner.org");
    Path bundle = Files.writeString(directory.resolve("partner.pem"), pem(partner.authority));
    Map<String, String> environment = new HashMap<>(variables(files));
    environment.put(SvidConfig.FEDERATED_BUNDLES, "partner.org=" + bundle);
    assertThat(SvidConfig.from(environment).fetch(Duration.ZERO, _ -> true).bundles())
        .isEqualTo(Map.of(DOMAIN, List.of(ca.authority), "partner.org", List.of(partner.authority)));

    environment.put(SvidConfig.FEDERATED_BUNDLES, DOMAIN + "=" + bundle);
    assertThatThrownBy(() -> SvidConfig.from(environment).fetch(Duration.ZERO, _ -> true))
        .hasMessageContaining("own trust domain");
    Files.writeString(files.bundle(), pem(ca.authority, partner.authority));
    assertStartupFails("ca.crt' is the bundle of spike.ist but contains a CA of partner.org");
  }

  @Test
  void startupErrorsNameFileAndNextStep() throws Exception {
    assertThatThrownBy(() -> FileSvidSource.open(files, Duration.ofHours(1), _ -> false))
        .hasMessageContaining("tls.crt' is for " + ID).hasMessageContaining("use a certificate for this role");
    issue(files, ca, Shape.of(ID).valid(Instant.EPOCH, Instant.EPOCH.plusSeconds(1)));
    assertStartupFails("tls.crt' expired at 1970-01-01T00:00:01Z; check the program that renews it");
    issue(files, ca, Shape.of(ID).purposes(KeyPurposeId.id_kp_serverAuth));
    assertStartupFails("lacks clientAuth; issue a certificate with");
    issue(files, ca, new Shape());
    assertStartupFails("tls.crt' does not start with an X.509-SVID: the certificate has no URI SAN");
    Files.delete(files.certificate());
    assertStartupFails("tls.crt' cannot be read: no such file; provide a readable PEM file");
  }

  @Test
  void certificateFileVariablesOverrideAgentSocketAndMustAllBeSet() {
    Map<String, String> environment = new HashMap<>(Map.of(SvidConfig.KEY_FILE, " "));
    assertThat(SvidConfig.isSet(environment)).isFalse();
    environment.put(WorkloadApi.ENDPOINT_VARIABLE, "unix:///agent.sock");
    assertThat(SvidConfig.from(environment)).hasToString("unix:///agent.sock");
    environment.put(SvidConfig.CERT_FILE, "tls.crt");
    assertThatThrownBy(() -> SvidConfig.from(environment)).hasMessageStartingWith("SPIKE_SVID_KEY_FILE is not set");
    environment.putAll(variables(files));
    assertThat(SvidConfig.from(environment).usesFiles()).isTrue();
    for (String malformed : List.of("a.pem", "spiffe://a.org=a.pem", "a.org=", "a.org=a,", "a.org=a,a.org=b")) {
      environment.put(SvidConfig.FEDERATED_BUNDLES, malformed);
      assertThatThrownBy(() -> SvidConfig.from(environment)).hasMessageStartingWith(SvidConfig.FEDERATED_BUNDLES);
    }
  }

  private void assertStartupFails(String message) {
    assertThatThrownBy(() -> FileSvidSource.open(files, Duration.ZERO, _ -> true))
        .isInstanceOf(IdentityUnavailableException.class).hasMessageContaining(message);
  }

  private static void assertRejected(FileSvidSource source, String message) {
    source.reload(0);
    source.reload(2 * DELAY);
    assertThat(source.problem().orElseThrow()).contains(message);
  }

  private FileSvidSource unpolled() throws IOException {
    return new FileSvidSource(files, files.read());
  }

  private static Handshake.Sessions handshake(SvidSource client, SvidSource server) throws SSLException {
    return Handshake.between(client, _ -> true, server, _ -> true);
  }

  private static SvidFiles in(Path directory) {
    return new SvidFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
  }

  private static Map<String, String> variables(SvidFiles files) {
    return Map.of(SvidConfig.CERT_FILE, files.certificate().toString(), SvidConfig.KEY_FILE, files.key().toString(),
        SvidConfig.BUNDLE_FILE, files.bundle().toString());
  }

  private static X509Certificate issue(SvidFiles to, TestCertificates issuer, Shape shape) throws Exception {
    X509Certificate leaf = issuer.sign(shape);
    Files.writeString(to.certificate(), pem(leaf));
    Files.writeString(to.key(), pem("PRIVATE KEY", shape.keys.getPrivate().getEncoded()));
    return leaf;
  }

  private static String pem(X509Certificate... certificates) throws Exception {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      text.append(pem("CERTIFICATE", certificate.getEncoded()));
    }
    return text.toString();
  }

  private static String pem(String label, byte[] der) {
    return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label
        + "-----\n";
  }
}
