package io.spike.bench.alone;

import java.io.IOException;
import java.nio.file.Path;

/** Creates and removes the temporary directory of a store under test. */
public interface WorkDirectory {

  /** A fresh directory. */
  Path create() throws IOException;

  /** Removes it. */
  void delete(Path directory) throws IOException;
}
