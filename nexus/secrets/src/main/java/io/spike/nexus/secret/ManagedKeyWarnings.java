package io.spike.nexus.secret;

import io.spike.api.secret.PendingPaths;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.Secret;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Warns about changes to the keys that a rotation rule manages. An empty string is no warning. Thread-safe. */
public record ManagedKeyWarnings(EventStore store, MetadataReader metadata, KeyNames keys) {

  /** For a write that this node has applied. */
  String ofWrite(WriteExecutor.Request request, WriteExecutor.CommittedWrite committed) {
    SecretState planned = committed.stateBefore();
    String path = request.location().fullPath();
    Set<String> managed = planned.managedKeys(path).keySet();
    Outcome.Accepted accepted = committed.accepted();
    if (managed.isEmpty() || accepted == null || isController(request, planned)) {
      return "";
    }
    if (request.write() instanceof SecretRemoval && planned.metadata().rotation().isPresent()) {
      return "the secret's rotation rule was deleted with its metadata";
    }
    SecretState before = metadata.secretAt(request.tenant(), request.path(), accepted.sequence() - 1);
    SecretState after = metadata.secretAt(request.tenant(), request.path(), committed.position().sequence());
    Call call = request.call();
    // A comparison would confirm a guess to anyone else.
    boolean canCompare = ValueAccess.mayRead(call, before, store.state())
        && before.attributes().isValid(planned.instant());
    Set<String> changed = new TreeSet<>();
    for (VersionSelection selection : EnumSet.of(VersionSelection.CURRENT, VersionSelection.FALLBACK)) {
      Optional<Secret.Version> from = readable(before.withTime(after.time()), selection);
      Optional<Secret.Version> to = readable(after, selection);
      if (!from.map(Secret.Version::number).equals(to.map(Secret.Version::number))) {
        changed.addAll(canCompare ? differing(managed, from, to) : managed);
      }
    }
    if (request.write() instanceof PatchWrite write) {
      changed.removeIf(key -> !write.patch().canChange(key));
    }
    return describe(call, path, changed);
  }

  /** For a caller who may read both versions; an empty one means that the secret is deleted. */
  public String ofReplacement(Call call, String fullPath, SecretState secret, Optional<Secret.Version> from,
      Optional<Secret.Version> to) {
    Set<String> managed = secret.managedKeys(fullPath).keySet();
    return managed.isEmpty() ? "" : describe(call, fullPath, differing(managed, from, to));
  }

  /** Permissions cannot identify it: administrators and users of the cipher have the same ones. */
  private boolean isController(WriteExecutor.Request request, SecretState secret) {
    return RotationSteps.rulePaths(request.path(), secret)
        .map(path -> metadata.latest().secretWithoutVersions(request.tenant(), PendingPaths.FOLDER + path))
        .anyMatch(pending -> pending.attributes().spiffeId().equals(request.call().principal().toString()));
  }

  private static Optional<Secret.Version> readable(SecretState secret, VersionSelection selection) {
    return secret.version(selection, 0).filter(SecretState.Version::isReadable).map(SecretState.Version::stored);
  }

  /** All of them if either value is gone. */
  private Collection<String> differing(Set<String> managed, Optional<Secret.Version> from,
      Optional<Secret.Version> to) {
    try (SecretValue old = from.flatMap(version -> SecretValue.read(store, version)).orElse(null);
        SecretValue next = to.flatMap(version -> SecretValue.read(store, version)).orElse(null)) {
      return old == null || next == null
          ? managed
          : managed.stream().filter(keys.findDifferences(old.json(), next.json())::contains).toList();
    }
  }

  private String describe(Call call, String fullPath, Collection<String> changed) {
    if (changed.isEmpty()) {
      return "";
    }
    boolean canSeeRule = call.permissions().allows(Operation.SECRET_METADATA, fullPath, store.state());
    return "this affects keys that a rotation rule manages"
        + (canSeeRule ? " (" + String.join(", ", changed) + ")" : "")
        + ": no credential is changed or revoked at a target, so applications may fail to log in; use 'spike secret "
        + "rotate' to get new values";
  }
}
