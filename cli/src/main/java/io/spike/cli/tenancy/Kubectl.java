package io.spike.cli.tenancy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.process.CallersEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads Kubernetes objects with {@code kubectl get}, which supports every kind of credential. Objects are passed on one
 * at a time, because a large cluster's pods do not fit into the CLI's heap.
 */
final class Kubectl {

  private static final JsonFactory JSON = new JsonFactory();
  private static final int MAX_ERROR_BYTES = 8192;

  private final Console console;
  private final List<String> flags;
  private final Duration timeout;

  /**
   * @param flags kubectl's flags that select the cluster
   * @param timeout for each query
   */
  Kubectl(Console console, List<String> flags, Duration timeout) {
    this.console = console;
    this.flags = flags;
    this.timeout = timeout;
  }

  /** Passes every object of a resource type, in all namespaces, to {@code action}. */
  void forEach(String resource, Consumer<KubeObject> action) throws CommandException {
    if (!get(resource, List.of("--all-namespaces"), action))
      throw invalidOutput(resource);
  }

  /** The names of those of two or more cluster-scoped objects that exist. */
  List<String> existingNames(String resource, List<String> names) throws CommandException {
    List<String> arguments = new ArrayList<>(names);
    arguments.add("--ignore-not-found");
    List<String> found = new ArrayList<>();
    get(resource, arguments, object -> found.add(object.name()));
    return found;
  }

  /** Returns whether kubectl printed a list. */
  private boolean get(String resource, List<String> arguments, Consumer<KubeObject> action) throws CommandException {
    Process process = start(resource, arguments);
    CompletableFuture<Process> exit = process.onExit().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> kill(process));
    CompletableFuture<String> errors = CompletableFuture.supplyAsync(() -> readStderr(process),
        Thread.ofPlatform().daemon()::start);
    boolean printedList = false;
    boolean valid = true;
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), process.getInputStream())) {
      printedList = readItems(json, action);
    } catch (JacksonException _) {
      valid = false;
    }
    if (exit.handle((_, expired) -> expired != null).join())
      throw new CommandException(ExitCode.UNAVAILABLE,
          "'kubectl get " + resource + "' timed out; check that kubectl can reach the cluster, or raise --timeout.");
    // kubectl prints an empty list even when the request is forbidden.
    if (process.exitValue() != 0)
      throw failure(resource, errors.join());
    if (!valid)
      throw invalidOutput(resource);
    return printedList;
  }

  private Process start(String resource, List<String> arguments) throws CommandException {
    List<String> command = new ArrayList<>(List.of("kubectl", "get", resource, "--output=json"));
    command.addAll(arguments);
    command.addAll(flags);
    ProcessBuilder builder = new ProcessBuilder(command).directory(console.directory().toAbsolutePath().toFile());
    builder.environment().clear();
    builder.environment().putAll(console.environment());
    CallersEnvironment.restore(builder.environment());
    try {
      Process process = builder.start();
      // kubectl must not wait for a password: its prompt would not be visible.
      process.getOutputStream().close();
      return process;
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, "cannot run kubectl; install it and add it to PATH.",
          List.of(String.valueOf(e.getMessage())));
    }
  }

  /** Includes a credential plugin, which may be waiting for a login. */
  private static void kill(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static boolean readItems(JsonParser json, Consumer<KubeObject> action) {
    boolean printedList = false;
    json.nextToken();
    for (String field; (field = json.nextName()) != null;) {
      if (json.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
        printedList = true;
        while (json.nextToken() != JsonToken.END_ARRAY) {
          action.accept(KubeObject.read(json));
        }
      } else {
        json.skipChildren();
      }
    }
    return printedList;
  }

  private static String readStderr(Process process) {
    try (InputStream in = process.getErrorStream()) {
      String text = new String(in.readNBytes(MAX_ERROR_BYTES), UTF_8);
      in.transferTo(OutputStream.nullOutputStream());
      return text;
    } catch (IOException e) {
      return "cannot read kubectl's error output: " + e.getMessage();
    }
  }

  private static CommandException failure(String resource, String errors) {
    // Drops klog's lines, which repeat the error for each retry.
    List<String> details = errors.lines().filter(line -> !line.matches("[EIW]\\d{4} .*")).toList();
    return errors.contains("(Forbidden)") || errors.contains("You must be logged in")
        ? new CommandException(ExitCode.DENIED,
            "'kubectl get " + resource + "' was denied; use credentials that can read them in the whole cluster.",
            details)
        : new CommandException(ExitCode.UNAVAILABLE,
            "'kubectl get " + resource + "' failed; check --kubeconfig and --kube-context.", details);
  }

  private static CommandException invalidOutput(String resource) {
    return new CommandException(ExitCode.UNAVAILABLE,
        "'kubectl get " + resource + "' did not print a JSON list; check which kubectl is on PATH.");
  }
}
