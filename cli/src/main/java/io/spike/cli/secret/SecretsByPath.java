package io.spike.cli.secret;

import io.spike.api.SecretValues;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.CallErrors;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The values of several secrets by path, in request order. */
public record SecretsByPath(Map<String, SecretValues> byPath) implements AutoCloseable {

  /** Reads all of them, or fails. */
  static SecretsByPath get(SpikeClient client, List<String> paths, long version) throws CommandException {
    SecretsByPath secrets = new SecretsByPath(new LinkedHashMap<>());
    try {
      for (String path : paths) {
        SecretValues before = secrets.byPath.put(path, get(client, path, version, true));
        if (before != null)
          before.close();
      }
    } catch (CommandException | RuntimeException e) {
      secrets.close();
      throw e;
    }
    return secrets;
  }

  /** The caller closes it. With {@code includePathInError}, an error names the path, because there are several. */
  static SecretValues get(SpikeClient client, String path, long version, boolean includePathInError)
      throws CommandException {
    try {
      SecretValues values = client.get(path, version);
      if (values == null)
        throw new CommandException(ExitCode.NOT_FOUND, "Secret has no data.");
      return values;
    } catch (SpikeException e) {
      if (includePathInError)
        throw errorForPath(e, path);
      throw e;
    }
  }

  /** The error for a failed call on one of several paths. */
  public static CommandException errorForPath(SpikeException e, String path) {
    if (e.kind() == SpikeException.Kind.NOT_FOUND)
      return new CommandException(ExitCode.NOT_FOUND, "Resource not found: " + path
          + (e.neighbour() == null ? "." : "; did you mean '" + e.neighbour() + "'?"));
    if (e.kind() == SpikeException.Kind.DENIED && !e.invalidToken() && !CallErrors.hasDenialReason(e))
      return new CommandException(ExitCode.DENIED, "Unauthorized access: " + path
          + ". For the reason, an administrator can run: spike why " + ShellWord.of(e.requestId()));
    CommandException failure = CallErrors.of(e, false);
    return CallErrors.hasDenialReason(e) || e.kind() == SpikeException.Kind.CLOSED
        || e.kind() == SpikeException.Kind.GONE
            ? new CommandException(failure.exitCode(), path + ": " + failure.getMessage())
            : failure;
  }

  /** The value of a key; throws with Go SPIKE's message if it is missing. */
  static byte[] requireValue(SecretValues values, String key) throws CommandException {
    byte[] value = values.utf8(key);
    if (value == null)
      throw SecretArguments.keyNotFound();
    return value;
  }

  @Override
  public void close() {
    byPath.values().forEach(SecretValues::close);
  }
}
