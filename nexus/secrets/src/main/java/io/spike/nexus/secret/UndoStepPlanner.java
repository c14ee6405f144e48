package io.spike.nexus.secret;

import io.spike.api.Position;
import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoStep;
import io.spike.api.UndoStep.Status;
import io.spike.api.secret.DeletionId;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogState;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns a result of {@link RestorePlanner} into requests that the caller may make. For one request. */
record UndoStepPlanner(EventStore store, MetadataReader metadata, ManagedKeyWarnings managedKeyWarnings, Call call,
    LogState state, UndoPlanRequest request, ChangeFinder finder, RestorePlanner planner) {

  /** The fields are those of {@link UndoStep}. */
  private record Action(Status status, List<Long> undelete, long write, List<Long> delete, String message) {

    Action(Status status, String message) {
      this(status, List.of(), 0, List.of(), message);
    }
  }

  UndoStep plan(int tenant, String path, SecretState secret, ChangeFinder.Found change) {
    long epoch = state.position().clusterEpoch();
    long sequence = change.first().header().sequence();
    String deletion = change.first().event() instanceof SecretEvent.SecretDeleted
        ? store.history().descriptor(sequence).flatMap(descriptor -> DeletionId.fromReason(descriptor.reason()))
            .map(DeletionId::value).orElse(new Position(epoch, sequence).toString())
        : "";
    Action action = decide(tenant, path, secret, store.history().asOf(sequence - 1), change);
    return new UndoStep(path, timeOf(change.first()), finder.actorOf(change.first()), new Position(epoch, sequence - 1),
        deletion, action.status, secret.fallbackVersionNumber(), action.undelete, action.write, action.delete,
        action.message);
  }

  private Action decide(int tenant, String path, SecretState secret, PointInTimeView past, ChangeFinder.Found change) {
    // A version may have expired between the previous entry and the change.
    SecretState earlier = metadata.secretAt(tenant, TenantPath.parse(path).path(), past.sequence())
        .withTime(change.first().header().logTime());
    // A comparison would confirm a guess to a caller who cannot read both versions.
    boolean mayCompare = mayRead(path, secret) && mayReach(tenant, path, secret, earlier.fallbackVersionNumber());
    // Equal values are not enough if the newest version is or was deleted.
    boolean isComparable = secret.hasReadableNewest() && earlier.hasReadableNewest();
    RestorePlanner.Difference difference = planner
        .plan(tenant, path, secret, past, earlier, mayCompare && isComparable).orElse(null);
    if (difference == null) {
      return new Action(Status.DONE, "");
    }
    if (!difference.isRestorable()) {
      return new Action(Status.IMPOSSIBLE, difference.reason());
    }
    Entry later = change.later();
    if (request.deletions() && later == null && secret.fallbackVersionNumber() > earlier.fallbackVersionNumber()) {
      // An undelete must never delete.
      return new Action(Status.CHANGED_AGAIN, "a newer version was undeleted");
    }
    if (later != null && !request.overwrite()) {
      return new Action(Status.CHANGED_AGAIN, "changed again at " + timeOf(later) + " by " + finder.actorOf(later));
    }
    Action action = restore(secret, earlier, managedKeyWarnings.ofReplacement(call, path, secret,
        difference.current().filter(_ -> mayCompare), difference.target()));
    return findObstacle(path, secret, action).map(reason -> new Action(Status.NEEDS_PILOT, reason)).orElse(action);
  }

  private static Action restore(SecretState secret, SecretState earlier, String warning) {
    long target = earlier.fallbackVersionNumber();
    Secret stored = Objects.requireNonNull(secret.stored());
    List<Long> newer = stored.versions().stream().filter(Secret.Version::live).map(Secret.Version::number)
        .filter(number -> number > target).toList();
    if (target == 0) {
      return new Action(Status.READY, List.of(), 0, newer, warning);
    }
    SecretState.Version kept = secret.version(VersionSelection.CURRENT, target).orElse(null);
    if (kept == null) {
      return new Action(Status.NEEDS_PILOT, "version " + target + " is beyond the secret's version limit");
    }
    if (isPastExpiry(secret, kept)) {
      return new Action(Status.IMPOSSIBLE,
          "version " + target + " has expired; 'spike secret undelete -v " + target + "' renews it");
    }
    // Versions that were already deleted before the change stay deleted.
    Set<Long> readable = earlier.versions(VersionSelection.CURRENT).stream().filter(SecretState.Version::isReadable)
        .map(SecretState.Version::number).collect(Collectors.toSet());
    List<Long> undelete = kept.isReadable()
        ? List.of()
        : secret.versions(VersionSelection.CURRENT).stream()
            .filter(version -> version.stored().isSoftDeleted() && !isPastExpiry(secret, version))
            .map(SecretState.Version::number).filter(readable::contains).toList();
    // If the newest version was deleted, a write would give readers values that they did not get then.
    return earlier.hasReadableNewest()
        ? new Action(Status.READY, undelete, stored.highest() == target ? 0 : target, List.of(), warning)
        : new Action(Status.READY, undelete, 0, newer, warning);
  }

  private Optional<String> findObstacle(String path, SecretState secret, Action action) {
    if (!action.undelete.isEmpty() && !allows(Operation.SECRET_UNDELETE, path)) {
      return Optional.of("you may not undelete it");
    }
    if (!action.delete.isEmpty() && !allows(Operation.SECRET_DELETE, path)) {
      return Optional.of("you may not delete it");
    }
    if (action.write != 0 && !mayRead(path, secret)) {
      return Optional.of("you cannot read its values");
    }
    return action.write != 0 && !allows(Operation.SECRET_PUT, path)
        ? Optional.of("you may not write it")
        : Optional.empty();
  }

  /** Whether a reader can get this version, or could until the current one displaced it, as a rollback's write may. */
  private boolean mayReach(int tenant, String path, SecretState secret, long number) {
    return secret.version(VersionSelection.CURRENT, number)
        .map(version -> version.isReadable() || allows(Operation.SECRET_UNDELETE, path))
        .orElseGet(() -> secret.fallbackVersion()
            .flatMap(
                current -> metadata.secretAt(tenant, TenantPath.parse(path).path(), current.stored().sequence() - 1)
                    .version(VersionSelection.CURRENT, number))
            .filter(SecretState.Version::isReadable).isPresent());
  }

  private boolean mayRead(String path, SecretState secret) {
    return allows(Operation.SECRET_GET, path) && WorkloadBinding.allows(call.principal(), secret.attributes())
        && secret.attributes().isValid(secret.instant());
  }

  private boolean allows(Operation operation, String path) {
    return call.permissions().allows(operation, path, state);
  }

  /** Unlike {@link SecretState.Version#expired}, also true for a deleted version. */
  private static boolean isPastExpiry(SecretState secret, SecretState.Version version) {
    return version.expiry() != 0 && version.expiry() <= secret.time();
  }

  private static Instant timeOf(Entry entry) {
    return Clocks.instant(entry.header().logTime()).truncatedTo(ChronoUnit.SECONDS);
  }
}
