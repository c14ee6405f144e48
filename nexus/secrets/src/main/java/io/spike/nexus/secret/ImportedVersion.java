package io.spike.nexus.secret;

import io.spike.nexus.log.Clocks;
import io.spike.store.move.MovedSecret;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.List;

/**
 * A secret version from another deployment.
 *
 * @param tenantPath the secret's path in this cluster
 * @param number the version number, from 1
 * @param json its values in stored form; still owned by the creator
 * @param created when the version was written there
 * @param secretCreated when the secret was created there
 * @param maxVersions how many versions the secret keeps; 0 for this cluster's default
 * @param sourceDescription its source, for the log; empty for none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ImportedVersion(TenantPath tenantPath, long number, byte[] json, Instant created, Instant secretCreated,
    int maxVersions, MovedSecret.State state, String sourceDescription) {

  /**
   * The mutations that write the version and, if it is unreadable at the source, remove it atomically so that no reader
   * sees it.
   *
   * @param replacesMaxVersions whether an existing secret takes the version limit too
   */
  public List<Mutation> mutations(int defaultMaxVersions, boolean replacesMaxVersions) {
    Mutation write = Mutation.withReason(sourceDescription, tenantPath.path(),
        new SecretCommand.ImportSecret(number, Clocks.nanos(created),
            Clocks.nanos(secretCreated), maxVersions == 0 ? defaultMaxVersions : maxVersions, replacesMaxVersions),
        json);
    return switch (state) {
      case LIVE -> List.of(write);
      case HIDDEN -> List.of(write, Mutation.withReason(sourceDescription, tenantPath.path(),
          new SecretCommand.DeleteVersions(List.of(number))));
      case GONE -> List.of(write, Mutation.withReason(sourceDescription, tenantPath.path(),
          new SecretCommand.DestroyVersions(List.of(number))));
    };
  }

  /** Shows only the version number. */
  @Override
  public String toString() {
    return "ImportedVersion[" + number + "]";
  }
}
