package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.connection.ContextConnector;
import io.spike.cli.init.directory.CertificateFiles;
import io.spike.cli.init.directory.ClientFiles;
import io.spike.cli.init.directory.RecoveryKit;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.io.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of {@code spike init} that need no servers. */
class InitTest {

  private static final String ONE_HOST = "init --host a.test --backup /mnt/backups --admin kim";
  private static final String THREE_HOSTS = "init --host a.test=1 --host b.test=2 --host c.test=3 --backup /mnt/backups --admin kim";

  private final Shell shell = new Shell(new ContextConnector());
  private final Path home;
  private final SetupDirectory setup;

  InitTest(@TempDir Path home) {
    this.home = home;
    setup = new SetupDirectory(home.resolve("spike-cluster"));
    shell.directory = home;
    shell.environment.put("HOME", home.toString());
  }

  private String run(String command) {
    Shell.Result result = shell.run(command);
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.out();
  }

  private void assertRefused(String command, String cause) throws IOException {
    Map<Path, String> before = files("");
    Shell.Result result = shell.run(command);
    assertThat(result.err()).contains(cause).doesNotContain("hunter2");
    assertThat(result.exitCode()).isNotZero();
    assertThat(files("")).isEqualTo(before);
  }

  private Map<Path, String> files(String suffix) throws IOException {
    Map<Path, String> found = new HashMap<>();
    try (Stream<Path> tree = Files.walk(home)) {
      for (Path file : tree.filter(each -> Files.isRegularFile(each) && each.toString().endsWith(suffix)).toList()) {
        found.put(file, Files.readString(file));
      }
    }
    return found;
  }

  private void markFinished() throws Exception {
    setup.save(new ClusterState("abc", setup.spec().hosts().size(), null));
    RecoveryKit.save(setup, setup.spec(), "log-key");
  }

  @Test
  void secondRunChangesNothingEvenWithoutCaKey() throws Exception {
    run(THREE_HOSTS);
    PrivateFiles.delete(setup.caKeys().directory());
    Map<Path, String> before = files("");

    assertThat(run(THREE_HOSTS) + run("init")).contains("up to date").doesNotContain("Updated");
    assertThat(files("")).isEqualTo(before);
    assertRefused("init renew", "offline storage");
    assertRefused("init --backup /mnt/other", "offline storage");
    for (Path file : before.keySet()) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --host a                                          | needs --host and --backup
      --host https://a:8553 --backup /b                 | omit any scheme
      --host 10.0.0.256 --backup /b                     | not a host name
      --host a=1,b=2 --backup /b                        | two hosts
      --host a,b,c --backup /b                          | has no zone
      --host a=1,A=2,c=3 --backup /b                    | listed twice
      --host localhost=1,b=2,c=3 --backup /b            | loopback
      --host a --backup backups                         | absolute directory
      --host a --backup https://u:hunter2@s3/b          | absolute directory
      --host a --backup /b --backup-region eu           | for a bucket
      --host a --backup s3://b --backup-credentials no  | does not exist
      --host a --backup /b --admin ../kim               | lowercase letters
      --host a --backup /b --sealer none                | must be auto
      --host a --backup /b --port-offset 60000          | port offset
      --host a --backup /b --spire                      | --trust-domain
      --restore nothing --new-ca                        | not a complete recovery kit
      """)
  void badInputWritesNothing(String flags, String cause) throws IOException {
    assertRefused("init " + flags, cause);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --host a.test                                 | in this order
      --host b.test,a.test,c.test                   | in this order
      --host a.test,x=2,y=3                         | in this order
      --trust-domain acme.test                      | keeps its trust domain
      --sealer aws-kms:key                          | SPIKE_KEEPER_PREVIOUS_SEALER
      --sealer tpm                                  | SPIKE_KEEPER_PREVIOUS_SEALER
      --port-offset 1                               | keep their ports
      --restore spike-cluster/recovery-kit --new-ca | needs a new directory
      certificate kim --role person                 | would stay valid
      replace-ca retire                             | replace-ca start
      """)
  void runningClusterRefusesHarmfulChange(String flags, String cause) throws Exception {
    run(THREE_HOSTS);
    markFinished();
    assertRefused("init " + flags, cause);
  }

  @Test
  void renewalKeepsKeysAndLifetimes() throws Exception {
    run(ONE_HOST);
    run("init certificate ann");
    run("init certificate web --role workload --ttl 2d");
    Map<Path, String> keys = files(".key");
    Map<Path, String> certificates = files("tls.crt");
    run("init renew");
    assertThat(files(".key")).isEqualTo(keys);
    assertThat(files("tls.crt").values()).hasSize(7).doesNotContainAnyElementsOf(certificates.values());
    assertThat(new ClientFiles(setup, setup.spec()).findLifetime("web").orElseThrow().toHours()).isEqualTo(48);
  }

  @ParameterizedTest
  @CsvSource({"--ttl 14d,true", "--ttl 365d,true", "--role auditor --ttl 2d,true", "--ttl 14d,false"})
  void personWithTtlIsNeverExtended(String flags, boolean isOfThisRelease) throws Exception {
    run(ONE_HOST);
    run("init certificate temp " + flags);
    Path directory = setup.clients().resolve("temp");
    if (!isOfThisRelease)
      Files.deleteIfExists(directory.resolve("not-renewed"));
    X509Certificate issued = new CertificateFiles(directory).read().orElseThrow();
    assertThat(run("init renew")).containsPattern("were not renewed:\n.*/temp\n");
    assertThat(new CertificateFiles(directory).read()).contains(issued);
    run("init replace-ca now");
    X509Certificate replaced = new CertificateFiles(directory).read().orElseThrow();
    assertThat(setup.spec().signer().hasIssued(replaced)).isTrue();
    assertThat(replaced.getNotAfter()).isCloseTo(issued.getNotAfter(), 1001);
    run("init renew");
    assertThat(new CertificateFiles(directory).read()).contains(replaced);
  }

  @Test
  void trustDomainIsFirstHostAndNeverChanges() throws Exception {
    assertThat(run(THREE_HOSTS)).contains("Trust domain: a.test");
    assertThat(files("").values()).noneMatch(text -> text.contains("spike.ist"));
    assertThat(shell.run("init --host x.test=1 --host b.test --host c.test").err()).contains("stays a.test");
    assertThat(setup.spec().trustDomain()).isEqualTo("a.test");
  }

  @Test
  void newSealerIsInstalledAgain() {
    run(ONE_HOST);
    assertThat(run("init --sealer key-file")).contains("sudo spike init install").doesNotContain("up to date");
  }

  @Test
  void missingControllerFilesComeWithNewServerCertificates() throws Exception {
    run(ONE_HOST);
    Path host = home.resolve("spike-cluster/hosts/a.test");
    PrivateFiles.delete(host.resolve("rotator"));
    String certificate = Files.readString(host.resolve("nexus/tls.crt"));
    assertThat(run("init")).contains("sudo spike init install");
    assertThat(host.resolve("rotator/settings.env")).content().contains("SPIKE_ADDR=https://a.test:8553");
    assertThat(host.resolve("nexus/tls.crt")).content().isNotEqualTo(certificate);
  }

  @Test
  void composeFileChangesWithFilesThatServersReadOnce() throws Exception {
    Files.writeString(home.resolve("s3"), "AKIA\nfirst\n");
    run("init --host a.test --backup s3://bucket/spike --backup-credentials s3");
    Set<Map<Path, String>> seen = new HashSet<>(List.of(files("compose.yaml")));
    for (String command : List.of("init --backup-ca spike-cluster/ca.crt", "init replace-ca now",
        "init replace-ca now")) {
      run(command);
      assertThat(seen.add(files("compose.yaml"))).as(command).isTrue();
    }
    run("init renew");
    assertThat(seen).contains(files("compose.yaml"));
  }

  @Test
  void newCaReplacesEveryKey() throws Exception {
    run(ONE_HOST);
    run("init certificate ann");
    Map<Path, String> keys = files(".key");
    Map<Path, String> bundles = files("ca.crt");
    PrivateFiles.delete(setup.caKeys().directory());

    run("init replace-ca now");

    assertThat(files(".key").values()).hasSize(6).doesNotContainAnyElementsOf(keys.values());
    assertThat(files("ca.crt").values()).allSatisfy(bundle -> assertThat(bundle).doesNotContain(bundles.values()));
  }

  @Test
  void outdatedKitDoesNotReviveRetiredCa() throws Exception {
    run(ONE_HOST);
    markFinished();
    run("init replace-ca now");
    String restore = "init --dir new --restore spike-cluster/recovery-kit --ca-keys spike-cluster/ca-keys --host d.test";

    run(restore);

    ClusterSpec restored = ClusterSpec.read(home.resolve("new"));
    assertThat(restored.authorities()).isEqualTo(setup.spec().authorities());
    assertThat(restored.group()).isNotEqualTo(setup.spec().group());
    assertThat(run(restore)).contains("up to date");
    assertThat(setup.kit()).isDirectoryNotContaining("glob:**{tls.key,.pem,shards}");
  }

  @Test
  void restoreRefusesKeysOfAnotherCluster() throws Exception {
    run(ONE_HOST);
    markFinished();
    run(ONE_HOST + " --dir other");
    assertRefused("init --dir new --restore spike-cluster/recovery-kit --ca-keys other/ca-keys", "another CA");
  }

  @Test
  void bucketCredentialsReachOnlyNodeAndKit() throws Exception {
    Files.writeString(home.resolve("s3"), "\ufeffAKIA \r\nhunter2\r\n\r\n");
    run("init --host a.test --backup s3://bucket/spike --backup-credentials s3");
    markFinished();

    assertThat(files("backup-credentials").values()).hasSize(3).containsOnly("AKIA\nhunter2\n");
    assertThat(files("").values()).filteredOn(text -> text.contains("hunter2")).hasSize(4);
  }

  @Test
  void importedContextOwnsItsFiles() throws Exception {
    run(ONE_HOST);
    run("init --dir other --host b.test --backup /b --admin kim");
    run("context import spike-cluster/clients/kim");
    Path copies = home.resolve(".config/spike/config.certificates/kim-a.test");
    assertThat(run("context get")).contains(copies.resolve("tls.key").toString());

    assertRefused("context import other/clients/kim --name kim-a.test", "another cluster");
    Files.writeString(setup.clients().resolve("kim/tls.key"), "");
    assertRefused("context import spike-cluster/clients/kim", "no unencrypted PEM private key");
    run("context delete kim-a.test");
    assertThat(copies).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"--rehearsal,production cluster", "--to 2h,--dry-run to review", "--history 5f0c,--from TARGET"})
  void riskyRestoreIsRefused(String flags, String cause) throws Exception {
    run(ONE_HOST);
    markFinished();
    run("init --dir new --restore spike-cluster/recovery-kit --new-ca --backup /mnt/other");
    Files.writeString(home.resolve("shard"), "spike:1:" + "01".repeat(32));
    assertRefused("init finish --dir new --shard shard -- " + flags, cause);
  }

  @Test
  void importReportsChangeOfCurrentContext() {
    run(ONE_HOST);
    run("context import spike-cluster/clients/kim");
    run("init certificate once --role recover");
    assertThat(shell.run("context import spike-cluster/clients/once").err()).contains("spike context use kim-a.test");
  }
}
