package io.spike.nexus.secret;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.TenantRestoreAnswer.Becomes;
import io.spike.api.secret.PendingPaths;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.entry.Header;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantPath;
import java.security.MessageDigest;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides what returns a secret to an earlier state, for a tenant restore and for an undo. For one request. */
public final class RestorePlanner {

  private final EventStore store;
  private final RotationGuard guard;
  private final String requestedPath;
  private final Consumer<String> warnings;

  /**
   * The highest live version now and then, which is empty if there is none or it has expired.
   *
   * @param reason why the secret cannot be restored; otherwise empty
   */
  public record Difference(Optional<Secret.Version> current, Optional<Secret.Version> target, Becomes becomes,
      String reason) {

    public boolean isRestorable() {
      return becomes == Becomes.WRITE || becomes == Becomes.DELETE;
    }
  }

  public RestorePlanner(EventStore store, MetadataReader metadata, String requestedPath, Consumer<String> warnings) {
    this.store = store;
    this.guard = new RotationGuard(metadata);
    this.requestedPath = requestedPath;
    this.warnings = warnings;
  }

  /**
   * Empty if there is nothing to restore.
   *
   * @param earlier the secret at {@code past}
   * @param comparesValues whether the caller may learn that both versions have the same values
   */
  public Optional<Difference> plan(int tenant, String fullPath, SecretState state, PointInTimeView past,
      SecretState earlier, boolean comparesValues) {
    String path = TenantPath.parse(fullPath).path();
    Optional<Secret.Version> current = state.fallbackVersion().map(SecretState.Version::stored);
    Optional<Secret.Version> target = past.version(tenant, path, 0)
        .filter(version -> earlier.describe(version).isReadable());
    // Only Go SPIKE's clients fall back to the target when a newer version is deleted.
    boolean isHidden = earlier.hasReadableNewest() && !state.hasReadableNewest();
    if (!isHidden && current.map(Secret.Version::number).equals(target.map(Secret.Version::number))) {
      return Optional.empty();
    }
    if (PendingPaths.isEnclosedBy(requestedPath, fullPath)) {
      warnings.accept(fullPath + ": left out, because the rotation controller keeps pending values in that folder");
      return Optional.empty();
    }
    if (guard.isPendingInUse(tenant, path, state)) {
      return Optional
          .of(new Difference(current, target, Becomes.CONFLICT, "it is the pending value of a rotation in progress"));
    }
    if (target.isEmpty()) {
      return Optional.of(new Difference(current, target, Becomes.DELETE, ""));
    }
    try (SecretValue value = SecretValue.read(store, target.get()).orElse(null)) {
      if (value == null) {
        return Optional.of(new Difference(current, target, Becomes.LOST,
            removalReason(Objects.requireNonNull(state.stored()), target.get(), past)));
      }
      if (comparesValues && !isHidden && hasValue(current, value)) {
        return Optional.empty();
      }
    }
    SecretAttributes attributes = earlier.attributes();
    return Optional.of(attributes.type() == SecretType.WORKLOAD && !attributes.hasConsumerOf(state.attributes())
        ? new Difference(current, target, Becomes.CONFLICT,
            "its values were for a workload that it is no longer bound to")
        : new Difference(current, target, Becomes.WRITE, ""));
  }

  private boolean hasValue(Optional<Secret.Version> version, SecretValue expected) {
    try (SecretValue value = version.flatMap(each -> SecretValue.read(store, each)).orElse(null)) {
      return value != null && MessageDigest.isEqual(value.json(), expected.json());
    }
  }

  /** Looks for the entry after the restore point that removed the value. */
  private String removalReason(Secret stored, Secret.Version version, PointInTimeView past) {
    for (long at = stored.lastSequence(); at > past.sequence();) {
      var entry = store.log().requireEntry(at);
      Header header = entry.header();
      if (entry.event() instanceof SecretEvent.ValuesRemoved removed
          && (removed.versions().contains(version.number()) || removed.entries().contains(version.sequence()))) {
        return (removed instanceof SecretEvent.SecretPruned
            ? "its values were pruned 30 days after they became unreadable, at "
            : "its values were destroyed at ") + Clocks.instant(header.logTime()).truncatedTo(ChronoUnit.SECONDS);
      }
      at = header.previousSequence();
    }
    return "its values no longer exist";
  }
}
