package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.RotationResponse;
import io.spike.api.RotationRule;
import io.spike.api.SecretType;
import io.spike.api.SetRotationRequest;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.metadata.StoredRotation;
import java.util.List;

/** Changes a secret's rotation rule, and stores requests for the controller. It rotates nothing itself. Thread-safe. */
public final class RotationService {
  private final RotationRecords records;

  public RotationService(RotationRecords records) {
    this.records = records;
  }

  public Result<RotationResponse> set(Call call, SetRotationRequest request) throws Exception {
    SecretState secret = records.find(call, request.path());
    RotationRule rule = request.rule();
    if (request.force() && !call.principal().isAdministrator()) {
      throw call.permissions().explainedDenial(DenialReason.FORCED_ROTATION_CHANGE.code());
    }
    if (rule == null) {
      return records.update(call, request.path(), request, fields -> {
        requireSettled(fields, request);
        return fields.withoutRotation();
      });
    }
    requireLive(secret);
    if (secret.attributes().type() == SecretType.WORKLOAD) {
      throw Failure.badRequest("the rotation controller cannot read a secret that is bound to one workload; "
          + "restrict it with a policy instead");
    }
    DerivedKeyChange derived = new DerivedKeyChange(records, call, request, rule, secret);
    derived.authorize(rule.derivedKeys());
    // Another target or other keys change what the stored templates produce.
    derived.authorize(secret.metadata().rotation().map(StoredRotation::rule).filter(old -> !isSameCredential(old, rule))
        .map(RotationRule::derivedKeys).orElse(List.of()));
    derived.requireFreeDestinations();
    derived.markDestinations();
    return records.update(call, request.path(), request, fields -> fields.withRotation(replaceRule(fields, derived)));
  }

  private StoredRotation replaceRule(MetadataFields fields, DerivedKeyChange change) throws Failure {
    RotationRule rule = change.rule();
    SecretState secret = change.secret();
    StoredRotation old = fields.rotation().orElseGet(() -> StoredRotation.of(rule, secret.time()));
    boolean isNewCredential = fields.rotation().isEmpty() || !isSameCredential(old.rule(), rule);
    if (isNewCredential) {
      requireSettled(fields, change.request());
    }
    StoredRotation next = (isNewCredential ? old.abandoned() : old).withRule(rule);
    List<StoredDerivedKey> derivedKeys = change.applyTo(old);
    // A rule that never changed a target has revoked nothing, so its versions count under the corrected rule.
    boolean startsOver = isNewCredential && (fields.rotation().isEmpty() || change.request().force()
        || (!old.rule().target().isEmpty() && old.publishedVersion() != 0));
    next = next.changed(secret.time(),
        startsOver ? secret.currentVersionNumber() : new LiveCredentials(old, secret).firstVersion(), derivedKeys);
    String invalid = next.rule().validationError();
    if (invalid != null) {
      throw Failure.badRequest(invalid);
    }
    return next;
  }

  private static boolean isSameCredential(RotationRule a, RotationRule b) {
    return a.target().equals(b.target()) && a.keys().equals(b.keys()) && a.userKey().equals(b.userKey());
  }

  /** Without its rule, a pending credential would never be published, and a previous one would work unnoticed. */
  private void requireSettled(MetadataFields fields, SetRotationRequest request) throws Failure {
    StoredRotation old = fields.rotation().orElse(null);
    if (old != null && !request.force()
        && new LiveCredentials(old, records.latest(request.path())).needsRule()) {
      throw Failure.badRequest((old.isRunning() ? "a rotation is in progress" : "the previous credential still works")
          + "; run 'spike secret rotate --revoke' first, or have an administrator use --force");
    }
  }

  public Result<RotationResponse> request(Call call, RotateSecretRequest request) throws Exception {
    SecretState secret = records.find(call, request.path());
    requireLive(secret);
    return records.changeRule(call, request.path(), request, old -> {
      long open = old.nextOpen(secret.time());
      if (open > secret.time() && !old.isRunning() && !request.revoke() && !request.ignoreWindow()) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "the rule's maintenance window next opens at " + Clocks.instant(open)
            + "; to rotate now, use 'spike secret rotate' with --force, or with --revoke after a leak");
      }
      return unblock(old, secret).requested(secret.time(), request.revoke());
    });
  }

  public Result<RotationResponse> requestTest(Call call, ReadMetadataRequest request) throws Exception {
    SecretState secret = records.find(call, request.path());
    StoredRotation stored = RotationRecords.requireRule(secret.metadata());
    requireLive(secret);
    requireNoRehearsal(stored, secret);
    if (stored.rule().target().isEmpty() && stored.rule().derivedKeys().isEmpty()) {
      throw Failure.badRequest("the rule has no target and no derived key, so there is nothing to test");
    }
    if (stored.isRunning()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "a rotation is in progress, and ends with a test; see 'spike secret rotation get'");
    }
    records.changeTest(call, request.path(), old -> old.requested(secret.time()));
    // Controllers watch the metadata.
    return records.changeRule(call, request.path(), request, old -> old);
  }

  public Result<RotationResponse> resume(Call call, ReadMetadataRequest request) throws Exception {
    SecretState secret = records.find(call, request.path());
    return records.changeRule(call, request.path(), request, old -> unblock(old, secret));
  }

  private static StoredRotation unblock(StoredRotation stored, SecretState secret) throws Failure {
    requireNoRehearsal(stored, secret);
    return RotationBlock.of(stored, secret) == RotationBlock.RESTORE ? stored.resumed(secret.time()) : stored;
  }

  private static void requireNoRehearsal(StoredRotation stored, SecretState secret) throws Failure {
    if (RotationBlock.of(stored, secret) == RotationBlock.REHEARSAL) {
      throw Failure.badRequest(RotationBlock.REHEARSAL.message + "; use the original cluster");
    }
  }

  private static void requireLive(SecretState secret) throws Failure {
    if (secret.currentVersionNumber() == 0) {
      throw Failure.badRequest("the secret has no current version; write or undelete it first");
    }
  }
}
