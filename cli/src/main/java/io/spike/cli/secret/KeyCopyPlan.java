package io.spike.cli.secret;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The copy of some keys into a secret that keeps its other keys and its metadata. It writes a whole version with
 * check-and-set, because a merge patch would mix nested objects and drop nulls. Closing it wipes the values.
 *
 * @param changed the keys that the destination lacks, or has with another value
 * @param replaced those that it has with another value
 * @param isBound whether the source is a workload secret
 * @param values of the destination's next version
 */
record KeyCopyPlan(String source, String destination, ReadMetadataResponse sourceMetadata,
    ReadMetadataResponse destinationMetadata, List<String> changed, List<String> replaced, boolean isBound,
    RawJson values) implements AutoCloseable {

  /** Reads both secrets, and changes nothing. */
  static KeyCopyPlan plan(SpikeClient client, String source, String destination, ReviewedVersions reviewed,
      List<String> keys) throws CommandException {
    ReadMetadataResponse metadata = CurrentSecret.metadata(client, destination);
    reviewed.requireDestination(destination, metadata);
    CurrentSecret.requireWritable(destination, metadata.secret());
    if (CurrentSecret.hasOnlyOlderVersions(client, destination, metadata))
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed: only an older version of " + destination
          + " is live, so it is unclear which keys to keep. First run 'spike secret undelete', 'spike secret rollback'"
          + " or 'spike secret delete --all' on it.");
    ReadMetadataResponse sourceMetadata = CurrentSecret.metadata(client, source);
    try (TypedSecret from = SecretCopyPlan.readVersion(client, source, sourceMetadata,
        reviewed.selectSource(source, sourceMetadata))) {
      Map<String, RawJson> available = from.members();
      requireKeys(reviewed.describeSource(source), keys, available.keySet());
      // Read after the values, because the source may have been bound to a workload meanwhile.
      SecretAttributes attributes = CurrentSecret.metadata(client, source).secret().attributes();
      boolean isBound = attributes.type() == SecretType.WORKLOAD;
      if (isBound && !metadata.secret().attributes().hasConsumerOf(attributes))
        throw CommandException.usage(source + " is a workload secret, and other workloads could read its keys at "
            + destination + "; bind that to the same SPIFFE ID first with 'spike secret metadata put'.");
      try (TypedSecret to = metadata.currentVersion() == 0
          ? null
          : SecretCopyPlan.readPlannedVersion(client, destination, metadata)) {
        Map<String, RawJson> existing = to == null ? Map.of() : to.members();
        Map<String, RawJson> merged = new LinkedHashMap<>(existing);
        List<String> changed = new ArrayList<>();
        for (String key : keys) {
          RawJson value = Objects.requireNonNull(available.get(key));
          RawJson old = merged.put(key, value);
          if (old == null || !old.isEquivalent(value))
            changed.add(key);
        }
        return new KeyCopyPlan(source, destination, sourceMetadata, metadata, changed,
            changed.stream().filter(existing::containsKey).toList(), isBound, RawJson.of(RawJson.object(merged)));
      }
    }
  }

  /** @param source a secret or a folder */
  static void requireKeys(String source, List<String> requested, Collection<String> available) throws CommandException {
    List<String> missing = DroppedKeys.between(requested, available);
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND,
          "Nothing was changed: these keys were not found in " + source + ": "
          // The user may have written key=value, as for a put.
              + missing.stream().map(key -> key.replaceFirst("(?s)=.*", "=...")).collect(Collectors.joining(", "))
              + ". Names are case-sensitive; repeat " + KeyCopy.KEY + " for each.");
  }

  Optional<String> managedKeyWarning() {
    return ManagedKeys.warning(destination,
        destinationMetadata.managedKeys().stream().filter(changed::contains).toList());
  }

  /** Returns the server's warning, or an empty string. */
  String write(SpikeClient client) throws CommandException {
    SecretInfo planned = destinationMetadata.secret();
    byte[] data = values.bytes();
    try {
      // Only a revision also guarantees that the destination still has its binding.
      return isBound
          ? client.call(SecretEndpoints.WRITE_TYPED,
              new WriteTypedRequest(destination, planned.attributes(), data, planned.revision(), null, null)).warning()
          : client.writeJson(new WriteJsonRequest(destination, data, false, OptionalLong.of(planned.version())))
              .warning();
    } catch (SpikeException e) {
      CommandException error = FolderOperations.writeError(e, destination,
          "The keys " + (e.outcomeUnknown() ? "may have been" : "were not") + " written to " + destination + ".");
      throw isBound ? OwnerAdvice.addTo(error, e, "Copying the keys of a workload secret") : error;
    } finally {
      Arrays.fill(data, (byte) 0);
    }
  }

  @Override
  public void close() {
    values.close();
  }
}
