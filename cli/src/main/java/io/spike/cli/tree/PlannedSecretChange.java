package io.spike.cli.tree;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.secret.CurrentSecret;
import io.spike.cli.secret.FolderOperations;
import io.spike.cli.secret.OwnerAdvice;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What {@code spike apply} does to one secret. It is carried out with check-and-set on the state that it was planned from.
 *
 * @param desired null if the secret is pruned
 * @param changedFields the fields that differ, if the action is {@code CONFIGURED} (kubectl's word for updated)
 * @param managedKeys the keys of a rotation rule that it changes
 */
record PlannedSecretChange(String path, Action action, SecretInfo current, SecretTree.@Nullable Secret desired,
    List<String> changedFields, List<String> managedKeys) {

  enum Action {
    CREATED, CONFIGURED, UNCHANGED, PRUNED
  }

  private static final String VALUE = "value";

  static PlannedSecretChange plan(SpikeClient client, SecretTree.Secret desired, Console console)
      throws CommandException {
    String path = desired.path();
    Optional<CurrentSecret> live = CurrentSecret.read(client, path);
    if (live.isEmpty()) {
      ReadMetadataResponse metadata = CurrentSecret.metadata(client, path);
      SecretInfo info = metadata.secret();
      if (info.version() != 0)
        throw concurrentChangeError(path);
      CurrentSecret.requireWritable(path, info);
      requireExplicitTypeChange(info, desired);
      return new PlannedSecretChange(path, Action.CREATED, info, desired, List.of(), metadata.managedKeys());
    }
    try (CurrentSecret current = live.get()) {
      requireExplicitTypeChange(current.info(), desired);
      if (current.isNewest() && differences(current, desired).isEmpty())
        return new PlannedSecretChange(path, Action.UNCHANGED, current.info(), desired, List.of(), List.of());
      ReadMetadataResponse metadata = CurrentSecret.metadata(client, path);
      if (CurrentSecret.fallsBack(metadata))
        return new PlannedSecretChange(path, Action.CREATED, current.info(), desired, List.of(),
            metadata.managedKeys());
      List<String> managedKeys = current.data().isEquivalent(desired.data()) ? List.of() : metadata.managedKeys();
      SecretTree.Secret kept = keepRotatedKeys(managedKeys, current, desired, console);
      List<String> changedFields = differences(current, kept);
      return new PlannedSecretChange(path, changedFields.isEmpty() ? Action.UNCHANGED : Action.CONFIGURED,
          current.info(), kept, changedFields,
          managedKeys.stream().filter(key -> hasKey(kept.data(), key) && !hasKey(current.data(), key)).toList());
    }
  }

  private static boolean hasKey(RawJson data, String key) {
    return data.isObject() && data.members().containsKey(key);
  }

  /** A file that predates a rotation would otherwise replace a working credential with a revoked one. */
  private static SecretTree.Secret keepRotatedKeys(List<String> managedKeys, CurrentSecret current,
      SecretTree.Secret desired, Console console) {
    if (managedKeys.isEmpty() || !current.data().isObject())
      return desired;
    Map<String, RawJson> values = new LinkedHashMap<>(desired.data().isObject() ? desired.data().members() : Map.of());
    current.data().members().forEach((key, value) -> {
      if (managedKeys.contains(key))
        values.put(key, value);
    });
    SecretTree.Secret kept = desired.withData(RawJson.of(RawJson.object(values)));
    if (!kept.data().isEquivalent(desired.data()))
      console.notice(desired.path() + ": keeping the current values of the keys that its rotation rule manages");
    return kept;
  }

  /** A forgotten type would remove a workload binding, or a copy in Kubernetes. */
  private static void requireExplicitTypeChange(SecretInfo current, SecretTree.Secret desired) throws CommandException {
    SecretType type = current.attributes().type();
    if (!desired.hasType() && type != SecretType.RAW)
      throw CommandException.usage(desired.path() + " has the type " + type.wire()
          + ", but the file gives it none; add that type to keep it, or the type raw to change it.");
  }

  static PlannedSecretChange prune(SpikeClient client, String path) throws CommandException {
    ReadMetadataResponse metadata = CurrentSecret.metadata(client, path);
    return new PlannedSecretChange(path, Action.PRUNED, metadata.secret(), null, List.of(), metadata.managedKeys());
  }

  private static CommandException concurrentChangeError(String path) {
    return new CommandException(ExitCode.CONFLICT,
        path + " was changed by another client while this command was running, and was left as it is.");
  }

  private static List<String> differences(CurrentSecret current, SecretTree.Secret desired) {
    SecretAttributes from = current.info().attributes();
    SecretAttributes to = desired.attributes();
    List<String> changedFields = new ArrayList<>();
    if (from.type() != to.type())
      changedFields.add("type");
    if (!current.data().isEquivalent(desired.data()))
      changedFields.add(VALUE);
    if (!from.labels().equals(to.labels()))
      changedFields.add("metadata.labels");
    if (!from.annotations().equals(to.annotations()))
      changedFields.add("metadata.annotations");
    if (!from.spiffeId().equals(to.spiffeId()))
      changedFields.add("spiffeId");
    if (!Objects.equals(from.expirationDate(), to.expirationDate()))
      changedFields.add("expirationDate");
    if (!Objects.equals(from.notBefore(), to.notBefore()))
      changedFields.add("notBefore");
    return changedFields;
  }

  boolean isDrift() {
    return action != Action.UNCHANGED;
  }

  /** Returns this change once it is made. */
  PlannedSecretChange apply(SpikeClient client, Console console) throws CommandException {
    try {
      if (desired == null) {
        // All versions, so that Go SPIKE's clients do not fall back to an older one.
        warn(console, client
            .delete(new RemoveVersionsRequest(path, List.of(), true, OptionalLong.of(current.version()))).warning());
      } else if (isDrift()) {
        write(client, desired, console);
      }
      return this;
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.CONFLICT && !e.outcomeUnknown())
        throw concurrentChangeError(path);
      if (e.kind() == SpikeException.Kind.NOT_FOUND && desired != null)
        throw new CommandException(ExitCode.NOT_FOUND,
            "The tenant of " + path + " does not exist; create it with 'spike tenant create'.");
      CommandException error = FolderOperations.writeError(e, path,
          path + (e.outcomeUnknown() ? " may have been " : " was not ") + actionName() + ".");
      throw desired == null ? error : OwnerAdvice.addTo(error, e, "Applying a secret");
    }
  }

  private void write(SpikeClient client, SecretTree.Secret secret, Console console) {
    byte[] data = action == Action.CREATED || changedFields.contains(VALUE) ? secret.data().bytes() : null;
    try (WriteTypedRequest request = new WriteTypedRequest(path, secret.attributes(), data, current.revision(),
        secret.creationTimestamp(), secret.lastUpdated())) {
      warn(console, client.call(SecretEndpoints.WRITE_TYPED, request).warning());
    }
  }

  private void warn(Console console, String warning) {
    if (!warning.isEmpty())
      console.notice(path + ": " + warning);
  }

  String describe(boolean dryRun) {
    return path + " " + actionName()
        + (dryRun ? " (dry run)" + (changedFields.isEmpty() ? "" : ": " + String.join(", ", changedFields)) : "");
  }

  private String actionName() {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
