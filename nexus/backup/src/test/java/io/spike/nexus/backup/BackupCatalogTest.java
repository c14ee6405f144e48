package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.log.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCatalogTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir
  Path directory;
  private Path target;
  private Path file;
  private BackupCatalog catalog;

  @BeforeEach
  void prepare() throws IOException {
    target = Files.createDirectory(directory.resolve("target"));
    file = Files.writeString(directory.resolve("file"), "backup");
    catalog = new BackupCatalog(new DirectoryTarget(target), "ab", "01", 1, 2);
  }

  @Test
  void failedVerificationsKeepVerifiedBackupsAndLatestUnverifiedOne() throws Exception {
    add(1, InputStream::close);
    add(2, InputStream::close);
    for (int second = 3; second < 6; second++) {
      fail(second);
    }
    assertThat(names()).containsExactly("ab.01-20260101T000001Z-1.1.backup", "ab.01-20260101T000001Z-1.1.backup.proven",
        "ab.01-20260101T000002Z-1.2.backup", "ab.01-20260101T000002Z-1.2.backup.proven",
        "ab.01-20260101T000005Z-1.5.backup");
    assertThat(newest()).contains(START.plusSeconds(2));
    add(6, InputStream::close);
    assertThat(names()).containsExactly("ab.01-20260101T000002Z-1.2.backup", "ab.01-20260101T000002Z-1.2.backup.proven",
        "ab.01-20260101T000006Z-1.6.backup", "ab.01-20260101T000006Z-1.6.backup.proven");
  }

  @Test
  void unverifiedBackupIsKeptUntilNextBackupIsUploaded() throws Exception {
    fail(1);
    Path missing = directory.resolve("missing");
    assertThatThrownBy(
        () -> catalog.add(START.plusSeconds(2), new LogPosition(1, 2), missing, InputStream::close))
        .isInstanceOf(IOException.class);
    assertThat(names()).containsExactly("ab.01-20260101T000001Z-1.1.backup");
    fail(3);
    assertThat(names()).containsExactly("ab.01-20260101T000003Z-1.3.backup");
    assertThat(newest()).isEmpty();
  }

  /** This can happen when two nodes make backups at the same time. */
  @Test
  void verificationMarkerWithoutBackupFileIsIgnored() throws Exception {
    Files.createFile(target.resolve("ab.01-20260101T000009Z-1.9.backup.proven"));
    assertThat(newest()).isEmpty();
    add(10, InputStream::close);
    assertThat(names()).hasSize(2);
  }

  @Test
  void futureDatedBackupIsNotListedAndDoesNotEvictNewerData() throws Exception {
    catalog = new BackupCatalog(new DirectoryTarget(target), "ab", "01", 1, 1);
    add(1, 5, InputStream::close);
    add(100, 5, InputStream::close);
    assertThat(names()).containsExactly("ab.01-20260101T000140Z-1.5.backup",
        "ab.01-20260101T000140Z-1.5.backup.proven");
    assertThat(newest()).isEmpty();
    add(60, 5, InputStream::close);
    assertThat(newest()).contains(START.plusSeconds(60));
    add(100, 9, InputStream::close);
    add(61, 10, InputStream::close);
    assertThat(names()).containsExactly("ab.01-20260101T000101Z-1.10.backup",
        "ab.01-20260101T000101Z-1.10.backup.proven");
  }

  /** It is deleted first, because it may be what fills the disk. */
  @Test
  void partialUploadIsDeletedBeforeNextBackup() throws Exception {
    Files.writeString(target.resolve("ab.01-20260101T000002Z-1.2.backup.partial"), "bac");
    assertThatThrownBy(() -> catalog.add(START, new LogPosition(1, 3), directory.resolve("missing"),
        InputStream::close)).isInstanceOf(IOException.class);
    assertThat(names()).isEmpty();
  }

  @Test
  void bootstrappedClusterPrunesReleasedNamesOfFirstEpochOnly() throws Exception {
    List<String> own = createVerified("ab-20260101T000001Z-1.1.backup");
    List<String> kept = createVerified("ab-20260101T000009Z-2.9.backup", "ab.02-20260101T000009Z-2.9.backup",
        "ab-keep.backup");
    assertThat(newest()).contains(START.plusSeconds(1));
    add(2, InputStream::close);
    add(3, InputStream::close);
    assertThat(names()).containsAll(kept).doesNotContainAnyElementsOf(own).hasSize(kept.size() + 4);
    assertThat(catalog.list().others()).hasSize(2).allMatch(other -> other.isConcurrent(START));
  }

  @Test
  void restoredClusterKeepsPredecessorsAndSiblings() throws Exception {
    catalog = new BackupCatalog(new DirectoryTarget(target), "ab", "03", 2, 1);
    List<String> kept = createVerified("ab-20260101T000001Z-1.1.backup", "ab-20260101T000003Z-2.3.backup",
        "ab.02-20260101T000003Z-2.3.backup");
    Path upload = Files.createFile(target.resolve("ab.02-20260101T000004Z-2.4.backup.partial"));
    assertThat(newest()).isEmpty();
    add(5, InputStream::close);
    assertThat(names()).containsAll(kept);
    assertThat(upload).exists();
    assertThat(catalog.list().others()).map(other -> other.id() + " " + other.isConcurrent(START.plusSeconds(2)))
        .containsExactly("02 true", "epoch-1 false", "epoch-2 false");
  }

  @Test
  void disappearedBackupIsMissingUntilRetentionReplacesIt() throws Exception {
    for (int second = 1; second < 4; second++) {
      add(second, InputStream::close);
      assertThat(missing("target")).isEmpty();
    }
    Files.delete(target.resolve("ab.01-20260101T000003Z-1.3.backup"));
    assertThat(missing("target")).containsExactly("ab.01-20260101T000003Z-1.3.backup");
    add(4, InputStream::close);
    assertThat(missing("target")).hasSize(1);
    add(5, InputStream::close);
    assertThat(missing("target")).isEmpty();
    Files.delete(target.resolve("ab.01-20260101T000004Z-1.4.backup"));
    assertThat(missing("another target")).isEmpty();
  }

  private List<String> missing(String location) throws Exception {
    return new KnownBackups(directory.resolve("known"), location).findMissing(catalog, catalog.list().verified())
        .stream()
        .map(BackupName::file).toList();
  }

  private List<String> createVerified(String... backups) throws IOException {
    List<String> files = Stream.of(backups).flatMap(name -> Stream.of(name, name + ".proven")).toList();
    for (String name : files) {
      Files.createFile(target.resolve(name));
    }
    return files;
  }

  @Test
  void markerShowsLaterChangeOfBackup() throws Exception {
    add(1, InputStream::close);
    BackupName name = catalog.list().verified().getFirst();
    assertThat(catalog.isUnchanged(name)).isTrue();

    Files.writeString(target.resolve(name.file()), "x", StandardOpenOption.APPEND);

    assertThat(catalog.isUnchanged(name)).isFalse();
  }

  @Test
  void pruningKeepsIncrementsOfOldestBackupAndOfOtherHistories() throws Exception {
    Increments own = catalog.increments();
    Increments other = new Increments(own.target(), "ab", "02");
    for (Increments each : List.of(own, other)) {
      each.upload(each.nameOf(11, 20, START), new byte[0]);
      each.upload(each.nameOf(18, 21, START), new byte[0]);
    }

    for (int sequence : List.of(10, 20, 30)) {
      add(sequence, InputStream::close);
    }

    assertThat(own.listAfter(0).keySet()).extracting(IncrementName::last).containsExactly(21L);
    assertThat(other.listAfter(0)).hasSize(2);
  }

  @Test
  void extraBackupsBackOff() {
    BackupName backup = BackupName.of("ab", "01", START, new LogPosition(1, 1));
    BiPredicate<Integer, Integer> allows = (count, minutes) -> new VerifiedBackups(Collections.nCopies(count, backup))
        .allowsExtraBackup(START.plus(Duration.ofMinutes(minutes)), Duration.ofDays(1));

    assertThat(allows.test(2, 0) && allows.test(3, 3) && allows.test(7, 180)).isTrue();
    assertThat(allows.test(3, 2) || allows.test(7, 179)).isFalse();
  }

  private void add(int second, BackupCatalog.Verifier proof) throws Exception {
    add(second, second, proof);
  }

  private void add(int second, int sequence, BackupCatalog.Verifier proof) throws Exception {
    catalog.prune(catalog.add(START.plusSeconds(second), new LogPosition(1, sequence), file,
        proof), Duration.ofDays(1));
  }

  private void fail(int second) {
    assertThatThrownBy(() -> add(second, copy -> {
      copy.close();
      throw new IOException("it does not open");
    })).hasMessage("it does not open");
  }

  private List<String> names() {
    return Arrays.stream(Objects.requireNonNull(target.toFile().list())).sorted().toList();
  }

  private Optional<Instant> newest() throws Exception {
    return catalog.list().verifiedUpTo(START.plusSeconds(60)).entries().stream().map(BackupName::time).findFirst();
  }
}
