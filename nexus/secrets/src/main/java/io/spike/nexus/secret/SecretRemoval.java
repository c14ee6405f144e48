package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.ArrayList;
import java.util.List;

/** A write that destroys all versions of a secret and deletes its metadata. Version numbers are not reused. */
record SecretRemoval() implements SecretWrite {

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText("remove");
  }

  /** If the secret is bound to one workload, other workloads must not remove it: its next version would be unbound. */
  @Override
  public void authorize(Call call, SecretState secret, LogState state) throws DeniedException {
    ValueAccess.requireBoundWorkload(call, secret);
  }

  @Override
  public WritePlan plan(WriteContext context) {
    SecretState secret = context.secret();
    Secret stored = secret.stored();
    List<Mutation> mutations = new ArrayList<>();
    if (secret.hasVersions(NEWEST)) {
      mutations
          .add(context.command(new SecretCommand.DestroyVersions(context.versionsAbove(secret.metadata().removed()))));
    }
    if (secret.exists(NEWEST)) {
      mutations.add(context.newMetadata(MetadataFields.removed(stored == null ? 0 : stored.highest())
          .withDerivedFrom(secret.metadata().derivedFrom())));
    }
    // A version that is written meanwhile must not outlive the binding.
    return new WritePlan(mutations, !secret.attributes().spiffeId().isEmpty());
  }
}
