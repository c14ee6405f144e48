package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.api.ErrorCode;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that replaces a secret's attributes (such as type, labels and validity period) and may write a version with
 * them. Both go into one proposal, so no reader sees the new values under the old attributes.
 *
 * @param json the values in their stored form, which the caller wipes; null to keep the current version
 * @param revision the {@linkplain SecretState#revision revision} that the secret must have; empty for any
 * @param created the creation time to report if this request creates the secret; null for the actual time
 * @param updated likewise for the time of the last update
 * @param renewBy the renewal date of the new version, or else of the current one; null for no change
 * @param clearRenewBy whether to remove the renewal date that was set earlier
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TypedWrite(SecretAttributes attributes, byte @Nullable [] json, String revision,
    @Nullable Instant created, @Nullable Instant updated, @Nullable Instant renewBy,
    boolean clearRenewBy) implements SecretWrite {

  TypedWrite(SecretAttributes attributes, byte @Nullable [] json, String revision, @Nullable Instant created,
      @Nullable Instant updated) {
    this(attributes, json, revision, created, updated, null, false);
  }

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText("typed").add(MetadataFields.NONE.withAttributes(attributes).encode()).add(json).addText(revision)
        .addText(created).addText(updated);
    if (renewBy != null || clearRenewBy) {
      digest.addText("renew-by").addText(renewBy);
    }
  }

  @Override
  public void authorize(Call call, SecretState secret, LogState state) throws DeniedException {
    ValueAccess.requireMayChange(call, secret, attributes, state);
  }

  @Override
  public WritePlan plan(WriteContext context) throws Failure {
    validate(context);
    SecretState secret = context.secret();
    List<Mutation> mutations = new ArrayList<>();
    MetadataFields next = secret.metadata().withAttributes(attributes);
    long nextVersion = secret.stored() == null ? 1 : secret.stored().highest() + 1;
    if (renewBy != null) {
      next = next.withRenewBy(json == null ? secret.currentVersionNumber() : nextVersion, renewBy);
    } else if (clearRenewBy) {
      next = next.withoutRenewBy();
    }
    if (json != null) {
      mutations.add(context.newVersion(json));
      if (!secret.exists(NEWEST) && (created != null || updated != null)) {
        next = next.withSourceTimestamps(
            new MetadataFields.SourceTimestamps(created, updated, nextVersion));
      }
    }
    if (!next.equals(secret.metadata())) {
      mutations.add(context.newMetadata(next.withUpdateTime(secret.time())));
    }
    return new WritePlan(mutations, true);
  }

  private void validate(WriteContext context) throws Failure {
    SecretState secret = context.secret();
    if (!revision.isEmpty() && !revision.equals(secret.revision())) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the secret has changed since it was read; read it again and retry");
    }
    if (renewBy != null && json == null && secret.currentVersionNumber() == 0) {
      throw Failure.badRequest("a renewal date belongs to a value, and the secret has no current version; "
          + "write both with 'spike secret put --renew-by'");
    }
    if (json != null) {
      context.requireCasIfMandatory(!revision.isEmpty());
      context.keys().requireValid(attributes.type(), json);
    } else if (attributes.type() == SecretType.KUBERNETES && secret.attributes().type() != SecretType.KUBERNETES) {
      try (SecretValue current = secret.version(CURRENT, 0)
          .flatMap(version -> context.valueReader().apply(version.stored()))
          .orElse(null)) {
        if (current != null) {
          context.keys().requireValid(attributes.type(), current.json());
        }
      }
    }
  }

  /** Omits the values. */
  @Override
  public String toString() {
    return "TypedWrite[" + attributes.type().wire() + "]";
  }
}
