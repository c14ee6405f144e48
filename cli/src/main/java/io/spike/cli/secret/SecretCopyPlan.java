package io.spike.cli.secret;

import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretInfo;
import io.spike.api.SecretSettings;
import io.spike.api.SecretType;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.AttributeRules;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The copy of one secret, as planned from the state of both paths. It is carried out with check-and-set on that state.
 * Metadata is both settings (such as the version limit) and attributes (such as type and labels). A workload secret is
 * bound to the one SPIFFE ID that may read it, and a copy must not lose that binding.
 *
 * @param sourceMetadata the source's current version and metadata
 * @param destinationMetadata the destination's current version and metadata
 * @param withMetadata whether the destination gets the source's settings and attributes
 * @param identical whether the destination already has the values and that metadata, as after an interrupted run
 * @param settings those of the source, without non-secret keys that the caller may not mark
 * @param droppedKeys the keys of the destination that the source lacks
 * @param replacesOlderVersion whether the destination has live versions, but not its newest
 */
record SecretCopyPlan(String source, String destination, ReviewedVersions reviewed,
    ReadMetadataResponse sourceMetadata, ReadMetadataResponse destinationMetadata,
    boolean withMetadata, boolean identical, SecretSettings settings, List<String> droppedKeys,
    boolean replacesOlderVersion) {

  /** Changes nothing, and reads values only if the destination has some. */
  static SecretCopyPlan plan(SpikeClient client, String source, String destination, ReviewedVersions reviewed,
      boolean withMetadata) throws CommandException {
    ReadMetadataResponse sourceMetadata = CurrentSecret.metadata(client, source);
    long version = reviewed.selectSource(source, sourceMetadata);
    ReadMetadataResponse destinationMetadata = CurrentSecret.metadata(client, destination);
    reviewed.requireDestination(destination, destinationMetadata);
    CurrentSecret.requireWritable(destination, destinationMetadata.secret());
    SecretCopyPlan plan = new SecretCopyPlan(source, destination, reviewed, sourceMetadata, destinationMetadata,
        withMetadata, false,
        settingsToCopy(client, sourceMetadata.settings(), destinationMetadata.settings()), List.of(),
        CurrentSecret.hasOnlyOlderVersions(client, destination, destinationMetadata));
    plan.checkAttributes();
    if (version != sourceMetadata.currentVersion())
      requireLive(client, source, version);
    if (destinationMetadata.currentVersion() == 0)
      return plan;
    if (plan.changesMetadata() || plan.replacesOlderVersion)
      return plan.withComparison(false, DroppedKeys.between(DroppedKeys.currentKeys(client.details(destination)),
          DroppedKeys.keysOf(client.details(source), version)));
    try (TypedSecret sourceValues = readVersion(client, source, sourceMetadata, version);
        TypedSecret destinationValues = readPlannedVersion(client, destination, destinationMetadata)) {
      return plan.withComparison(sourceValues.json().isEquivalent(destinationValues.json()),
          DroppedKeys.between(destinationValues.members().keySet(), sourceValues.members().keySet()));
    }
  }

  /** So that a dry run fails as the copy would. */
  private static void requireLive(SpikeClient client, String path, long version) throws CommandException {
    if (client.details(path).versions().stream()
        .noneMatch(each -> each.number() == version && each.state() == SecretDetails.State.LIVE))
      throw TypedSecret.unreadableVersionError(path, version);
  }

  private SecretCopyPlan withComparison(boolean isIdentical, List<String> dropped) {
    return new SecretCopyPlan(source, destination, reviewed, sourceMetadata, destinationMetadata, withMetadata,
        isIdentical, settings, dropped, replacesOlderVersion);
  }

  private static SecretSettings settingsToCopy(SpikeClient client, SecretSettings source, SecretSettings destination) {
    List<String> marked = source.nonSecretKeys().stream().filter(destination.nonSecretKeys()::contains).toList();
    return marked.equals(source.nonSecretKeys()) || client.whoAmI().isAdministrator()
        ? source
        : new SecretSettings(source.maxVersions(), source.casRequired(), source.deleteVersionAfter(),
            source.customMetadata(), marked);
  }

  boolean omitsNonSecretKeys() {
    return withMetadata && !settings.equals(sourceMetadata.settings());
  }

  private void checkAttributes() throws CommandException {
    if (isSourceWorkloadSecret() && !resultingAttributes().hasConsumerOf(sourceMetadata.secret().attributes()))
      throw CommandException.usage(reviewed.source() != 0
          ? source + " is a workload secret, and other workloads could read its values at " + destination
              + "; bind that to the same SPIFFE ID first with 'spike secret metadata put'."
          : source + " is a workload secret, and --no-metadata would let other workloads read its values at "
              + destination + "; omit the flag.");
    SecretAttributes old = destinationMetadata.secret().attributes();
    if (old.type() == SecretType.WORKLOAD && !resultingAttributes().hasConsumerOf(old))
      throw CommandException.usage(destination + " is bound to " + old.spiffeId() + ", and replacing it with " + source
          + " would let others read its earlier versions; "
          + (isSourceWorkloadSecret() ? "" : "use --no-metadata to keep the binding, or ")
          + "destroy those versions and change the binding first with 'spike secret metadata put'.");
    String invalid = AttributeRules.check(destination, resultingAttributes());
    if (invalid != null)
      throw CommandException.usage(
          source + " cannot be written to " + destination + ": " + invalid
              + "; use --no-metadata for only the values.");
  }

  /** A version that is not the current one can be read only within the secret's validity period. */
  static TypedSecret readVersion(SpikeClient client, String path, ReadMetadataResponse planned, long version)
      throws CommandException {
    return version == planned.currentVersion()
        ? readPlannedVersion(client, path, planned)
        : TypedSecret.read(client, path, version);
  }

  /** The planned version, even outside its validity period if the caller may read it then. */
  static TypedSecret readPlannedVersion(SpikeClient client, String path, ReadMetadataResponse planned)
      throws CommandException {
    SecretAttributes attributes = planned.secret().attributes();
    if (attributes.notBefore() == null && attributes.expirationDate() == null)
      return TypedSecret.read(client, path, planned.currentVersion());
    try (CurrentSecret current = CurrentSecret.read(client, path)
        .orElseThrow(() -> concurrentChangeError(path, "read"))) {
      if (current.info().version() != planned.currentVersion())
        throw concurrentChangeError(path, "read");
      return new TypedSecret(path, new ReadJsonResponse(planned.currentVersion(), current.data().bytes(), null));
    }
  }

  private static CommandException concurrentChangeError(String path, String action) {
    return new CommandException(ExitCode.CONFLICT, path + " was changed by another client while this command "
        + "was running, and was not " + action + "; check it, then run the command again.");
  }

  private boolean isSourceWorkloadSecret() {
    return sourceMetadata.secret().attributes().type() == SecretType.WORKLOAD;
  }

  /** The attributes that the destination ends up with. */
  private SecretAttributes resultingAttributes() {
    return (withMetadata ? sourceMetadata : destinationMetadata).secret().attributes();
  }

  /** Whether it replaces a live version, or metadata that was set on a path without one. */
  boolean overwrites() {
    return destinationMetadata.currentVersion() != 0 || replacesOlderVersion
        ? !identical
        : (changesSettings() && !destinationMetadata.settings().equals(SecretSettings.NONE))
            || (changesAttributes() && !destinationMetadata.secret().attributes().equals(SecretAttributes.NONE));
  }

  private boolean changesMetadata() {
    return changesSettings() || changesAttributes();
  }

  private boolean changesSettings() {
    return withMetadata && !destinationMetadata.settings().equals(settings);
  }

  private boolean changesAttributes() {
    return !resultingAttributes().equals(destinationMetadata.secret().attributes())
        || (renewBy() != null && !Objects.equals(renewBy(), destinationMetadata.secret().explicitRenewBy()));
  }

  /** The date belongs to the source's current version. */
  private @Nullable Instant renewBy() {
    return withMetadata && (reviewed.source() == 0 || reviewed.source() == sourceMetadata.currentVersion())
        ? sourceMetadata.secret().explicitRenewBy()
        : null;
  }

  /** Writes the settings first, because a lifetime applies only to versions that are written after it is set. */
  void copy(SpikeClient client, Consumer<String> onWarning) throws CommandException {
    // Neither of these has a check-and-set, and the plan for a large folder can be minutes old.
    if ((identical || changesSettings()) && !CurrentSecret.metadata(client, destination).equals(destinationMetadata))
      throw concurrentChangeError(destination, "overwritten");
    if (identical)
      return;
    try (TypedSecret values = readVersion(client, source, sourceMetadata,
        reviewed.selectSource(source, sourceMetadata))) {
      // The source may have been bound to a workload since the plan.
      if (!CurrentSecret.metadata(client, source).secret().attributes().equals(sourceMetadata.secret().attributes()))
        throw concurrentChangeError(source, "copied");
      if (changesSettings())
        copySettings(client);
      String warning = changesAttributes() || isSourceWorkloadSecret() || renewBy() != null
          ? writeWithAttributes(client, values)
          : values.writeTo(client, destination, destinationMetadata.currentVersion()).warning();
      if (!warning.isEmpty())
        onWarning.accept(warning);
    } catch (SpikeException e) {
      CommandException error = FolderOperations.writeError(e, destination,
          "The values " + (e.outcomeUnknown() ? "may have been" : "were not") + " written to " + destination
              + (changesSettings() ? "; its metadata was." : "."));
      if (isSourceWorkloadSecret())
        throw OwnerAdvice.addTo(error, e, "Copying a workload secret");
      throw changesAttributes()
          ? OwnerAdvice.addTo(error, e, "Without --no-metadata, the type and labels are written too. That")
          : error;
    }
  }

  /** One atomic write, so that the values are never readable without the binding and the validity period. Returns its warning. */
  private String writeWithAttributes(SpikeClient client, TypedSecret values) throws CommandException {
    // Copying the settings has changed the revision.
    SecretInfo latest = changesSettings() ? client.readMetadata(destination).secret() : destinationMetadata.secret();
    if (latest.version() != destinationMetadata.currentVersion()
        || !latest.attributes().equals(destinationMetadata.secret().attributes()))
      throw concurrentChangeError(destination, "overwritten");
    byte[] data = values.json().isNull() ? RawJson.object(Map.of()) : values.json().bytes();
    try (WriteTypedRequest request = new WriteTypedRequest(destination, resultingAttributes(), data, latest.revision(),
        null, null, renewBy(), false)) {
      return client.call(SecretEndpoints.WRITE_TYPED, request).warning();
    }
  }

  private void copySettings(SpikeClient client) throws CommandException {
    List<String> unmarked = destinationMetadata.settings().nonSecretKeys().stream()
        .filter(key -> !settings.nonSecretKeys().contains(key)).toList();
    List<String> removed = destinationMetadata.settings().customMetadata().keySet().stream()
        .filter(key -> !settings.customMetadata().containsKey(key)).toList();
    try {
      client.writeMetadata(new WriteMetadataRequest(destination, settings.maxVersions(), settings.casRequired(),
          settings.deleteVersionAfter().isEmpty() ? "0" : settings.deleteVersionAfter(), settings.customMetadata(),
          removed, settings.nonSecretKeys(), unmarked));
    } catch (SpikeException e) {
      CommandException error = FolderOperations.writeError(e, destination, e.outcomeUnknown()
          ? "The metadata may have been written to " + destination + "; the values were not."
          : "Nothing was written to " + destination + "; use --no-metadata to copy only the values.");
      throw OwnerAdvice.addTo(error, e, "Copying metadata");
    }
  }

  /** Deletes all versions, so that Go SPIKE's clients do not fall back to an older one. */
  void deleteSource(SpikeClient client) throws CommandException {
    try {
      client
          .delete(new RemoveVersionsRequest(source, List.of(), true, OptionalLong.of(sourceMetadata.currentVersion())));
    } catch (SpikeException e) {
      throw FolderOperations.writeError(e, source,
          "Version " + sourceMetadata.currentVersion() + " of " + source + " was copied to " + destination
              + ", and the source "
              + (e.outcomeUnknown() ? "may have been deleted." : "was not deleted.")
              + (e.currentVersion().orElse(0) == 0 ? "" : " Use --overwrite to move its current version."));
    }
  }
}
