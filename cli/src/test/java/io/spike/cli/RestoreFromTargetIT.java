package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.spike.api.Routes;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.store.backup.BackupFile;
import io.spike.store.files.FileTrees;
import io.spike.testkit.InProcessCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restores from copies of one real cluster's backup directory, each of them damaged in another way. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class RestoreFromTargetIT {

  private static final String RESTORE = "operator backup restore --yes --from target";
  private static final String RESTORER = "spike/pilot/role/restore";

  @RegisterExtension
  static final FakeNexus empty = new FakeNexus();
  @TempDir
  static Path original;
  private static String logKey;

  @TempDir
  Path directory;
  private final Shell shell = empty.shell();
  private final AtomicInteger uploads = new AtomicInteger();

  /** Leaves the target as of the last write, and in {@code rotated} after a root key rotation and a second backup. */
  @BeforeAll
  static void runCluster() throws Exception {
    Path target = Files.createDirectory(original.resolve("rotated"));
    try (RealNexus nexus = new RealNexus(original.resolve("cluster"),
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_BACKUP_CONTINUOUS", "true"), true)) {
      nexus.exportShard(original.resolve("old-shard"));
      Shell restorer = nexus.shell(RESTORER);
      restorer.input = Files.readAllBytes(original.resolve("old-shard"));
      assertThat(resultCodes(restorer, "operator restore")).containsExactly("started", "already-unsealed");
      writeSafely(nexus, "first");
      nexus.run("operator backup save " + original.resolve("behind"));
      writeSafely(nexus, "second");
      copy(target, original.resolve("earlier"));
      writeSafely(nexus, "third");
      logKey = nexus.run("audit key").out().strip();
      assertThat(nexus.run("status").out()).containsPattern("Safe +up to 1\\.\\d+; ");
      copy(target, original.resolve("target"));
      nexus.run("secret put db password=unshipped", "operator backup save " + original.resolve("ahead"),
          "operator rotate root");
      nexus.exportShard(original.resolve("new-shard"));
      writeSafely(nexus, "rotated");
      InProcessCluster.await("a second backup is verified", () -> nexus.run("status").out().contains("1 older backup"));
    }
  }

  static void writeSafely(RealNexus nexus, String value) {
    nexus.run("secret put db password=" + value, "secret get db");
    InProcessCluster.await("the write is safe", () -> nexus.run("status").out().contains("no later changes"));
  }

  static void copy(Path from, Path to) throws IOException {
    FileTrees.delete(to);
    Files.createDirectories(to.resolve("increments"));
    for (String folder : List.of("", "increments")) {
      for (String name : Objects.requireNonNull(
          from.resolve(folder).toFile().list((_, each) -> each.matches(".*\\.(backup|proven|increment)")))) {
        Files.copy(from.resolve(folder).resolve(name), to.resolve(folder).resolve(name));
      }
    }
  }

  @BeforeEach
  void copyTarget() throws IOException {
    copy(original.resolve("target"), directory.resolve("target"));
    empty.respond(Routes.BACKUP_RESTORE, 200, "{}").onRequest(_ -> uploads.incrementAndGet());
    shell.directory = directory;
  }

  /** Newest first. */
  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("target"))) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted(Comparator.reverseOrder()).toList();
    }
  }

  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  private void assertRefused(String flags, int exitCode, String... texts) {
    Shell.Result result = shell.run(RESTORE + flags);
    assertThat(result.err()).contains(texts);
    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(uploads).hasValue(0);
    assertThat(directory.toFile().list()).containsExactly("target");
  }

  private static List<String> resultCodes(Shell caller, String command) throws IOException {
    Path file = original.resolve("result-codes");
    caller.environment.put("SPIKE_RESULT_FILE", file.toString());
    caller.run(command);
    return Files.readAllLines(file);
  }

  @Test
  void recoveryWritesResultCodes() throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
      Shell restorer = nexus.shell(RESTORER);
      restorer.directory = directory;
      assertThat(resultCodes(restorer, RESTORE + " --dry-run")).containsExactly("started", "restorable");
      assertThat(resultCodes(restorer, RESTORE)).containsExactly("started", "restored");
      restorer.input = Files.readAllBytes(original.resolve("old-shard"));
      assertThat(resultCodes(restorer, "operator restore")).containsExactly("started", "unsealed");
    }
    assertThat(resultCodes(shell, "operator raft export survivor --data-dir restored/nexus").getLast())
        .matches("exported [0-9a-f]+ \\d+ \\d+ \\d+\\.\\d+ \\S+Z");
    Path raft = Files.createDirectories(directory.resolve("blank/raft"));
    Files.createFile(raft.resolve("owner"));
    Files.createFile(raft.resolve("lock"));
    assertThat(resultCodes(shell, "operator raft export none --data-dir blank")).containsExactly("started", "no-data");
  }

  private String restoredPassword(String flags, String shard) throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
      return restoredPassword(nexus, flags, shard, ExitCode.OK);
    }
  }

  private String restoredPassword(RealNexus nexus, String flags, String shard, int exitCode) throws IOException {
    Shell restorer = nexus.shell(RESTORER);
    restorer.directory = directory;
    Shell.Result result = restorer.run(RESTORE + flags);
    assertThat(result.exitCode()).as(result.err()).isEqualTo(exitCode);
    restorer.input = Files.readAllBytes(original.resolve(shard));
    assertThat(restorer.run("operator restore").out()).contains("is now restored");
    return nexus.run("secret get db password").out().strip();
  }

  @Test
  void restoresLatestChange() throws Exception {
    assertThat(shell.run("operator backup list --from target").out()).containsPattern(" true +1\\.\\d+ ");
    assertThat(shell.run("operator backup list --from target -f yaml").out()).contains("verified: true");
    assertThat(restoredPassword(" --log-key " + logKey, "old-shard")).isEqualTo("third");
  }

  @Test
  void damagedBackupFallsBackAcrossRootKeyRotation() throws Exception {
    copy(original.resolve("rotated"), directory.resolve("target"));
    assertThat(shell.run(RESTORE + " --dry-run").out()).contains("1 of 1, root epoch 2.");
    Path newest = files(".backup").getFirst();
    damage(newest);

    assertRefused(" --shard " + original.resolve("old-shard"), ExitCode.VERIFICATION_FAILED,
        "warning: " + newest.getFileName(),
        "recovery shards of root epoch 2 with --shard");
    assertThat(restoredPassword(" --shard " + original.resolve("new-shard"), "new-shard")).isEqualTo("rotated");
  }

  @Test
  void missingIncrementNeedsConsent() throws Exception {
    List<Path> increments = files(".increment");
    Files.delete(increments.get(1));

    assertThat(shell.run("operator backup list --from target").err()).contains("no full backup reaches");
    assertRefused("", ExitCode.VERIFICATION_FAILED, "are missing between",
        increments.getFirst().getFileName().toString());
    assertThat(shell.run(RESTORE + " --allow-incomplete").err()).contains("later changes may be lost");
    assertThat(uploads).hasPositiveValue();
  }

  @Test
  void damagedLastIncrementIsNamed() throws Exception {
    Path last = files(".increment").getFirst();
    damage(last);
    assertRefused("", ExitCode.VERIFICATION_FAILED, last.getFileName() + ": it is damaged, or from another cluster");
    assertRefused(" " + original.resolve("ahead"), ExitCode.VERIFICATION_FAILED, "--allow-incomplete");
  }

  @Test
  void incrementUnderAnotherNameIsNamed() throws Exception {
    List<Path> increments = files(".increment");
    Files.copy(increments.getFirst(), increments.get(1), StandardCopyOption.REPLACE_EXISTING);
    assertRefused("", ExitCode.VERIFICATION_FAILED, increments.get(1).getFileName() + ": it has the content of");
  }

  @Test
  void misplacedLastIncrementIsNamed() throws Exception {
    Path last = files(".increment").getFirst();
    Path renamed = Files.move(last, last.resolveSibling(last.getFileName() + ".bak"));
    assertRefused("", ExitCode.VERIFICATION_FAILED, ".bak: it has the content of");

    Files.move(renamed, directory.resolve("target").resolve(last.getFileName()));
    assertRefused("", ExitCode.VERIFICATION_FAILED, "it has the content of increments/");
  }

  @Test
  void copyThatStoppedBeforeLastChangeNeedsNoConsent() throws Exception {
    String name = files(".backup").getFirst().getFileName().toString();
    Files.createFile(
        directory.resolve("target/" + name.substring(0, 9) + "0123456789abcdef-20200101T000000Z-2.99.backup"));

    Shell.Result result = shell.run(RESTORE + " --dry-run --history " + name.substring(9, 25));

    assertThat(result.err()).contains("history 0123456789abcdef was restored later");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void historyIsNeverGuessed() throws Exception {
    Path backup = files(".backup").getFirst();
    Files.copy(backup,
        backup.resolveSibling(backup.getFileName().toString().replaceFirst("\\.\\w{16}-", ".0123456789abcdef-")));

    assertRefused("", ExitCode.USAGE, "several histories");
    assertRefused(" --history 0123456789abcdef", ExitCode.VERIFICATION_FAILED, "it has the content of history");
  }

  @Test
  void wrongKeyOrLocationUploadsNothing() {
    assertRefused(" --log-key spike+00+AAAA", ExitCode.VERIFICATION_FAILED, "signed by another key");
    assertRefused("/..", ExitCode.NOT_FOUND, "has no backups");
    assertRefused("/missing", ExitCode.UNAVAILABLE, "does not exist");
  }

  @Test
  void laterOfFileAndTargetIsUsed() {
    assertThat(shell.run(RESTORE + " --dry-run " + original.resolve("behind")).err()).contains("using the target");
    assertThat(shell.run(RESTORE + " --dry-run " + original.resolve("ahead")).err()).contains("using the file");
  }

  @Test
  void staleShardIsRefusedWithLastPositionThatItOpens() throws Exception {
    copy(original.resolve("rotated"), directory.resolve("target"));
    String stale = " --shard " + original.resolve("old-shard");

    for (String flags : List.of(" --dry-run", " --allow-incomplete", " --dry-run --to 2099-01-01T00:00:00Z")) {
      assertRefused(stale + flags, ExitCode.VERIFICATION_FAILED, "shard 1 is of root epoch 1");
    }

    String position = shell.run(RESTORE + stale).err().replaceFirst("(?s).* --to (1\\.\\d+).*", "$1");
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
      // The undone rotation of the root key needs a review.
      assertThat(restoredPassword(nexus, stale + " --to " + position, "old-shard", ExitCode.CHANGES))
          .isEqualTo("unshipped");
    }
  }

  @Test
  void scriptWithoutLogKeyNeedsYes() {
    assertThat(shell.run(RESTORE.replace(" --yes", "")).err()).contains("--log-key", "--yes");
    assertThat(uploads).hasValue(0);
  }

  @Test
  void foreignOrEmptyShardIsRefused() {
    shell.input = RecoveryText.print(1, "x".repeat(32).getBytes(UTF_8));
    assertRefused(" --dry-run --shard=-", ExitCode.VERIFICATION_FAILED, "shard 1 does not belong");
    assertRefused(" --dry-run --shard=- --shard " + original.resolve("old-shard"), ExitCode.VERIFICATION_FAILED,
        "shard 1 does not belong");
    shell.input = new byte[0];
    assertRefused(" --dry-run --shard=-", ExitCode.USAGE, "no recovery shard");
  }

  @Test
  void shardIsTestedWithoutIdentity() {
    String inspect = "operator backup inspect " + original.resolve("ahead");
    for (String command : List.of(RESTORE + " --dry-run", inspect)) {
      Shell.Result result = shell.run(command + " --shard " + original.resolve("old-shard"));
      assertThat(shell.connections).hasValue(0);
      assertThat(result.err()).contains("shard 1 is valid");
      assertThat(result.exitCode()).isZero();
    }
    assertThat(shell.run(inspect + " --shard " + original.resolve("new-shard")).exitCode())
        .isEqualTo(ExitCode.VERIFICATION_FAILED);
  }

  @Test
  void copyWithoutIncrementsIsReported() throws Exception {
    assertThat(shell.run(RESTORE + " --dry-run").err()).containsPattern("increments replayed: [1-9]");
    FileTrees.delete(directory.resolve("target/increments"));
    assertThat(shell.run(RESTORE + " --dry-run").err()).contains("increments replayed: 0", "increments/");
  }

  @Test
  void pointCanBeAnAge() {
    String shard = " --shard " + original.resolve("old-shard");
    assertThat(shell.run(RESTORE + shard + " --dry-run --to 0s").exitCode()).isZero();
    assertRefused(shard + " --to 1d", ExitCode.USAGE, "is before the log starts");
  }

  @Test
  void completedRestoreCanBeRepeatedUntilDataChanges() throws Exception {
    Path file = original.resolve("behind");
    List<byte[]> chunks = new ArrayList<>();
    BackupFile.read(new ByteArrayInputStream(Files.readAllBytes(file)), (_, chunk) -> chunks.add(chunk));
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false);
        SpikeClient client = nexus.client(RESTORER)) {
      chunks.forEach(client.backups()::restore);
      // A client sends it again if the response was lost.
      client.backups().restore(chunks.getLast());

      Shell restorer = nexus.shell(RESTORER);
      String restore = "operator backup restore ";
      assertThat(restorer.run(restore + file).out()).contains("The cluster is restored");
      assertThat(restorer.run(restore + file + " --rehearsal").exitCode()).isEqualTo(ExitCode.CONFLICT);
      assertThat(restorer.run(restore + original.resolve("ahead")).exitCode()).isEqualTo(ExitCode.CONFLICT);
      restorer.input = Files.readAllBytes(original.resolve("old-shard"));
      restorer.run("operator shards submit");
      assertThat(nexus.run("secret get db password").out()).contains("first");
      nexus.run("secret put db password=later");
      assertThat(restorer.run(restore + file).err()).contains("the cluster is not empty", "a restore completed");
    }
  }

  @Test
  void rehearsalResumesAfterMoreIncrements() throws Exception {
    assertThat(passwordAfterResuming(" --rehearsal")).isEqualTo("second");
  }

  @Test
  void rehearsalToEarlierPointResumesAfterMoreIncrements() throws Exception {
    String point = shell.run("operator backup inspect " + original.resolve("behind")).out()
        .replaceFirst("(?s).*Position +(\\S+).*", "$1");
    assertThat(passwordAfterResuming(" --rehearsal --shard " + original.resolve("old-shard") + " --to " + point))
        .isEqualTo("first");
  }

  private String passwordAfterResuming(String flags) throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
      Shell interrupted = new Shell((_, _) -> nexus.client(RESTORER, (_, _, _, _) -> {
        throw new IllegalStateException("interrupted after the first chunk");
      }));
      var _ = catchThrowable(() -> interrupted
          .run("operator backup restore --yes --temp-dir " + directory + " --from " + original.resolve("earlier")
              + flags));
      try (SpikeClient client = nexus.client(RESTORER)) {
        assertThat(client.call(OperatorEndpoints.RESTORE_PROGRESS).backupId()).isNotEmpty();
      }
      return restoredPassword(nexus, flags, "old-shard", ExitCode.OK);
    }
  }
}
