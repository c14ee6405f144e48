package io.spike.cli.auth;

import io.spike.api.endpoint.Endpoint;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;

/** Calls the endpoints for secret IDs, whose errors say whether the issuer, role or accessor is missing. */
final class SecretIdCalls {

  private SecretIdCalls() {}

  static <Q, R> R call(SpikeClient client, Endpoint<Q, R> endpoint, Q request) throws CommandException {
    try {
      return client.call(endpoint, request);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
      throw new CommandException(ExitCode.NOT_FOUND, "Resource not found: " + e.getMessage() + ".");
    }
  }
}
