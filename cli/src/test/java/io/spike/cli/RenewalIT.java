package io.spike.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Renewal;
import io.spike.cli.line.ExitCode;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renewal dates. The status covers the whole cluster, so these tests share a node only with each other. */
@Tag("slow")
class RenewalIT {

  @SuppressWarnings("TimeInStaticInitializer") // only an origin for dates that are days apart
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private static final String PROBLEM = "secrets-expiring";
  private static RealNexus nexus;

  private enum Kind {
    LEAF, CA, OPENSSL_SELF_SIGNED
  }

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    nexus = new RealNexus(data);
  }

  @AfterAll
  static void stop() {
    nexus.close();
  }

  @Test
  void certificateIsReportedUntilReplacedOrDeleted() throws Exception {
    String old = pem(Kind.LEAF, -300, 10);
    put("shop/tls", old);
    put("shop/short-lived", pem(Kind.LEAF, -1, 1));
    put("shop/later", pem(Kind.LEAF, -700, 31));
    awaitDetails(PROBLEM, "secrets that are due for renewal: 1");
    assertThat(nexus.shell().run("status --check").out()).contains(PROBLEM, "Next: spike secret list --due")
        .doesNotContain("shop");
    assertThat(out("secret list --due")).containsPattern("shop/tls +raw +due +never +" + day(10)).hasLineCount(2);
    assertThat(out("secret list shop --expires-within 11d")).contains("shop/tls", "shop/short-lived")
        .doesNotContain("shop/later");
    assertThat(out("secret metadata get shop/tls")).contains("from a certificate (due)");

    put("shop/tls", pem(Kind.LEAF, 0, 90));
    awaitDetails(PROBLEM);
    nexus.run("secret rollback shop/tls --version 1");
    awaitDetails(PROBLEM, "secrets that are due for renewal: 1");
    nexus.run("secret delete shop/tls");
    awaitDetails(PROBLEM);
    nexus.run("secret undelete shop/tls");
    awaitDetails(PROBLEM, "secrets that are due for renewal: 1");
    nexus.run("secret metadata put shop/tls --renew-by 900d");
    awaitDetails(PROBLEM);
    nexus.run("secret metadata put shop/tls --renew-by none");
    assertThat(renewal("shop/tls").renewBy()).isEqualTo(day(10));
    nexus.run("secret destroy shop/tls --all --yes");
    awaitDetails(PROBLEM);
  }

  @Test
  void earliestLeafCountsInEveryEncoding() throws Exception {
    String leaf = pem(Kind.LEAF, 0, 50);
    String chain = pem(Kind.LEAF, 0, 60) + leaf + pem(Kind.CA, -900, -1);
    String base64 = Base64.getEncoder().encodeToString(chain.getBytes(US_ASCII));
    for (String value : List.of(chain, chain.replace("\n", "\r\n"), "tls:\n  crt: |\n" + chain.indent(4),
        chain.replace("\n", "\\\\n"), base64, "data: " + base64 + "\nkey: x", leaf.replaceAll("-.*-|\\s", ""),
        leaf.replace("+", "\\u002b").replace("/", "\\/"), "-----BEGIN CERTIFICATE-----\nMIIB\n" + leaf,
        pem(Kind.OPENSSL_SELF_SIGNED, 0, 50))) {
      put("formats/one", value);
      assertThat(renewal("formats/one")).as(value)
          .isEqualTo(new Renewal(day(50), true, day(50).minus(Duration.ofDays(50).dividedBy(3))));
    }
    for (String value : List.of(pem(Kind.CA, -900, -1), leaf.substring(0, 200), "-----BEGIN CERTIFICATE-----",
        "LS0tLS1CRUdJT", "-----BEGIN CERTIFICATE-----MIIBAjCCAQAA".repeat(20_000))) {
      put("formats/none", value);
      assertThat(nexus.admin.details("formats/none").renewal()).isNull();
    }
  }

  @Test
  void explicitDateBelongsToOneValue() {
    nexus.run("secret put api/key key=one --renew-by 2020-01-02");
    assertThat(out("secret get api/key key")).isEqualTo("one\n");
    nexus.run("secret metadata put api/key --label app=shop", "secret move api/key api/moved");
    assertThat(out("secret list api --due")).containsPattern("api/moved +raw +overdue +never +2020-01-02")
        .hasLineCount(2);
    assertThat(nexus.run("export api").err()).contains("not exporting the renewal date of 1 secret");
    assertThat(nexus.run("secret put api/moved key=two").err()).contains("renewal date no longer applies");
    assertThat(nexus.admin.details("api/moved").renewal()).isNull();

    nexus.run("secret metadata put api/moved --renew-by 9d");
    assertThat(out("secret list api --expires-within 10d")).containsPattern("api/moved +raw +valid");
    Shell.Result refused = nexus.shell().run("secret metadata put api/missing --renew-by 9d");
    assertThat(refused.exitCode()).isNotZero();
    assertThat(refused.err()).contains("no current version");
  }

  @Test
  void expiredSecretCountsDespiteNewValue() {
    nexus.run("secret put old/key key=one --expiration-date 2020-01-02");
    assertThat(nexus.run("secret put old/key key=two").err()).contains("cannot be read now", "--expiration-date");
    awaitDetails(PROBLEM, "secrets that are due for renewal: 1, of which 1 can no longer be read");
    assertThat(out("secret list --due")).containsPattern("old/key +raw +expired").hasLineCount(2);
    nexus.run("secret metadata put old/key --expiration-date none");
    awaitDetails(PROBLEM);
  }

  @Test
  void closedTenantIsLeftToItsPilots() {
    nexus.run("tenant create acme", "secret put tenants/acme/key key=one --renew-by 2020-01-02");
    awaitDetails(PROBLEM, "secrets that are due for renewal: 1");
    nexus.run("tenant suspend acme");
    awaitDetails("tenants-not-checked", "sealed or suspended tenants with secrets: 1");
    assertThat(nexus.shell().run("secret list --due").exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    nexus.run("tenant resume acme", "tenant close acme");
    awaitDetails("tenants-not-checked");
    awaitDetails(PROBLEM);
    assertThat(out("secret list --due")).isEqualTo("No secrets found.\n");
    assertThat(out("secret list tenants/acme --due")).contains("tenants/acme/key");
    assertThat(nexus.shell("spike/pilot/scope/tenants/acme").run("secret list --due").out())
        .contains("tenants/acme/key");
  }

  private static void awaitDetails(String code, String... expected) {
    await().atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(Objects.requireNonNull(nexus.admin.cluster().problems()).stream()
            .filter(problem -> problem.code().equals(code)).flatMap(problem -> problem.details().stream())
            .map(detail -> detail.substring(detail.indexOf(": ") + 2))).containsExactly(expected));
  }

  private static String out(String command) {
    return nexus.run(command).out();
  }

  private static Renewal renewal(String path) {
    return Objects.requireNonNull(nexus.admin.details(path).renewal());
  }

  /** Through the Vault API, whose clients know nothing of renewal dates. */
  private static void put(String path, String value) {
    nexus.callVault("POST", "secret/data/" + path,
        "{'data':{'tls.crt':'" + value.replace("\n", "\\n").replace("\r", "\\r") + "'}}");
  }

  private static Instant day(int days) {
    return NOW.plus(Duration.ofDays(days));
  }

  private static String pem(Kind kind, int fromDay, int untilDay) throws Exception {
    KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
    X500Principal name = new X500Principal("CN=" + kind);
    var builder = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(day(fromDay)),
        Date.from(day(untilDay)), name, keys.getPublic())
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(kind != Kind.LEAF))
        .addExtension(Extension.subjectAlternativeName, false,
            new GeneralNames(new GeneralName(GeneralName.dNSName, "shop.example.org")));
    if (kind == Kind.CA)
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    byte[] der = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())).getEncoded();
    return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(der)
        + "\n-----END CERTIFICATE-----\n";
  }
}
