package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.SecretValues;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.JwtSigner;
import io.spike.testkit.Link;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike run} as a real process, logged in by AppRole. A proxy in front of the token listener causes the outages. */
@Tag("packaging")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class RunIT {

  private static final String RUN = "exec spike run --issuer approle --role-id APP --secret-id-file secret-id ";
  private static final String OFFLINE = RUN + "--offline-file copy --offline-key key ";
  private static final String IMPATIENT = "export SPIKE_HTTP_CLIENT_TIMEOUT=1s; ";
  /** A shell runs its traps only between commands. */
  private static final String IDLE = "while :; do sleep 0.05; done";

  private final HeldPorts ports = new HeldPorts();
  private ProcessCluster cluster;
  private Link link;
  private Path directory;
  private Map<String, String> machine;
  /** The current test's own folder, role and subject. */
  private String name;
  private int tests;

  @BeforeAll
  void startCluster(@TempDir Path temporary) throws Exception {
    cluster = ProcessCluster.start(temporary.resolve("cluster"), "--nodes", "1", "--keepers", "1");
    link = new Link(ports.next(), URI.create(String.valueOf(cluster.environment().get("VAULT_ADDR"))).getPort());
    admin("auth issuer create approle --approle");
  }

  @BeforeEach
  void createRole(@TempDir Path temporary) throws IOException {
    link.heal();
    directory = temporary;
    name = "app" + tests++;
    machine = Map.of("SPIKE_ADDR", "https://localhost:" + link.port(), "SPIKE_CA_BUNDLE",
        String.valueOf(cluster.environment().get("VAULT_CACERT")), "HOME", directory.toString(), "XDG_CONFIG_HOME", "",
        "RUNTIME_DIRECTORY", "", "XDG_RUNTIME_DIR", "");
    admin("auth role put approle APP --spiffe-id /workload/approle/APP --role-id APP");
    admin("access grant approle:APP APP/ --as reader");
    admin("secret put APP/db password=first");
    Files.writeString(directory.resolve("secret-id"), admin("auth secret-id create approle APP"));
    Files.writeString(directory.resolve("key"), "k".repeat(32));
  }

  @AfterAll
  void close() throws IOException {
    try (ports; ProcessCluster _ = cluster) {
      link.close();
    }
  }

  private String admin(String command) {
    return InProcessCli.run(cluster.environment(), command.replace("APP", String.valueOf(name)).split(" ")).orFail()
        .out();
  }

  private String inOwnFolder(String script) {
    return script.replace("APP", name);
  }

  private Script start(String script) throws IOException {
    return Script.start(directory, machine, inOwnFolder(script));
  }

  private String run(int status, String script) throws IOException, InterruptedException {
    return Script.run(directory, machine, status, inOwnFolder(script));
  }

  private void awaitFile(String file, String content) {
    await().atMost(Script.TIMEOUT).untilAsserted(() -> assertThat(directory.resolve(file)).hasContent(content));
  }

  @Test
  void programGetsNoCredentialUnlessAsked() throws Exception {
    assertThat(run(0, RUN + "APP/db -- env")).contains("password=first").doesNotContain("SPIKE_TOKEN", "=s.",
        Files.readString(directory.resolve("secret-id")).strip());
    assertThat(run(0, RUN + "--keep-token APP/db -- printenv SPIKE_TOKEN")).startsWith("s.");
  }

  @Test
  void programIsFoundInCallersPath() throws Exception {
    assertThat(run(0, RUN + "--env PATH=APP/db:password -- printenv PATH")).isEqualTo("first\n");
    assertThat(run(0, RUN + "--watch --env PATH=APP/db:password -- printenv PATH")).isEqualTo("first\n");
    assertThat(run(127, RUN + "--watch APP/db -- no-such-program")).contains("program not found");
  }

  @Test
  void privateFilesAreRemovedAfterExitAndAfterKill() throws Exception {
    String command = RUN
        + "--file pw=APP/db:password -- sh -c 'echo $SPIKE_FILES; stat -c %a $SPIKE_FILES $0; cat $0; ";
    Path abandoned;
    try (Script killed = start(command + "sleep 600' {files}/pw")) {
      killed.awaitOutput("\n700\n600\nfirst");
      abandoned = Path.of(killed.output().lines().findFirst().orElseThrow());
      assertThat(Files.getFileStore(abandoned).type()).isEqualTo("tmpfs");

      String output = run(42, command + "exit 42' {files}/pw");
      assertThat(Path.of(output.lines().findFirst().orElseThrow())).doesNotExist();
      assertThat(abandoned.resolve("pw")).hasContent("first");
    }
    run(0, command + "' {files}/pw");
    assertThat(abandoned).doesNotExist();
  }

  @Test
  void filesOfOneUpdateComeFromOneState() throws Exception {
    admin("secret put APP/a n=0");
    admin("secret put APP/b n=0");
    try (ProcessCluster.Client writer = cluster.client();
        Script watcher = start(RUN + "--watch --file './both={{APP/a:n|raw}} {{APP/b:n|raw}}'")) {
      awaitFile("both", "0 0");
      for (int n = 1; n <= 100; n++) {
        for (String secret : List.of("/a", "/b")) {
          writer.spike().put(name + secret, SecretValues.of(Map.of("n", "" + n)));
          int[] seen = Stream.of(Files.readString(directory.resolve("both")).split(" ")).mapToInt(Integer::parseInt)
              .toArray();
          assertThat(seen[0] - seen[1]).as(watcher.output()).isBetween(0, 1);
        }
      }
      awaitFile("both", "100 100");
    }
  }

  @Test
  void newSecretInFolderRestartsProgramAndItsChildren() throws Exception {
    try (Script app = start(RUN + "--watch APP/ -- sh -c 'sleep 600 & echo \"$! has $password $token.\"; wait'")) {
      app.awaitOutput("has first \\.");
      ProcessHandle child = ProcessHandle.of(Long.parseLong(app.output().split(" ", -1)[0])).orElseThrow();
      admin("secret put APP/api token=new");
      app.awaitOutput("has first new\\.");
      assertThat(child.info().command()).isEmpty();

      admin("secret put APP/api token=new LD_PRELOAD=evil.so");
      app.awaitOutput("keeping the last values: .* would set LD_PRELOAD");
      admin("secret put APP/api"
          + IntStream.range(0, 8).mapToObj(n -> " k" + n + "=" + "x".repeat(100_000)).collect(Collectors.joining()));
      app.awaitOutput("keeping the last values: the variables exceed the limit");
      admin("secret delete APP/api");
      app.awaitOutput("LD_PRELOAD.*has first \\.");
      assertThat(app.output().lines().filter(line -> line.contains(" has "))).hasSize(3);
    }
  }

  @Test
  void failuresKeepFileAndProgram() throws Exception {
    try (Script app = start(RUN + "--watch --signal HUP --file ./pw=APP/db:password -- sh -c "
        + "'trap \"echo reloaded \\$(cat pw)\" HUP; echo started; " + IDLE + "'")) {
      app.awaitOutput("started");
      link.refuse();
      app.awaitOutput("keeping the last values: Failed to connect");
      admin("secret put APP/db pasword=typo");
      link.heal();
      app.awaitOutput("has no key 'password'");
      admin("access revoke approle:APP APP/");
      app.awaitOutput("keeping the last values: Unauthorized");
      admin("secret put APP/db password=second");
      assertThat(directory.resolve("pw")).hasContent("first");

      admin("access grant approle:APP APP/ --as reader");
      app.awaitOutput("current again.*reloaded second");
      assertThat(app.output()).containsOnlyOnce("started").containsOnlyOnce("reloaded");
    }
  }

  @Test
  void programWithoutHandlerIsStartedAgain() throws Exception {
    try (
        Script app = start(RUN + "--watch --signal USR1 --file ./pw=APP/db:password -- sh -c 'cat pw; " + IDLE + "'")) {
      app.awaitOutput("first");
      admin("secret put APP/db password=second");
      app.awaitOutput("did not handle SIGUSR1.*second");
    }
  }

  @Test
  void revokedTokenIsReplacedByNewLogin() throws Exception {
    try (Script _ = start(RUN + "--watch --file ./pw=APP/db:password")) {
      awaitFile("pw", "first");
      admin("auth revoke-tokens approle:APP");
      admin("secret put APP/db password=second");
      awaitFile("pw", "second");
    }
  }

  @Test
  void jwtFileIsReadAgainForNewLogin() throws Exception {
    JwtSigner provider = new JwtSigner();
    Path keys = Files.writeString(directory.resolve("keys"), provider.jwks());
    admin(
        "auth issuer create APP --issuer " + JwtSigner.ISSUER + " --audience " + JwtSigner.AUDIENCE + " --keys " + keys
            + " --spiffe-id /workload/jwt/{sub}");
    admin("access grant spiffe://spike.ist/workload/jwt/old APP/ --as reader");
    admin("access grant spiffe://spike.ist/workload/jwt/new APP/ --as reader");
    Files.writeString(directory.resolve("jwt"), provider.jwt("old"));
    try (Script watcher = start("exec spike run --issuer APP --jwt-file jwt --watch --file ./pw=APP/db:password")) {
      awaitFile("pw", "first");
      admin("auth block APP:old");
      watcher.awaitOutput("keeping the last values");
      admin("secret put APP/db password=second");
      assertThat(directory.resolve("pw")).hasContent("first");

      Files.writeString(directory.resolve("jwt"), provider.jwt("new"));
      awaitFile("pw", "second");
    }
  }

  /** It needs a cluster of its own, and waits for an SVID to expire. */
  @Test
  @Tag("nightly")
  void watchOutlivesItsSvid() throws Exception {
    Duration lifetime = Duration.ofSeconds(20);
    try (ProcessCluster own = ProcessCluster.start(directory.resolve("cluster"), "--nodes", "1", "--keepers", "1",
        "--svid-ttl", "" + lifetime.toSeconds())) {
      InProcessCli.run(own.environment(), "secret", "put", "db", "password=first").orFail();
      try (Script _ = Script.start(directory, own.environment(), "exec spike run --watch --file ./pw=db:password")) {
        awaitFile("pw", "first");
        Instant expired = Instant.now().plus(lifetime);
        await().atMost(Script.TIMEOUT).until(() -> Instant.now().isAfter(expired));
        // An open connection would need no certificate.
        own.stop("nexus-1");
        own.start("nexus-1");
        InProcessCli.run(own.environment(), "secret", "put", "db", "password=second").orFail();
        awaitFile("pw", "second");
      }
    }
  }

  @Test
  void programThatStopsAfterInterruptIsNotRestarted() throws Exception {
    try (Script app = start(RUN + "--watch APP/db -- sh -c 'trap \"echo draining\" INT; echo has $password; "
        + "until [ -e drained ]; do sleep 0.05; done; exit 3'")) {
      app.awaitOutput("has first");
      app.signal("INT");
      app.awaitOutput("draining");
      admin("secret put APP/db password=second");
      app.awaitOutput("its restart waits");
      Files.createFile(directory.resolve("drained"));
      app.assertExitsWith(3);
      assertThat(app.output()).doesNotContain("has second");
    }
  }

  @Test
  void reloadRunsAtStartUntilItSucceeds() throws Exception {
    try (Script watcher = start(RUN + "--watch APP/db --reload 'test -e up || { touch up; exit 5; }; echo reloaded'")) {
      watcher.awaitOutput("exited with 5.*reloaded\n");
      admin("secret put APP/db password=second");
      watcher.awaitOutput("reloaded\n.*reloaded\n");
      watcher.signal("TERM");
      watcher.assertExitsWith(0);
    }
  }

  @Test
  void signalsAndExitStatusPassThrough() throws Exception {
    try (Script app = start(
        RUN + "--watch APP/db -- sh -c 'for s in HUP INT QUIT USR1 USR2 WINCH; do trap \"echo got $s\" $s; "
            + "done; echo started; " + IDLE + "'")) {
      app.awaitOutput("started");
      for (String signal : List.of("HUP", "QUIT", "USR1", "USR2", "WINCH")) {
        app.signal(signal);
        app.awaitOutput("got " + signal);
      }
      app.signal("TERM");
      app.assertExitsWith(143);
      assertThat(app.output()).isEqualTo("started\ngot HUP\ngot QUIT\ngot USR1\ngot USR2\ngot WINCH\n");
    }
  }

  @Test
  void processOneReapsOrphansAndStops() throws Exception {
    Prerequisites.requireCommand("the permission to create a PID namespace", "unshare", "--pid", "--fork",
        "--mount-proc", "true");
    try (Script app = start(RUN.replace("exec ", "exec unshare --pid --fork --mount-proc ")
        + "--watch APP/db -- sh -c 'trap \"exit 7\" TERM; (sleep 0.1 & echo $! > orphan); "
        + "while [ -e /proc/$(cat orphan) ]; do sleep 0.05; done; echo reaped by $PPID; " + IDLE + "'")) {
      app.awaitOutput("reaped by 1\n");
      app.process().children().forEach(ProcessHandle::destroy);
      app.assertExitsWith(7);
    }
  }

  @Test
  void offlineCopyStartsProgramOnlyDuringOutage() throws Exception {
    String command = OFFLINE + "APP/db -- printenv password";
    assertThat(run(0, command)).isEqualTo("first\n");
    assertThat(Files.readString(directory.resolve("copy"), StandardCharsets.ISO_8859_1)).doesNotContain("first", name);

    link.refuse();
    assertThat(run(0, IMPATIENT + command)).contains("the offline copy of").endsWith("\nfirst\n");
    assertThat(run(2, IMPATIENT + command.replace("/db", "/other"))).contains("was saved for other secrets");
    assertThat(run(2, IMPATIENT + "cp key other; echo >> other; " + command.replace("key key", "key other")))
        .contains("was saved with another key");
    assertThat(run(1, IMPATIENT + command.replace("file copy", "file secret-id"))).contains("is not an offline copy");

    admin("secret put APP/db password=second");
    try (Script app = start(IMPATIENT + OFFLINE + "--watch APP/db -- sh -c 'echo has $password; " + IDLE + "'")) {
      app.awaitOutput("has first");
      link.heal();
      app.awaitOutput("has second");
      admin("access revoke approle:APP APP/");
      app.awaitOutput("deleted the offline copy");
    }
    link.refuse();
    assertThat(run(2, IMPATIENT + command)).contains("does not exist").doesNotContain("second");
  }

  @Test
  void offlineCopyStaysDuringBurstOfWrites() throws Exception {
    admin("secret put APP/other n=0");
    try (ProcessCluster.Client writer = cluster.client();
        Script watcher = start(OFFLINE + "--watch --file ./n=APP/other:n --file ./pw=APP/db:password")) {
      awaitFile("n", "0");
      for (int n = 1; n <= 100; n++) {
        writer.spike().put(name + "/other", SecretValues.of(Map.of("n", "" + n)));
        assertThat(directory.resolve("copy")).as(watcher.output()).exists();
      }
      awaitFile("n", "100");
    }
  }

  @Test
  void expiredVersionIsNoticedWithoutWrite() throws Exception {
    admin("secret put APP/short token=brief");
    try (Script app = start(RUN + "--watch APP/ -- sh -c 'echo \"has $token.\"; " + IDLE + "'")) {
      app.awaitOutput("has brief\\.");
      admin("secret metadata put APP/short --delete-version-after 2s");
      admin("secret put APP/short token=brief");
      app.awaitOutput("has \\.");
    }
  }

  @Test
  void offlineCopyEndsAtMaximumAge() throws Exception {
    run(0, OFFLINE + "APP/db -- true");
    link.refuse();
    // The copy is older than this once the attempt to connect has timed out.
    assertThat(run(2, IMPATIENT + OFFLINE + "--offline-max-age 1s APP/db -- printenv password")).contains("expired at");
    assertThat(directory.resolve("copy")).doesNotExist();
  }

  @Test
  void deletedSecretDeletesOfflineCopy() throws Exception {
    run(0, OFFLINE + "APP/db -- true");
    admin("secret delete APP/db");
    assertThat(run(4, OFFLINE + "APP/db -- true")).contains("deleted the offline copy");
  }

  @Test
  void rejectedLoginDeletesOfflineCopy() throws Exception {
    run(0, OFFLINE + "APP/db -- true");
    admin("auth role delete approle APP --yes");
    try (Script denied = start(OFFLINE + "APP/db -- printenv password")) {
      assertThat(denied.process().waitFor()).isNotZero();
      assertThat(denied.output()).contains("deleted the offline copy").doesNotContain("first");
    }
    assertThat(directory.resolve("copy")).doesNotExist();
  }

  @Test
  void offlineCopyEndsWithTemporaryGrant() throws Exception {
    Instant end = Instant.now().plusSeconds(10).truncatedTo(ChronoUnit.SECONDS);
    admin("access revoke approle:APP APP/");
    admin("access grant approle:APP APP/ --as reader --until " + end);
    run(0, OFFLINE + "APP/db -- true");
    link.refuse();
    await().atMost(Script.TIMEOUT).until(() -> Instant.now().isAfter(end.plusSeconds(1)));

    assertThat(run(2, IMPATIENT + OFFLINE + "APP/db -- printenv password")).contains("expired at");
    assertThat(directory.resolve("copy")).doesNotExist();
  }
}
