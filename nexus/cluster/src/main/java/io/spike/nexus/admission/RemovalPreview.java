package io.spike.nexus.admission;

import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogStore;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.VersionEntries;
import java.util.List;

/** Finds out whether a deletion would remove anything if it were applied now. Writes nothing. */
final class RemovalPreview {

  private RemovalPreview() {}

  /** Whether the command deletes a live version, or destroys a value that is still stored. */
  static boolean hasEffect(LogStore log, Secret secret, SecretCommand command) {
    return switch (command) {
      case SecretCommand.IfCurrent(long _, SecretCommand inner) -> hasEffect(log, secret, inner);
      case SecretCommand.IfNewest(long _, SecretCommand inner) -> hasEffect(log, secret, inner);
      case SecretCommand.DeleteVersions delete ->
        secret.versions(numbers(secret, delete.versions())).stream().anyMatch(Secret.Version::live);
      case SecretCommand.DestroyVersions destroy ->
        VersionEntries.of(secret, numbers(secret, destroy.versions()), log::requireEntry).values().stream()
            .anyMatch(entry -> log.hasPayload(entry, PayloadType.VALUE));
      default -> false;
    };
  }

  private static List<Long> numbers(Secret secret, List<Long> requested) {
    return requested.isEmpty()
        ? List.of(secret.current())
        : requested.stream().map(number -> number == 0 ? secret.current() : number).toList();
  }
}
