package io.spike.nexus.secret;

import io.spike.api.SecretType;
import io.spike.api.secret.PendingPaths;
import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredRotation;
import java.util.Optional;

/** Rejects the writes of any API that would leave a rotation rule unable to finish its work. Thread-safe. */
public record RotationGuard(MetadataReader metadata) {
  private static final String FORCE = "have an administrator run 'spike secret rotation delete --force'";

  void check(WriteExecutor.Request request, SecretState secret, WritePlan plan) throws Failure {
    if (request.write() instanceof SecretRemoval) {
      requireRemovable(secret);
    }
    if (removesValues(request.write()) && isPendingInUse(request.tenant(), request.path(), secret)
        && !secret.attributes().spiffeId().equals(request.call().principal().toString())) {
      throw Failure.badRequest("this is the pending value of a rotation in progress, and may be the only copy of a "
          + "working credential; wait for the rotation, or " + FORCE + " for its secret");
    }
    // An earlier release allowed both, and such a secret must stay editable.
    if (plan.nextMetadata().filter(next -> isManagedAndBound(request, secret, next)).isPresent()
        && !isManagedAndBound(request, secret, secret.metadata())) {
      throw Failure.badRequest("a secret whose keys a rotation rule manages cannot be bound to one workload, because "
          + "the rotation controller must read it; restrict it with a policy instead");
    }
  }

  /** Whether this path inside a tenant holds the pending value of a rotation in progress. */
  public boolean isPendingInUse(int tenant, String path, SecretState secret) {
    return findRunningRotation(tenant, path).isPresent() && secret.fallbackVersionNumber() != 0;
  }

  /** Empty unless the path is that of a pending value. */
  Optional<StoredRotation> findRunningRotation(int tenant, String path) {
    return path.startsWith(PendingPaths.FOLDER)
        ? metadata.latest().secretWithoutVersions(tenant, path.substring(PendingPaths.FOLDER.length())).metadata()
            .rotation().filter(StoredRotation::isRunning)
        : Optional.empty();
  }

  private static boolean removesValues(SecretWrite write) {
    return write instanceof SecretRemoval
        || (write instanceof VersionChange change && change.action() != VersionChange.Action.UNDELETE);
  }

  private static boolean isManagedAndBound(WriteExecutor.Request request, SecretState secret, MetadataFields fields) {
    return fields.attributes().type() == SecretType.WORKLOAD
        && (fields.rotation().isPresent() || !secret.managedKeys(request.location().fullPath()).isEmpty());
  }

  private static void requireRemovable(SecretState secret) throws Failure {
    StoredRotation rotation = secret.metadata().rotation().orElse(null);
    if (rotation == null) {
      return;
    }
    String refusal = "deleting the metadata would drop the secret's rotation rule, but ";
    if (rotation.isRunning()) {
      throw Failure.badRequest(refusal + "a rotation is in progress; wait for it, or " + FORCE);
    }
    if (secret.hasUnsettledRotation()) {
      throw Failure.badRequest(refusal + "an earlier credential may still work; run 'spike secret rotate --revoke' and "
          + "'spike secret rotation delete' first, or " + FORCE);
    }
    if (!rotation.rule().target().isEmpty()) {
      throw Failure.badRequest(refusal + "its target may still accept the published credential; run 'spike secret "
          + "rotation delete' first, and revoke the credential at the target");
    }
  }
}
