package io.spike.keeper.sealer;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Runs a program that the operator chooses. {@code PROGRAM seal FILE} receives the shards on standard input and
 * {@code PROGRAM open FILE} returns them on standard output. The file's format is the program's own. An interrupt kills
 * the program.
 */
record ProgramSealer(Path program) implements Sealer {

  @Override
  public void seal(byte[] plaintext, Path file) throws IOException {
    run("seal", file, plaintext);
  }

  @Override
  public byte[] open(Path file) throws IOException {
    return run("open", file, new byte[0]);
  }

  private byte[] run(String action, Path file, byte[] input) throws IOException {
    Process process = new ProcessBuilder(program.toString(), action, file.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (InputStream stdout = process.getInputStream()) {
      boolean delivered = write(process, input);
      if (process.waitFor() != 0) {
        throw new IOException(program + " " + action + " failed with exit status " + process.exitValue()
            + "; see the Keeper's log");
      }
      if (!delivered) {
        throw new IOException(program + " " + action + " did not read its standard input");
      }
      // All its output is already in the pipe, which a leftover child process may hold open.
      return stdout.readNBytes(Math.min(stdout.available(), MAX_BYTES));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(program + " " + action + " was interrupted");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** False if the program has already exited; its exit status is then the better explanation. */
  private static boolean write(Process process, byte[] input) {
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
