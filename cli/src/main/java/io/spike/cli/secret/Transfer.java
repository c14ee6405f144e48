package io.spike.cli.secret;

import io.spike.api.AttributeRules;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretSettings;
import io.spike.api.SecretType;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The copy of one secret, as planned from the state of both paths. It is carried out with check-and-set on that state.
 *
 * @param from the source's current version and metadata
 * @param to the destination's current version and metadata
 * @param withMetadata whether the destination gets the source's settings and attributes
 * @param identical whether the destination already has the values and that metadata, as after an interrupted run
 */
record Transfer(String source, String destination, ReadMetadataResponse from, ReadMetadataResponse to,
    boolean withMetadata, boolean identical) {

  /** Changes nothing, and reads values only if the destination has some. */
  static Transfer plan(SpikeClient client, String source, String destination, boolean withMetadata)
      throws CommandException {
    ReadMetadataResponse from = CurrentSecret.metadata(client, source);
    if (from.currentVersion() == 0)
      throw new CommandException(ExitCode.NOT_FOUND,
          "Resource not found: " + source + " has no current version. For a folder, use " + Folders.RECURSIVE + ".");
    ReadMetadataResponse to = CurrentSecret.metadata(client, destination);
    CurrentSecret.requireWritable(destination, to.secret());
    Transfer transfer = new Transfer(source, destination, from, to, withMetadata, false);
    transfer.checkAttributes();
    if (to.currentVersion() == 0 || transfer.changesMetadata())
      return transfer;
    try (TypedSecret sourceValues = values(client, source, from);
        TypedSecret destinationValues = values(client, destination, to)) {
      return new Transfer(source, destination, from, to, withMetadata,
          sourceValues.json().isEquivalent(destinationValues.json()));
    }
  }

  private void checkAttributes() throws CommandException {
    if (isBound() && !attributes().hasConsumerOf(from.secret().attributes()))
      throw CommandException.usage(source + " is a workload secret, and --no-metadata would let other workloads read "
          + "its values at " + destination + "; omit the flag.");
    SecretAttributes old = to.secret().attributes();
    if (old.type() == SecretType.WORKLOAD && !attributes().hasConsumerOf(old))
      throw CommandException.usage(destination + " is bound to " + old.spiffeId() + ", and replacing it with " + source
          + " would let others read its earlier versions; "
          + (isBound() ? "" : "use --no-metadata to keep the binding, or ")
          + "change the binding first with 'spike secret metadata put'.");
    String invalid = AttributeRules.check(destination, attributes());
    if (invalid != null)
      throw CommandException.usage(
          source + " cannot be written to " + destination + ": " + invalid
              + "; use --no-metadata for only the values.");
  }

  /** The planned version, even outside its validity period if the caller may read it then. */
  private static TypedSecret values(SpikeClient client, String path, ReadMetadataResponse planned)
      throws CommandException {
    SecretAttributes attributes = planned.secret().attributes();
    if (attributes.notBefore() == null && attributes.expirationDate() == null)
      return TypedSecret.read(client, path, planned.currentVersion());
    try (CurrentSecret current = CurrentSecret.read(client, path).orElseThrow(() -> changed(path, "read"))) {
      if (current.info().version() != planned.currentVersion())
        throw changed(path, "read");
      return new TypedSecret(path, new ReadJsonResponse(planned.currentVersion(), current.data().bytes(), null));
    }
  }

  private static CommandException changed(String path, String action) {
    return new CommandException(ExitCode.CONFLICT, path + " was changed by another client while this command "
        + "was running, and was not " + action + "; check it, then run the command again.");
  }

  private boolean isBound() {
    return from.secret().attributes().type() == SecretType.WORKLOAD;
  }

  /** The attributes that the destination ends up with. */
  private SecretAttributes attributes() {
    return (withMetadata ? from : to).secret().attributes();
  }

  /** Whether it replaces a current version, or metadata that was set on a path without one. */
  boolean overwrites() {
    return to.currentVersion() != 0
        ? !identical
        : (changesSettings() && !to.settings().equals(SecretSettings.NONE))
            || (changesAttributes() && !to.secret().attributes().equals(SecretAttributes.NONE));
  }

  private boolean changesMetadata() {
    return changesSettings() || changesAttributes();
  }

  private boolean changesSettings() {
    return withMetadata && !to.settings().equals(from.settings());
  }

  private boolean changesAttributes() {
    return !attributes().equals(to.secret().attributes());
  }

  /** Writes the settings first, because a lifetime applies only to versions that are written after it is set. */
  void copy(SpikeClient client) throws CommandException {
    // Neither of these has a check-and-set, and the plan for a large folder can be minutes old.
    if ((identical || changesSettings()) && !CurrentSecret.metadata(client, destination).equals(to))
      throw changed(destination, "overwritten");
    if (identical)
      return;
    try (TypedSecret values = values(client, source, from)) {
      // The source may have been bound to a workload since the plan.
      if (!CurrentSecret.metadata(client, source).secret().attributes().equals(from.secret().attributes()))
        throw changed(source, "copied");
      if (changesSettings())
        copySettings(client);
      if (changesAttributes() || isBound()) {
        writeWithAttributes(client, values);
      } else {
        values.writeTo(client, destination, to.currentVersion());
      }
    } catch (SpikeException e) {
      throw Folders.failure(e, destination,
          "The values " + (e.outcomeUnknown() ? "may have been" : "were not") + " written to " + destination
              + (changesSettings() ? "; its metadata was." : "."));
    }
  }

  /** One atomic write, so that the values are never readable without the binding and the validity period. */
  private void writeWithAttributes(SpikeClient client, TypedSecret values) throws CommandException {
    // Copying the settings has changed the revision.
    SecretInfo latest = changesSettings() ? client.readMetadata(destination).secret() : to.secret();
    if (latest.version() != to.currentVersion() || !latest.attributes().equals(to.secret().attributes()))
      throw changed(destination, "overwritten");
    byte[] data = values.json().isNull() ? RawJson.object(Map.of()) : values.json().bytes();
    try (WriteTypedRequest request = new WriteTypedRequest(destination, attributes(), data, latest.revision(), null,
        null)) {
      client.call(SecretEndpoints.WRITE_TYPED, request);
    }
  }

  private void copySettings(SpikeClient client) throws CommandException {
    SecretSettings settings = from.settings();
    List<String> removed = to.settings().customMetadata().keySet().stream()
        .filter(key -> !settings.customMetadata().containsKey(key)).toList();
    try {
      client.writeMetadata(new WriteMetadataRequest(destination, settings.maxVersions(), settings.casRequired(),
          settings.deleteVersionAfter().isEmpty() ? "0" : settings.deleteVersionAfter(), settings.customMetadata(),
          removed));
    } catch (SpikeException e) {
      throw Folders.failure(e, destination, e.outcomeUnknown()
          ? "The metadata may have been written to " + destination + "; the values were not."
          : "Nothing was written to " + destination + "; use --no-metadata to copy only the values.");
    }
  }

  /** Deletes all versions, so that readers do not fall back to an older one. */
  void deleteSource(SpikeClient client) throws CommandException {
    try {
      client.delete(new RemoveVersionsRequest(source, List.of(), true, OptionalLong.of(from.currentVersion())));
    } catch (SpikeException e) {
      throw Folders.failure(e, source,
          "Version " + from.currentVersion() + " of " + source + " was copied to " + destination + ", and the source "
              + (e.outcomeUnknown() ? "may have been deleted." : "was not deleted.")
              + (e.currentVersion().orElse(0) == 0 ? "" : " Use --overwrite to move its current version."));
    }
  }
}
