package io.spike.nexus.secret;

import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import java.util.List;

/**
 * Updates a secret's metadata, or its tenant's defaults.
 *
 * @param argumentsDigest the {@link RequestDigest} of what {@code update} was built from
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record MetadataWrite(MetadataUpdate update, byte[] argumentsDigest, boolean isDefaults) implements SecretWrite {

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText(isDefaults ? "defaults" : "metadata").add(argumentsDigest);
  }

  /** A writer could otherwise hide the values that it knows from exposure reports. */
  @Override
  public void authorize(Call call, SecretState secret, LogState state) throws DeniedException, Failure {
    MetadataFields old = isDefaults ? secret.defaults() : secret.metadata();
    if (!call.principal().isAdministrator() && !old.nonSecretKeys().containsAll(update.apply(old).nonSecretKeys())) {
      throw call.permissions().explainedDenial(DenialReason.NON_SECRET_KEY.code());
    }
  }

  @Override
  public WritePlan plan(WriteContext context) throws Failure {
    SecretState secret = context.secret();
    MetadataFields old = isDefaults ? secret.defaults() : secret.metadata();
    MetadataFields next = update.apply(old);
    MetadataRules.validate(old, next);
    return new WritePlan(List.of(isDefaults
        ? Mutation.of(RecordKind.TENANT_DEFAULTS.name(), new MetadataCommand.WriteMetadata(secret.defaultsSequence()),
            next.withUpdateTime(secret.time()).encode())
        : context.newMetadata(next.withUpdateTime(secret.time()))), false);
  }

  @Override
  public boolean readsVersions() {
    return false;
  }
}
