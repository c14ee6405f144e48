package io.spike.raft.marker;

import io.spike.raft.model.RaftSettings;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A marker file in a node's Raft directory that later starts must obey; its text gives the reason. Stateless except for
 * the directory.
 */
public final class MarkerFile {

  private final Path directory;
  private final Path file;

  private MarkerFile(Path directory, String name) {
    this.directory = directory;
    this.file = directory.resolve(name);
  }

  /**
   * File {@code fence}: the data in this directory must never participate in the group again; the node must be
   * replaced.
   */
  public static MarkerFile fence(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "fence");
  }

  /** File {@code rebuild-store}: the store is damaged, and must be rebuilt before it is opened. */
  public static MarkerFile rebuildStore(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "rebuild-store");
  }

  /** File {@code inherited}: the node holds files from another node; see {@link ReceivedFilesTracker}. */
  public static MarkerFile receivedFiles(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "inherited");
  }

  /** File {@code removed}: the node is no longer a member; the data in this directory is never used again. */
  public static MarkerFile removed(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "removed");
  }

  /** File {@code admitted}: an operator has admitted the node. */
  public static MarkerFile admitted(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "admitted");
  }

  /** File {@code address}: the node's address since its first start, or {@code several} once it has moved. */
  public static MarkerFile address(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "address");
  }

  /** File {@code alone}: the node started with an empty directory and no peer to ask, and no node has joined it yet. */
  public static MarkerFile startedAlone(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "alone");
  }

  /** File {@code discard}: the node has no data and met one that has; its next start deletes its Raft files and rejoins. */
  public static MarkerFile discard(RaftSettings settings) {
    return new MarkerFile(settings.directory(), "discard");
  }

  /** The reason, one sentence; empty if the marker is not set. */
  public Optional<String> reason() throws IOException {
    return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.UTF_8).strip()) : Optional.empty();
  }

  /** Durably sets the marker; an existing reason is kept. */
  public void set(String reason) throws IOException {
    if (!Files.exists(file)) {
      replace(reason);
    }
  }

  /** Durably sets the marker, replacing any existing reason. */
  public void replace(String reason) throws IOException {
    FileTrees.write(file, (reason + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Durably removes the marker. */
  public void clear() throws IOException {
    Files.deleteIfExists(file);
    FileTrees.force(directory);
  }
}
