package io.spike.cli.secret;

import io.spike.api.ErrorCause;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretInfo;
import io.spike.api.WriteTypedRequest;
import io.spike.api.WriteTypedResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.AttributeRules;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies command-line flags to a secret's attributes (type, labels, validity period) by read-modify-write, and starts
 * again if another client changes the secret meanwhile.
 */
record AttributeUpdate(SpikeClient client, String path, AttributeFlags flags, Console console) {

  private static final int ATTEMPTS = 10;

  /** Throws if the result would be invalid; changes nothing. */
  void check() throws CommandException {
    mergeAndValidate(readCurrent());
  }

  /** Changes only the attributes. */
  void write() throws CommandException {
    write(null, OptionalLong.empty());
  }

  /** Writes a version in the same atomic step. Returns its number and the keys of the previous version that it lacks. */
  WrittenVersion writeWith(RawJson data, OptionalLong cas) throws CommandException {
    return write(data, cas);
  }

  record WrittenVersion(long version, List<String> droppedKeys) {}

  /**
   * Returns the keys that {@code data} drops. Runs after the revision was read, so that the write fails if the secret is created or
   * changed after this check.
   */
  private List<String> checkReplacement(RawJson data, OptionalLong cas) throws CommandException {
    SecretDetails details = details();
    // The revision would satisfy the server, but the user has not said which version to replace.
    if (details.casRequired() && cas.isEmpty())
      throw CommandException.usage("this secret requires check-and-set; use --cas N, where N is the current version "
          + "from 'spike secret metadata get', or 0 if there is none.");
    return DroppedKeys.between(DroppedKeys.currentKeys(details), data.members().keySet());
  }

  private SecretDetails details() throws CommandException {
    try {
      return client.details(path);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return SecretDetails.failed(e.code());
      throw CallErrors.of(e, false);
    }
  }

  private SecretInfo readCurrent() throws CommandException {
    try {
      return CurrentSecret.metadata(client, path).secret();
    } catch (CommandException e) {
      throw e.exitCode() == ExitCode.DENIED
          ? e.withDetail("Setting attributes requires the read and write permissions.")
          : e;
    }
  }

  private WrittenVersion write(@Nullable RawJson data, OptionalLong cas) throws CommandException {
    for (int attempt = 1;; attempt++) {
      SecretInfo old = readCurrent();
      List<String> droppedKeys = data == null ? List.of() : checkReplacement(data, cas);
      if (cas.isPresent() && cas.getAsLong() != old.version())
        throw new CommandException(ExitCode.CONFLICT, CallErrors.casFailureMessage(old.version()));
      try (WriteTypedRequest request = new WriteTypedRequest(path, mergeAndValidate(old),
          data == null ? null : data.bytes(),
          old.revision(), null, null, flags.renewBy(), flags.clearsRenewBy())) {
        WriteTypedResponse response = client.call(SecretEndpoints.WRITE_TYPED, request);
        SecretInfo written = response.secret();
        if (!response.warning().isEmpty())
          console.notice(response.warning());
        // Earlier releases ignore the field.
        if (flags.renewBy() != null && written.explicitRenewBy() == null)
          throw new CommandException(ExitCode.INCOMPLETE, "The renewal date was not set, but everything else was "
              + "written. Upgrade all nodes, then set it with 'spike secret metadata put'.");
        // A future start is usually intended here, because the same command can set it.
        if (data != null && written.attributes().isExpired(Instant.now()))
          console.notice(AttributeRules.validityWarning(written.attributes(), Instant.now()));
        return new WrittenVersion(written.version(), droppedKeys);
      } catch (SpikeException e) {
        if (e.errorCause() == ErrorCause.MANAGED_KEYS)
          throw e;
        if (e.outcomeUnknown())
          throw FolderOperations.writeError(e, path,
              "The write may have been applied; check with 'spike secret metadata get'.");
        if (e.kind() != SpikeException.Kind.CONFLICT || attempt == ATTEMPTS)
          throw OwnerAdvice.addTo(CallErrors.of(e, false), e, "Setting attributes");
      }
    }
  }

  private SecretAttributes mergeAndValidate(SecretInfo old) throws CommandException {
    requireNoneMissing("labels or annotations", flags.removalsMissingFrom(old.attributes()));
    SecretAttributes attributes = flags.applyTo(old.attributes());
    String invalid = AttributeRules.check(path, attributes);
    if (invalid != null)
      throw AttributeFlags.invalidAttributesError(invalid);
    return attributes;
  }

  static void requireNoneMissing(String kind, List<String> missing) throws CommandException {
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "These " + kind + " to remove were not found: "
          + String.join(", ", missing) + ". 'spike secret metadata get' lists the existing ones.");
  }
}
