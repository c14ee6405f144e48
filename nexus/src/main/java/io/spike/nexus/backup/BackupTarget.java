package io.spike.nexus.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** Where scheduled backups are kept, by their names. Any thread; each call may take as long as the files are large. */
interface BackupTarget {

  /** All names that begin with {@code prefix}. */
  List<String> list(String prefix) throws IOException, InterruptedException;

  /** Keeps a copy of the file: all of it, or nothing. */
  void put(String name, Path file) throws IOException, InterruptedException;

  /** What is kept, as it is there. */
  InputStream get(String name) throws IOException, InterruptedException;

  /** Does nothing for a name that is not there. */
  void delete(String name) throws IOException, InterruptedException;

  /** Removes what the target still keeps of deleted names that begin with {@code prefix}, as far as it allows that yet. */
  default void purge(String prefix) throws InterruptedException {}
}
