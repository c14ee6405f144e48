package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import java.util.List;

/**
 * Updates a secret's metadata, or its tenant's defaults.
 *
 * @param arguments the {@link RequestDigest} of what {@code update} was built from
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record MetadataWrite(MetadataUpdate update, byte[] arguments, boolean isDefaults) implements SecretWrite {

  @Override
  public void addTo(RequestDigest digest) {
    digest.addText(isDefaults ? "defaults" : "metadata").add(arguments);
  }

  @Override
  public Plan plan(WriteContext context) throws Failure {
    SecretState secret = context.secret();
    MetadataFields old = isDefaults ? secret.defaults() : secret.metadata();
    MetadataFields next = update.of(old);
    MetadataRules.validate(old, next);
    return new Plan(List.of(isDefaults
        ? Mutation.of(MetadataFields.ALL, new MetadataCommand.WriteMetadata(secret.defaultsSequence()),
            next.at(secret.time()).encode())
        : context.newMetadata(next.at(secret.time()))), false);
  }

  @Override
  public boolean readsVersions() {
    return false;
  }
}
