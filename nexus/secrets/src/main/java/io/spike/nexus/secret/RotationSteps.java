package io.spike.nexus.secret;

import io.spike.api.secret.PendingPaths;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.proposal.RotationStep;
import io.spike.store.tenant.TenantPath;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes the writes of a rotation by what they change, so that controllers of any version get the headroom above
 * quotas. Thread-safe.
 */
record RotationSteps(EventStore store, MetadataReader metadata, RotationGuard guard) {

  RotationStep classify(WriteExecutor.Request request, WriteContext context, WritePlan plan) {
    return switch (request.write()) {
      case MetadataWrite _ -> plan.nextMetadata().map(next -> ofMetadata(request.call(), context.secret(), next))
          .orElse(RotationStep.NONE);
      case TypedWrite _ -> guard.findRunningRotation(request.tenant(), request.path())
          .filter(_ -> canReport(request, request.path().substring(PendingPaths.FOLDER.length())))
          .map(RotationSteps::of).orElse(RotationStep.NONE);
      case PutWrite _,PatchWrite _ -> ofValues(request, context, plan.mutations().getFirst().content());
      case VersionChange _,SecretRemoval _ -> RotationStep.NONE;
    };
  }

  private static RotationStep of(StoredRotation rotation) {
    return rotation.isRevocationRequested() ? RotationStep.REVOCATION : RotationStep.ROUTINE;
  }

  private static RotationStep ofMetadata(Call call, SecretState secret, MetadataFields next) {
    StoredRotation before = secret.metadata().rotation().orElse(null);
    StoredRotation after = next.rotation().orElse(null);
    if (before == null || after == null || !before.rule().equals(after.rule())
        || !next.equals(secret.metadata().withRotation(after).withUpdateTime(secret.time()))) {
      return RotationStep.NONE;
    }
    return call.permissions().access().operation() == Operation.ROTATION_REPORT ? of(before) : RotationStep.REQUEST;
  }

  private RotationStep ofValues(WriteExecutor.Request request, WriteContext context, byte[] json) {
    SecretState secret = context.secret();
    Set<String> managed = secret.managedKeys(request.location().fullPath()).keySet();
    // The outcome at a limit would tell others whether a guess equals a value.
    if (managed.isEmpty() || !ValueAccess.mayRead(request.call(), secret, store.state())) {
      return RotationStep.NONE;
    }
    Set<String> changed = changedKeys(context, json);
    boolean isEdit = secret.metadata().rotation()
        .filter(own -> !own.isRunning() && !Collections.disjoint(own.rule().keys(), changed)).isPresent();
    if (isEdit || !managed.containsAll(changed)) {
      return RotationStep.NONE;
    }
    return rulePaths(request.path(), secret).filter(path -> canReport(request, path))
        .flatMap(path -> metadata.latest().secretWithoutVersions(request.tenant(), path).metadata().rotation().stream())
        .map(RotationSteps::of).max(Comparator.naturalOrder()).orElse(RotationStep.NONE);
  }

  /** The secrets whose rules may write to this one, as paths inside the tenant. */
  static Stream<String> rulePaths(String path, SecretState secret) {
    return Stream.concat(Stream.of(path), secret.metadata().derivedFrom().stream()).distinct();
  }

  private static Set<String> changedKeys(WriteContext context, byte[] json) {
    try (SecretValue old = context.secret().currentVersion()
        .flatMap(version -> context.valueReader().apply(version.stored())).orElse(null)) {
      return old == null ? context.keys().extract(json) : context.keys().findDifferences(old.json(), json);
    }
  }

  private boolean canReport(WriteExecutor.Request request, String path) {
    return request.call().permissions().allows(Operation.ROTATION_REPORT,
        new TenantPath(request.location().tenant(), path).fullPath(), store.state());
  }
}
