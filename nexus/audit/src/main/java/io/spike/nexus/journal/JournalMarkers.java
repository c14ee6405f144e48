package io.spike.nexus.journal;

import io.spike.api.platform.Platform;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * Uses marker files to detect at startup that the journal (this node's on-disk buffer of audit records) may have lost
 * records, after a machine crash or a replaced disk. Record numbers cannot show this, because the lost records are the
 * last of their process run. A marker stays on disk until the loss is reported.
 */
public final class JournalMarkers implements AutoCloseable {

  /** Followed by the boot ID, because a killed process loses nothing unless the machine has restarted too. */
  private static final String RUNNING_MARKER_PREFIX = "running-";

  private final Path directory;
  private final String runningMarker;

  /** Why records may be missing. */
  enum LossCause {
    MACHINE_CRASHED("machine-crashed", "its machine restarted without a clean shutdown"),
    /** No loss if this is the node's first start. */
    CREATED("created", "its journal directory was deleted or its disk was replaced");

    private final String file;
    final String cause;

    LossCause(String file, String cause) {
      this.file = file;
      this.cause = cause;
    }
  }

  private JournalMarkers(Path directory, String runningMarker) {
    this.runningMarker = runningMarker;
    this.directory = directory;
  }

  /** Call before anything else creates the journal's directory, and close after the journal. */
  public static JournalMarkers open(Path directory) throws IOException {
    return open(directory, Platform.CURRENT.bootId().orElseGet(() -> UUID.randomUUID().toString()));
  }

  public static JournalMarkers open(Path directory, String bootId) throws IOException {
    JournalMarkers markers = new JournalMarkers(directory, RUNNING_MARKER_PREFIX + bootId);
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      FileTrees.force(directory.resolve(".."));
      markers.create(LossCause.CREATED.file);
    }
    try (DirectoryStream<Path> runs = Files.newDirectoryStream(directory, RUNNING_MARKER_PREFIX + "*")) {
      for (Path run : runs) {
        if (!run.endsWith(markers.runningMarker)) {
          markers.create(LossCause.MACHINE_CRASHED.file);
          Files.delete(run);
        }
      }
    }
    markers.create(markers.runningMarker);
    return markers;
  }

  Optional<LossCause> findUnreportedCause() {
    return Arrays.stream(LossCause.values()).filter(lossCause -> Files.exists(directory.resolve(lossCause.file)))
        .findFirst();
  }

  void clear(LossCause lossCause) throws IOException {
    delete(lossCause.file);
  }

  @Override
  public void close() throws IOException {
    delete(runningMarker);
  }

  /** Markers are empty files, so that they take no space from the records. */
  private void create(String name) throws IOException {
    Files.write(directory.resolve(name), new byte[0]);
    FileTrees.force(directory);
  }

  private void delete(String name) throws IOException {
    if (Files.deleteIfExists(directory.resolve(name))) {
      FileTrees.force(directory);
    }
  }
}
