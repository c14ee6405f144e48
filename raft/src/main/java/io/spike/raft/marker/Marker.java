package io.spike.raft.marker;

import io.spike.raft.model.RaftSettings;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in a node's Raft directory that a later start must heed; its text says why. Stateless but for the directory.
 */
public final class Marker {

  private final Path directory;
  private final Path file;

  private Marker(Path directory, String name) {
    this.directory = directory;
    this.file = directory.resolve(name);
  }

  /** File {@code fence}: nothing below this directory takes part in the group again; the node must be replaced. */
  public static Marker fence(RaftSettings settings) {
    return new Marker(settings.directory(), "fence");
  }

  /** File {@code rebuild-store}: the store is damaged, and must be rebuilt before it is opened. */
  public static Marker rebuildStore(RaftSettings settings) {
    return new Marker(settings.directory(), "rebuild-store");
  }

  /** File {@code inherited}: see {@link Inheritance}. */
  public static Marker inherited(RaftSettings settings) {
    return new Marker(settings.directory(), "inherited");
  }

  /** File {@code removed}: the node is no member any more; nothing below this directory is used again. */
  public static Marker removed(RaftSettings settings) {
    return new Marker(settings.directory(), "removed");
  }

  /** File {@code admitted}: an operator has let the node join. */
  public static Marker admitted(RaftSettings settings) {
    return new Marker(settings.directory(), "admitted");
  }

  /** File {@code address}: where the node has been since it first started; {@code several} once it has moved. */
  public static Marker address(RaftSettings settings) {
    return new Marker(settings.directory(), "address");
  }

  /** File {@code alone}: the node began with an empty directory and nobody to ask, and nobody has joined it yet. */
  public static Marker alone(RaftSettings settings) {
    return new Marker(settings.directory(), "alone");
  }

  /** Why it is there, one sentence; empty when it is not. */
  public Optional<String> reason() throws IOException {
    return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.UTF_8).strip()) : Optional.empty();
  }

  /** Puts it there, durably; the first reason stays. */
  public void set(String reason) throws IOException {
    if (!Files.exists(file)) {
      replace(reason);
    }
  }

  /** Puts it there, durably, in the place of any before. */
  public void replace(String reason) throws IOException {
    FileTrees.write(file, (reason + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Takes it away, durably. */
  public void clear() throws IOException {
    Files.deleteIfExists(file);
    FileTrees.force(directory);
  }
}
