package io.spike.cli.importing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A tenant export that can be read repeatedly. A pipe is copied to a temporary file, which has only ciphertext. */
record RereadableFile(Path path, boolean isCopy) implements AutoCloseable {

  static RereadableFile open(Path file) throws IOException {
    if (!Files.exists(file) || Files.isRegularFile(file) || Files.isDirectory(file))
      return new RereadableFile(file, false);
    RereadableFile copy = new RereadableFile(Files.createTempFile("spike-", ".tenant"), true);
    try (InputStream in = Files.newInputStream(file); OutputStream out = Files.newOutputStream(copy.path)) {
      in.transferTo(out);
    } catch (IOException e) {
      copy.close();
      throw e;
    }
    return copy;
  }

  @Override
  public void close() throws IOException {
    if (isCopy)
      Files.deleteIfExists(path);
  }
}
