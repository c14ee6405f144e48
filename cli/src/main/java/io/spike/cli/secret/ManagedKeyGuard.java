package io.spike.cli.secret;

import io.spike.api.CapabilitiesRequest;
import io.spike.api.ErrorCause;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Confirms a change to one secret's {@link ManagedKeys}. Reads no value, which would make the caller one of its holders.
 *
 * @param isAffected whether the change can affect a key
 */
record ManagedKeyGuard(ParsedArguments parsed, Console console, String path,
    BiPredicate<ReadMetadataResponse, String> isAffected) {

  @FunctionalInterface
  interface Write<T> {
    T send(SpikeClient client) throws CommandException;
  }

  /** The server stops the first attempt if there are such keys, so a script's other writes cost no further request. */
  <T> T write(SpikeClient client, Write<T> write) throws CommandException {
    if (Confirmation.isConfirmed(parsed))
      return write.send(client);
    // Nodes of 0.4.0 do not stop it.
    Optional<ReadMetadataResponse> metadata = Confirmation.canPrompt(parsed, console)
        ? findMetadata(client)
        : Optional.empty();
    if (metadata.isPresent()) {
      confirm(metadata.get());
      return write.send(client);
    }
    try {
      return write.send(client.with(client.options().withUnlessManaged()));
    } catch (SpikeException e) {
      if (e.errorCause() != ErrorCause.MANAGED_KEYS)
        throw e;
    }
    if (mayReadMetadata(client))
      confirm(client.readMetadata(path));
    else
      ManagedKeys.confirm(parsed, console, ManagedKeys.warning(path, List.of("some of its keys")).stream().toList());
    return write.send(client);
  }

  private Optional<ReadMetadataResponse> findMetadata(SpikeClient client) throws CommandException {
    try {
      return mayReadMetadata(client) ? Optional.of(client.readMetadata(path)) : Optional.empty();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.UNAVAILABLE)
        throw CallErrors.of(e, /* write= */ false);
      // The secret is new, the server has no rules, or the write reports the same error.
      return Optional.empty();
    }
  }

  /** Checking first avoids a denial in the audit log. */
  private boolean mayReadMetadata(SpikeClient client) {
    return client.call(AuthEndpoints.CAPABILITIES, new CapabilitiesRequest(path)).operations()
        .contains(SecretEndpoints.READ_METADATA.operation());
  }

  /** Throws unless the change affects no such key, or is confirmed. */
  void confirm(ReadMetadataResponse metadata) throws CommandException {
    List<String> keys = metadata.managedKeys().stream().filter(key -> isAffected.test(metadata, key)).toList();
    ManagedKeys.confirm(parsed, console, ManagedKeys.warning(path, keys).stream().toList());
  }
}
