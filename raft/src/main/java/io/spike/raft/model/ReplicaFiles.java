package io.spike.raft.model;

import io.spike.store.log.Replica;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The on-disk files of the replicated state machine, as startup recovery needs them: it opens, verifies or replaces
 * them.
 *
 * @param <R> the type that the files are opened as
 */
public interface ReplicaFiles<R extends AutoCloseable> {

  /** Where the live files are; on the same file system as the Raft directory. */
  Path directory();

  /**
   * Opens the files; a missing directory is an empty replica.
   *
   * @throws io.spike.store.files.DamagedException if they are corrupt
   * @throws IOException if they cannot be opened for another reason; they are then left untouched
   */
  R open() throws IOException;

  /** The interface that replication drives. */
  Replica replica(R opened);

  /**
   * Verifies every byte of a copy made by {@link Replica#copyTo}, without changing it.
   *
   * @param scratch an empty directory for temporary files
   * @throws io.spike.store.files.DamagedException if it is corrupt
   */
  void verify(Path copy, Path scratch) throws IOException;
}
