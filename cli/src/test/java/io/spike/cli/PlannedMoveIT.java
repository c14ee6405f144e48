package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.cli.line.ExitCode;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Moves a real node to another through a backup directory, after several canceled attempts. */
@Tag("faults")
class PlannedMoveIT {

  private static final String ROLE = "spike/pilot/role/";
  private static final String START = "operator move start --yes";
  private static final String CANCEL = "operator move cancel --yes";

  /** Receives the restores that must not complete. */
  @RegisterExtension
  static final FakeNexus discarding = new FakeNexus();

  @TempDir
  private Path directory = Path.of("");

  @Test
  void moveKeepsEveryWriteAndExcludesCancellation() throws Exception {
    Map<String, String> settings = Map.of("SPIKE_NEXUS_BACKUP_TARGET", Files.createDirectory(target()).toString(),
        "SPIKE_BACKUP_CONTINUOUS", "true");
    discarding.respond(Routes.BACKUP_RESTORE, 200, "{}").respond(Routes.BACKUP_REHEARSE, 200, "{}");
    try (RealNexus old = new RealNexus(directory.resolve("old"), settings, true);
        RealNexus successor = new RealNexus(directory.resolve("new"), settings, false)) {
      assertFails(old.shell().run(START), ExitCode.CONFLICT, "the move was not started");
      assertThat(old.shell(ROLE + "recover").run("operator recover --dir " + directory.resolve("shards")).exitCode())
          .isZero();
      old.run("secret put db password=first");
      old.callVault("POST", "transit/keys/orders", "");

      String outdated = start(old);
      assertReadOnly(old);
      String position = start(old);
      assertFails(restore(discarding.shell(), outdated), ExitCode.VERIFICATION_FAILED, "frozen at " + position);
      assertFails(restore(discarding.shell(), position + " --to 1.5"), ExitCode.USAGE, "omit --to");
      assertThat(restore(discarding.shell(), position + " --rehearsal").exitCode()).isZero();
      assertThat(markers("")).isEmpty();

      assertFails(restoreDuring(position, () -> old.run(CANCEL)), ExitCode.CONFLICT, "-cancel-");
      assertFails(restoreDuring(start(old), () -> cancelWithoutTarget(old)), ExitCode.CONFLICT,
          "shows that the move was canceled");
      assertThat(markers("-claim-")).isEmpty();
      old.run(CANCEL, "secret put db password=last");

      complete(old, successor);
    }
  }

  @Test
  @Tag("nightly")
  void copyOfTargetIsNoProofOfFreeze() throws Exception {
    discarding.respond(Routes.BACKUP_RESTORE, 200, "{}");
    try (RealNexus old = startOld()) {
      String position = start(old);
      RestoreFromTargetIT.copy(target(), directory.resolve("copy"));
      old.run(CANCEL, "secret put db password=later");

      Shell.Result result = discarding.shell().run("operator backup restore --yes --from " + directory.resolve("copy")
          + " --temp-dir " + directory + " --final " + position);

      assertThat(result.out()).contains("has not confirmed").doesNotContain("No write is lost");
      assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    }
  }

  @Test
  void startFailsWhileAnObjectIsMissing() throws Exception {
    try (RealNexus old = startOld()) {
      start(old);
      assertStartFailsWithout(old, files(".increment").getLast(), ExitCode.NOT_READY, "the target lacks entry");
      old.run(CANCEL);
      assertStartFailsWithout(old, files(".backup").getLast(), ExitCode.CONFLICT, "no verified full backup");
      assertThat(old.admin.cluster().frozenAt()).isNull();
    }
  }

  private void assertStartFailsWithout(RealNexus old, Path object, int exitCode, String message) throws IOException {
    Path aside = Files.move(object, directory.resolve("aside"));
    assertFails(old.shell().run(START), exitCode, message);
    Files.move(aside, object);
  }

  @Test
  void interruptedUploadResumesAfterMoreAuditRecords() throws Exception {
    try (RealNexus old = startOld(); RealNexus successor = new RealNexus(directory.resolve("new"), Map.of(), false)) {
      old.run("secret put db password=moved");
      String position = start(old);
      // Without the target, the upload stops before its last chunk.
      Path link = Files.createSymbolicLink(directory.resolve("link"), target());
      Shell interrupted = new Shell(
          (_, _) -> successor.client(ROLE + "restore", (_, _, _, _) -> link.toFile().delete()));
      assertFails(
          interrupted
              .run(
                  "operator backup restore --yes --from " + link + " --temp-dir " + directory + " --final " + position),
          ExitCode.UNAVAILABLE, "was not completed");

      int shipped = files(".increment").size();
      old.shipReadAndSeal("db");
      Awaitility.await().atMost(InProcessCluster.TIMEOUT).until(() -> files(".increment").size() > shipped);

      Shell restorer = successor.shell(ROLE + "restore");
      Shell.Result resumed = restore(restorer, position);
      assertThat(resumed.out()).as(resumed.err()).contains("No write is lost");
      assertThat(resumed.err()).contains("resuming");
      restorer.input = Files.readAllBytes(directory.resolve("shard"));
      assertThat(restorer.run("operator restore").exitCode()).isZero();
      assertThat(successor.run("secret get db").out()).contains("moved");
    }
  }

  @Test
  @Tag("nightly")
  void cancellationOutlastsTheAttemptTimeout() {
    discarding.respond(Routes.MOVE_CANCEL, 200, "{'wasFrozen':true}");
    // Like a node whose target hangs, which takes five seconds.
    discarding.onRequest(_ -> new CompletableFuture<>().completeOnTimeout("", 5, TimeUnit.SECONDS).join());

    assertThat(discarding.shell().run(CANCEL + " --force").out()).contains("The move is canceled");
    assertThat(discarding.requests).hasSize(1);
  }

  private static void assertReadOnly(RealNexus frozen) throws Exception {
    for (String write : List.of("secret put db password=refused", "tenant create acme", "operator rotate root --yes")) {
      assertFails(frozen.shell().run(write), ExitCode.NOT_READY, "spike operator move cancel");
    }
    assertThat(frozen.run("secret get db").out()).contains("first");
    assertThat(frozen.run("status").out()).contains("FROZEN");
    frozen.callVault("POST", "transit/encrypt/orders", "{'plaintext':'YQ=='}");
  }

  /** Leaves no marker. Starting again ships the cancellation's entry. */
  private void cancelWithoutTarget(RealNexus old) {
    try {
      Path away = Files.move(target(), directory.resolve("away"));
      assertFails(old.shell().run(CANCEL), ExitCode.CONFLICT, "cannot be checked");
      old.run(CANCEL + " --force");
      Files.move(away, target());
      start(old);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void complete(RealNexus old, RealNexus successor) throws Exception {
    Shell restorer = successor.shell(ROLE + "restore");
    Shell.Result restored = restore(restorer, start(old));
    assertThat(restored.out()).as(restored.err()).contains("No write is lost");
    assertThat(restored.err()).contains("rotation resume").doesNotContain("undone");

    InProcessCluster.await("the old cluster warns",
        () -> old.run("status").out().contains("WARNING: a restore has taken over"));
    List<String> before = markers("");
    assertFails(old.shell().run(CANCEL), ExitCode.CONFLICT, "a restore has claimed");
    assertThat(markers("")).isEqualTo(before);

    restorer.input = Files.readAllBytes(directory.resolve("shards/spike.recovery.1.txt"));
    assertThat(restorer.run("operator restore").exitCode()).isZero();
    assertThat(successor.run("secret get db").out()).contains("last");
    successor.run("secret put db password=moved");

    assertThat(old.run(CANCEL + " --force").err()).contains("a restore has claimed");
    String delete = "operator backup delete --yes --force " + old.admin.cluster().history();
    InProcessCluster.await("the old history is deleted", () -> successor.shell().run(delete).exitCode() == 0);
    assertThat(markers("")).isEmpty();
  }

  private String start(RealNexus old) {
    InProcessCluster.await("continuous backup works",
        () -> Objects.requireNonNull(old.admin.cluster().continuousBackup()).problem() == null);
    String out = old.run(START).out();
    String position = Objects.requireNonNull(old.admin.cluster().frozenAt()).toString();
    assertThat(out).contains("Final position: " + position, "--from " + target() + " --final " + position);
    return position;
  }

  private Shell.Result restoreDuring(String position, Runnable atFirstChunk) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    discarding.onRequest(_ -> {
      if (isFirst.getAndSet(false)) {
        atFirstChunk.run();
      }
    });
    return restore(discarding.shell(), position);
  }

  private Shell.Result restore(Shell shell, String positionAndFlags) {
    shell.directory = directory;
    return shell.run("operator backup restore --yes --from " + target() + " --final " + positionAndFlags);
  }

  private Path target() {
    return directory.resolve("target");
  }

  private List<String> markers(String part) throws IOException {
    try (Stream<Path> files = Files.list(target())) {
      return files.map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith("move-") && name.contains(part)).sorted().toList();
    }
  }

  private static void assertFails(Shell.Result result, int exitCode, String message) {
    assertThat(result.err()).contains(message);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  private RealNexus startOld() throws Exception {
    RealNexus old = new RealNexus(directory.resolve("old"), Map.of("SPIKE_NEXUS_BACKUP_TARGET",
        Files.createDirectory(target()).toString(), "SPIKE_BACKUP_CONTINUOUS", "true"), true);
    old.exportShard(directory.resolve("shard"));
    return old;
  }

  /** Oldest first. */
  private List<Path> files(String suffix) throws IOException {
    Path folder = suffix.equals(".increment") ? target().resolve("increments") : target();
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
