package io.spike.cli.secret;

import io.spike.api.ReadJsonResponse;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** One version of a secret with its JSON types. Closing it wipes the values. */
record TypedSecret(String path, ReadJsonResponse response) implements AutoCloseable {

  /** Reads a version, 0 meaning the current one. An error names the path. */
  static TypedSecret read(SpikeClient client, String path, long version) throws CommandException {
    try {
      return new TypedSecret(path, client.readJson(path, version));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND && e.neighbour() == null && version != 0)
        throw unreadableVersionError(path, version);
      throw SecretsByPath.errorForPath(e, path);
    }
  }

  static CommandException unreadableVersionError(String path, long version) {
    return new CommandException(ExitCode.NOT_FOUND, "Version " + version + " of " + path
        + " does not exist or is not readable; see 'spike secret metadata get " + ShellWord.of(path) + "'.");
  }

  long version() {
    return response.version();
  }

  /** An object, or null for a version without values. */
  RawJson json() {
    byte[] data = response.data();
    return data == null ? RawJson.NULL : RawJson.of(data);
  }

  Map<String, RawJson> members() {
    return json().isObject() ? json().members() : Map.of();
  }

  /** Writes these values as a new version of the secret at {@code target}, if {@code cas} is its current version. */
  WriteSecretAnswer writeTo(SpikeClient client, String target, long cas) {
    return response.data() == null
        ? client.write(new WriteSecretRequest(target, null, false, List.of(), OptionalLong.of(cas)))
        : client.writeJson(new WriteJsonRequest(target, response.data(), false, OptionalLong.of(cas)));
  }

  @Override
  public void close() {
    response.close();
  }
}
