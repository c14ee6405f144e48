package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.api.SecretAttributes;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;
import io.spike.store.secret.Secret;

/**
 * Enforces a secret's own access restrictions, its binding to one workload's SPIFFE ID and its validity period, in
 * addition to the permission for the operation.
 */
final class ValueAccess {

  private ValueAccess() {}

  /** Whether the caller may read the values of the secret that it addresses, whatever operation it has requested. */
  static boolean mayRead(Call call, SecretState secret, LogState state) {
    return WorkloadBinding.allows(call.principal(), secret.attributes())
        && call.permissions().allows(Operation.SECRET_GET, call.permissions().access().resource(), state);
  }

  /** Whether the caller may see the secret's key names now. */
  static boolean maySeeKeyNames(Call call, String fullPath, SecretState secret, LogState state) {
    return WorkloadBinding.allows(call.principal(), secret.attributes())
        && secret.attributes().isValid(secret.instant())
        && call.permissions().allows(Operation.SECRET_SUBKEYS, fullPath, state);
  }

  /** Whether the version's lifetime has ended according to the secret's latest metadata, which hides its key names. */
  static boolean hasExpired(SecretState latest, Secret.Version version) {
    long expiry = latest.describe(version).expiry();
    return expiry != 0 && expiry <= latest.time();
  }

  static void requireBoundWorkload(Call call, SecretState secret) throws DeniedException {
    if (!WorkloadBinding.allows(call.principal(), secret.attributes())) {
      throw call.permissions().explainedDenial(WorkloadBinding.DENIAL_REASON);
    }
  }

  static void requireWithinValidityPeriod(SecretState secret) throws Failure {
    SecretAttributes attributes = secret.attributes();
    if (attributes.isNotYetValid(secret.instant())) {
      throw Failure.of(ErrorCode.SECRET_NOT_YET_VALID, "the secret is not valid until " + attributes.notBefore());
    }
    if (attributes.isExpired(secret.instant())) {
      throw Failure.of(ErrorCode.SECRET_EXPIRED, "the secret expired at " + attributes.expirationDate());
    }
  }

  /** The type and the binding decide who receives the values, so a caller who cannot read them must not change either. */
  static void requireMayChange(Call call, SecretState secret, SecretAttributes next, LogState state)
      throws DeniedException {
    if (secret.attributes().hasConsumerOf(next)) {
      return;
    }
    requireBoundWorkload(call, secret);
    if (secret.selectedVersionNumber(VersionSelection.NEWEST) != 0 && !mayRead(call, secret, state)) {
      throw call.permissions().explainedDenial("changing the type of an existing secret requires the read permission");
    }
  }
}
