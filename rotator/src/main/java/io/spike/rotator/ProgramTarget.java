package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.GoDuration;
import io.spike.api.Rotation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the operator's program once for each step, with the step as its last argument and the values as JSON input. */
final class ProgramTarget implements Target {

  private static final int STEPS = 4;
  private static final int MAX_OUTPUT_BYTES = 65_536;

  private final TargetConfig.OfProgram config;
  private final Rotation rotation;
  private final Values admin;
  private final Duration lease;
  private final long leaseEnd;

  ProgramTarget(TargetConfig.OfProgram config, Rotation rotation, Values admin, Duration revokeDelay) {
    this.config = config;
    this.rotation = rotation;
    this.admin = admin;
    this.lease = config.timeout().multipliedBy(STEPS).plus(revokeDelay).plusSeconds(30);
    // Counted from before Nexus grants it, so it ends here first.
    this.leaseEnd = System.nanoTime() + lease.toNanos();
  }

  @Override
  public Duration lease() {
    return lease;
  }

  @Override
  public Values create(Values current, Values generated) throws RotationException {
    byte[] output = run("create", current, generated);
    if (new String(output, UTF_8).isBlank()) {
      return generated;
    }
    try (RawJson json = RawJson.parse(output)) {
      if (json.isObject() && json.members().values().stream().allMatch(RawJson::isString)) {
        return generated.with(Values.of(json).byKey());
      }
    } catch (BadMessageException _) {
      // Reported below, without the parser's message, which can quote a value.
    }
    throw new RotationException("the program's 'create' step must print nothing, or a JSON object of strings");
  }

  @Override
  public void apply(Values current, Values pending) throws RotationException {
    run("apply", current, pending);
  }

  @Override
  public void test(Values current, Values pending) throws RotationException {
    run("test", current, pending);
  }

  @Override
  public Previous previous() {
    return Previous.REVOKED;
  }

  @Override
  public void revoke(Values replaced, Values pending) throws RotationException {
    run("revoke", replaced, pending);
  }

  private byte[] run(String step, Values old, Values pending) throws RotationException {
    String subject = "the program's '" + step + "' step";
    if (leaseEnd - System.nanoTime() < config.timeout().toNanos()) {
      throw new RotationException("too little of the lease is left for " + subject);
    }
    JsonOutput json = new JsonOutput().beginObject().name("path").string(rotation.path());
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
      if (status != 0) {
        throw new RotationException(subject + " exited with " + status + "; see the controller's standard error");
      }
      return bytes;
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
