package io.spike.nexus.secret;

import io.spike.nexus.log.Clocks;
import io.spike.store.move.MovedSecret;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.List;

/**
 * A version of a secret as another deployment has it.
 *
 * @param place where it belongs here
 * @param number from 1
 * @param json its values in their stored form; stays with who made this
 * @param created when it was written there
 * @param secretCreated when the secret was
 * @param maxVersions how many versions the secret keeps; 0 for the number that a new one keeps here
 * @param state what readers get of it there
 * @param origin what the log says of where it comes from, empty for nothing
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ImportedVersion(TenantPath place, long number, byte[] json, Instant created, Instant secretCreated,
    int maxVersions, MovedSecret.State state, String origin) {

  /** The version, and with it what takes it from readers where they do not get it there: none sees it in between. */
  List<Mutation> mutations(int maxVersionsOfNew) {
    Mutation taken = Mutation.because(origin, place.path(),
        new SecretCommand.ImportSecret(number, Clocks.nanos(created),
            Clocks.nanos(secretCreated), maxVersions == 0 ? maxVersionsOfNew : maxVersions),
        json);
    return switch (state) {
      case LIVE -> List.of(taken);
      case HIDDEN -> List.of(taken, Mutation.because(origin, place.path(),
          new SecretCommand.DeleteVersions(List.of(number))));
      case GONE -> List.of(taken, Mutation.because(origin, place.path(),
          new SecretCommand.DestroyVersions(List.of(number))));
    };
  }

  /** The number alone. */
  @Override
  public String toString() {
    return "ImportedVersion[" + number + "]";
  }
}
