package io.spike.cli.secret;

import io.spike.api.CopyStep;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadTypedResponse;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.DeletionId;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** Carries out one step of a {@link CopyPlan}, with check-and-set on the state that was planned. */
record CopyRun(SpikeClient client, CopyStep step) {

  private String source() {
    return step.source().path();
  }

  private String destination() {
    return step.destination().path();
  }

  void copy(Console console) throws CommandException {
    CopyStep.Write write = step.write();
    // Neither of these has a check-and-set, and the plan for a large folder can be minutes old.
    if ((write == null || write.settings() != null)
        && !CurrentSecret.metadata(client, destination()).secret().revision().equals(step.destination().revision()))
      throw concurrentChangeError(destination(), "overwritten");
    if (write == null)
      return;
    try (TypedSecret values = readValues()) {
      if (write.settings() != null)
        writeSettings(write.settings());
      String warning = write.attributes() == null
          ? values.writeTo(client, destination(), step.destination().version()).warning()
          : writeWithAttributes(write, values);
      if (!warning.isEmpty())
        console.notice(destination() + ": " + warning);
    } catch (SpikeException e) {
      CommandException error = FolderOperations.writeError(e, destination(),
          "The values " + (e.outcomeUnknown() ? "may have been" : "were not") + " written to " + destination()
              + (write.settings() != null ? "; its metadata was." : "."));
      if (write.attributes() == null)
        throw error;
      throw OwnerAdvice.addTo(error, e, step.source().attributes().type() == SecretType.WORKLOAD
          ? "Copying a workload secret"
          : "Without --no-metadata, the type and labels are written too. That");
    }
  }

  /** Chosen keys are written as a whole version, because a merge patch would mix nested objects and drop nulls. */
  private TypedSecret readValues() throws CommandException {
    if (step.keys().copied().isEmpty())
      return read(step.source(), step.version());
    long current = step.destination().version();
    try (TypedSecret from = read(step.source(), step.version());
        TypedSecret to = current == 0 ? null : read(step.destination(), current)) {
      Map<String, RawJson> available = from.members();
      Map<String, RawJson> merged = new LinkedHashMap<>(to == null ? Map.of() : to.members());
      step.keys().copied().forEach(key -> merged.put(key, Objects.requireNonNull(available.get(key))));
      return new TypedSecret(source(), new ReadJsonResponse(step.version(), RawJson.object(merged), null));
    }
  }

  private TypedSecret read(SecretInfo planned, long version) throws CommandException {
    String path = planned.path();
    // Only this kind of read returns the attributes too, and works outside the validity period.
    ReadTypedResponse current = version == planned.version() ? CurrentSecret.fetch(client, path).orElse(null) : null;
    SecretInfo latest = current == null ? CurrentSecret.metadata(client, path).secret() : current.secret();
    // It may have been bound to a workload since the plan.
    boolean isAsPlanned = latest.attributes().equals(planned.attributes());
    if (current != null) {
      TypedSecret values = new TypedSecret(path, new ReadJsonResponse(latest.version(), current.data(), null));
      if (isAsPlanned && latest.version() == version)
        return values;
      values.close();
    }
    if (!isAsPlanned)
      throw concurrentChangeError(path, "copied");
    return TypedSecret.read(client, path, version);
  }

  private String writeWithAttributes(CopyStep.Write write, TypedSecret values) throws CommandException {
    SecretInfo planned = step.destination();
    // Writing the settings has changed the revision.
    SecretInfo latest = write.settings() != null ? client.readMetadata(destination()).secret() : planned;
    if (latest.version() != planned.version() || !latest.attributes().equals(planned.attributes()))
      throw concurrentChangeError(destination(), "overwritten");
    byte[] data = values.json().isNull() ? RawJson.object(Map.of()) : values.json().bytes();
    try (WriteTypedRequest request = new WriteTypedRequest(destination(), write.attributes(), data, latest.revision(),
        null, null, write.renewBy(), false)) {
      return client.call(SecretEndpoints.WRITE_TYPED, request).warning();
    }
  }

  private void writeSettings(WriteMetadataRequest settings) throws CommandException {
    try {
      client.writeMetadata(settings);
    } catch (SpikeException e) {
      CommandException error = FolderOperations.writeError(e, destination(), e.outcomeUnknown()
          ? "The metadata may have been written to " + destination() + "; the values were not."
          : "Nothing was written to " + destination() + "; use --no-metadata to copy only the values.");
      throw OwnerAdvice.addTo(error, e, "Copying metadata");
    }
  }

  /** Deletes all versions, so that Go SPIKE's clients do not fall back to an older one. */
  void deleteSource(DeletionId deletion) throws CommandException {
    try {
      FolderOperations.forDelete(client, deletion)
          .delete(new RemoveVersionsRequest(source(), List.of(), true, OptionalLong.of(step.version())));
    } catch (SpikeException e) {
      throw FolderOperations.writeError(e, source(),
          "Version " + step.version() + " of " + source() + " was copied to " + destination() + ", and the source "
              + (e.outcomeUnknown() ? "may have been deleted." : "was not deleted.")
              + (e.currentVersion().orElse(0) == 0 ? "" : " Use --overwrite to move its current version."));
    }
  }

  private static CommandException concurrentChangeError(String path, String action) {
    return new CommandException(ExitCode.CONFLICT, path + " was changed by another client while this command "
        + "was running, and was not " + action + "; check it, then run the command again.");
  }
}
