package io.spike.rotator;

import io.spike.api.text.GoDuration;
import io.spike.api.wire.JsonOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the operator's program for one secret, with the step as its last argument and the values as JSON input. */
record Program(TargetConfig.OfProgram config, String path, Values admin) {
  private static final int MAX_OUTPUT_BYTES = 65_536;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Exit(int status, byte[] output) {
    String describe(String step) {
      return nameOf(step) + " exited with " + status + "; see the controller's standard error";
    }
  }

  static String nameOf(String step) {
    return "the program's '" + step + "' step";
  }

  Exit run(String step, Values old, Values pending) throws RotationException {
    String subject = nameOf(step);
    JsonOutput json = new JsonOutput().beginObject().name("path").string(path);
    old.writeTo(json.name("old"));
    pending.writeTo(json.name("new"));
    byte[] input = admin.writeTo(json.name("admin")).endObject().finish();
    Process process;
    try {
      process = new ProcessBuilder(Stream.concat(config.command().stream(), Stream.of(step)).toList())
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException e) {
      throw new RotationException("cannot start the target's program: " + e.getMessage());
    }
    long deadline = System.nanoTime() + config.timeout().toNanos();
    // Pipes block their threads, and a program need not read its input.
    Thread.ofPlatform().daemon().start(() -> write(process, input));
    FutureTask<byte[]> output = new FutureTask<>(() -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1));
    Thread.ofPlatform().daemon().start(output);
    try {
      byte[] bytes = output.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (bytes.length > MAX_OUTPUT_BYTES) {
        throw new RotationException(subject + " printed more than " + MAX_OUTPUT_BYTES + " bytes");
      }
      int status = process.onExit().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).exitValue();
      return new Exit(status, bytes);
    } catch (TimeoutException _) {
      throw new RotationException(subject + " timed out after " + GoDuration.format(config.timeout()));
    } catch (ExecutionException _) {
      throw new RotationException("cannot read the output of " + subject);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new RotationException(subject + " was interrupted");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static void write(Process process, byte[] input) {
    try (OutputStream in = process.getOutputStream()) {
      in.write(input);
    } catch (IOException _) {
      // The program has closed its input; its exit status decides.
    }
  }
}
