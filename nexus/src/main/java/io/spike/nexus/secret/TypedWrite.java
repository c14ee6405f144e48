package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.api.ErrorCode;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.RefusedException;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Header;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A request that replaces a secret's attributes and may write a version with them. Both go into one proposal, so no reader sees the new
 * values under the old attributes.
 *
 * @param json the values in their stored form, which the caller wipes; null to keep the current version
 * @param revision the {@linkplain SecretState#revision revision} that the secret must have; empty for any
 * @param created the creation time to report if this request creates the secret; null for the actual time
 * @param updated likewise for the time of the last update
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TypedWrite(SecretAttributes attributes, byte @Nullable [] json, String revision,
    @Nullable Instant created, @Nullable Instant updated) {

  /** Returns the secret as this request left it. */
  Result<SecretState> apply(SecretLog log, KeyNames keys, int standardMaxVersions) throws Exception {
    SecretState secret = log.confirmedState();
    while (true) {
      // Checked after the state was read, so that an earlier attempt cannot be mistaken for another caller's change.
      Optional<Long> earlier = log.firstEntry();
      if (earlier.isPresent()) {
        return retried(log, earlier.get());
      }
      validate(log, secret, keys);
      try {
        List<Mutation> mutations = mutations(log, secret, standardMaxVersions);
        LogPosition position = log.commit(mutations);
        return mutations.isEmpty() ? new Result<>(secret, position) : resultAt(log, position);
      } catch (Failure | RefusedException e) {
        if (!SecretLog.isConflict(e) && !log.mayBeRetry(e)) {
          throw e;
        }
      }
      secret = log.state();
    }
  }

  private void validate(SecretLog log, SecretState secret, KeyNames keys) throws Exception {
    ValueAccess.requireMayChange(log.call(), secret, attributes, log.store().state());
    if (!revision.isEmpty() && !revision.equals(secret.revision())) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the secret has changed since it was read; read it again and retry");
    }
    if (json != null) {
      if (revision.isEmpty() && secret.casRequired()) {
        throw SecretService.CAS_REQUIRED;
      }
      keys.requireValid(attributes.type(), json);
    } else if (attributes.type() == SecretType.KUBERNETES && secret.attributes().type() != SecretType.KUBERNETES) {
      try (SecretValue current = currentValue(log, secret)) {
        if (current != null) {
          keys.requireValid(attributes.type(), current.json());
        }
      }
    }
  }

  private List<Mutation> mutations(SecretLog log, SecretState secret, int standardMaxVersions) throws Exception {
    List<Mutation> mutations = new ArrayList<>();
    MetadataFields next = secret.metadata().withAttributes(attributes);
    if (json != null) {
      mutations.add(Mutation.of(log.path(),
          secret.writeCommand(OptionalLong.of(secret.head(CURRENT)), standardMaxVersions), json));
      if (!secret.exists(NEWEST) && (created != null || updated != null)) {
        next = next.withOrigin(
            new MetadataFields.Origin(created, updated, secret.stored() == null ? 1 : secret.stored().highest() + 1));
      }
    }
    boolean changed = !next.equals(secret.metadata());
    if (changed || json != null) {
      // Older nodes would keep the attributes, but not enforce them.
      log.writer().awaitLevel(FeatureLevel.SECRET_ATTRIBUTES, log.call().deadline());
      // Rewriting unchanged metadata is the log's only way to require that the values get these attributes.
      mutations.add(log.replace(secret, changed ? next.at(log.metadata().now()) : next));
    }
    return mutations;
  }

  /**
   * The response to a request whose first attempt committed at {@code first}. The log cannot recognize this retry, because its
   * preconditions and timestamp would differ.
   */
  private Result<SecretState> retried(SecretLog log, long first) throws Exception {
    log.await(first);
    Header header = log.store().log().requireEntry(first).header();
    Result<SecretState> result = resultAt(log, new LogPosition(header.clusterEpoch(), first + header.count() - 1));
    SecretState secret = result.value();
    boolean wroteVersion = secret.version(CURRENT, 0).filter(version -> version.stored().sequence() == first)
        .isPresent() && secret.metadataSequence() == first + 1;
    // Compare only values that the caller has sent. A patch, which writes no metadata, includes others that it could guess at.
    try (SecretValue value = wroteVersion ? currentValue(log, secret) : null) {
      if (secret.attributes().equals(attributes) && (json == null
          ? secret.metadataSequence() == first
          : value != null && MessageDigest.isEqual(value.json(), json))) {
        return result;
      }
    }
    throw Failure.REQUEST_REUSED;
  }

  private static Result<SecretState> resultAt(SecretLog log, LogPosition position) {
    return new Result<>(
        log.metadata().asOf(log.store().history().asOf(position.sequence()), null).secret(log.tenant(), log.path()),
        position);
  }

  private static @Nullable SecretValue currentValue(SecretLog log, SecretState secret) {
    return secret.version(CURRENT, 0).flatMap(version -> SecretValue.read(log.store(), version.stored())).orElse(null);
  }

  /** Omits the values. */
  @Override
  public String toString() {
    return "TypedWrite[" + attributes.type().wire() + "]";
  }
}
