package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleSettings;
import io.spike.api.IssuerRole;
import io.spike.identity.SpiffeId;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.metadata.StoredSecretId.Details;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * A role of an AppRole issuer, as one version of the issuer defines it.
 *
 * @param tenant the number of the issuer's tenant
 */
record AppRole(int tenant, TrustedIssuer issuer, IssuerRoleBinding binding) {

  IssuerRole role() {
    return binding.role();
  }

  AppRoleSettings settings() {
    return role().appRoleOrDefaults();
  }

  SpiffeId spiffeId() {
    // The template has no claims.
    return binding.exampleId();
  }

  boolean isBlocked() {
    return issuer.isBlocked(role().name());
  }

  /** A block revokes secret IDs as it does tokens: those from before it stay invalid after an unblock. */
  boolean isValid(Details secretId, Instant now) {
    Instant expiresAt = secretId.expiresAt();
    return (expiresAt == null || expiresAt.isAfter(now)) && !issuer.isRevoked(role().name(), secretId.createdAt());
  }

  byte[] hash(String secretId) {
    return Crypto.sha256(ByteBuffer.allocate(Long.BYTES).putLong(role().id()).array(), secretId.getBytes(UTF_8));
  }

  String bucketKey(int bucket) {
    return StoredSecretId.bucketKey(issuer.definition().name(), role().name(), role().id(), bucket);
  }
}
