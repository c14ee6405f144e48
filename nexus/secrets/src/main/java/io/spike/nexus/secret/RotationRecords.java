package io.spike.nexus.secret;

import io.spike.api.RotationResponse;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.List;

/** Reads and writes the records of a secret's rotation rule. Thread-safe. */
public final class RotationRecords {
  private final EventStore store;
  private final SecretService secrets;
  private final RecordUpdater updater;

  /** Pure, since it may be repeated. */
  interface Transition<T> {
    T apply(T old) throws Failure;
  }

  public RotationRecords(EventStore store, SecretService secrets, LogWriter writer) {
    this.store = store;
    this.secrets = secrets;
    this.updater = new RecordUpdater(store, writer);
  }

  static StoredRotation requireRule(MetadataFields fields) throws Failure {
    return fields.rotation().orElseThrow(() -> Failure.notFound(
        "the secret has no rotation rule; add one with 'spike secret rotation set', with --target for a key from a provider or database"));
  }

  boolean allows(Call call, Operation operation, String path) {
    return call.permissions().allows(operation, path, store.state());
  }

  /** Lets this node catch up first. */
  SecretState find(Call call, String path) throws Exception {
    try (
        SecretDescription found = secrets.describe(call, TenantPath.parse(path), VersionSelection.CURRENT, 0).value()) {
      return found.secret();
    }
  }

  SecretState latest(String path) throws Failure {
    return secrets.latest(TenantPath.parse(path));
  }

  Result<RotationResponse> changeRule(Call call, String path, Record request, Transition<StoredRotation> transition)
      throws Exception {
    return update(call, path, request, fields -> fields.withRotation(transition.apply(requireRule(fields))));
  }

  Result<RotationResponse> update(Call call, String path, Record request, MetadataUpdate update) throws Exception {
    return status(path, secrets.updateMetadata(call, TenantPath.parse(path), VersionSelection.CURRENT, update,
        new RequestDigest().addText(request)));
  }

  Result<RotationResponse> changeTest(Call call, String path, Transition<StoredLoginTest> transition) throws Exception {
    TenantPath at = TenantPath.parse(path);
    int tenant = tenantOf(at);
    return status(path, updater.update(RecordUpdater.Cause.sideEffect(call), () -> {
      StoredRecord<StoredLoginTest> old = store.metadata().read(tenant, RecordKind.ROTATION_TEST, at.path());
      SecretState secret = latest(path);
      StoredLoginTest next = transition.apply(old.value().orElse(StoredLoginTest.NONE)
          .under(requireRule(secret.metadata()), secret.origin().restoreSequence()));
      return new RecordUpdater.Plan<>(next, List.of(old.replace(next, "", EntryLifetime.UNTIL_REPLACED)),
          RecordUpdater.authorizedBy(call, tenant));
    }).position());
  }

  /** For another secret of the request's tenant, which the caller must be allowed to write. */
  void updateOther(Call call, TenantPath other, MetadataUpdate update) throws Exception {
    int tenant = tenantOf(other);
    updater.update(RecordUpdater.Cause.sideEffect(call), () -> {
      StoredRecord<MetadataFields> stored = store.metadata().read(tenant, RecordKind.SECRET_METADATA, other.path());
      MetadataFields old = stored.value().orElse(MetadataFields.NONE);
      MetadataFields next = update.apply(old);
      return next.equals(old)
          ? RecordUpdater.Plan.unchanged(old)
          : new RecordUpdater.Plan<>(next, List.of(stored.replace(next, "")), RecordUpdater.authorizedBy(call, tenant));
    });
  }

  private int tenantOf(TenantPath path) throws Failure {
    return store.tenants().number(path.tenant()).orElseThrow(Tenants::notFound);
  }

  private Result<RotationResponse> status(String path, LogPosition position) throws Failure {
    return new Result<>(new RotationResponse(latest(path).rotation(path), null), position);
  }
}
