package io.spike.nexus.admission;

import io.spike.nexus.access.Operation;
import io.spike.nexus.log.WriteGate;
import io.spike.store.EventStore;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.metadata.TokenExpiry;
import io.spike.store.proposal.Command;
import io.spike.store.secret.SecretCommand;

/** What a write is for, which decides how long it is accepted when space runs out. */
enum Purpose {
  /** Adds secrets, keys or tenants. Refused first. */
  DATA("writes"),
  /** Adds policies, issuers, secret IDs or settings. */
  CONFIGURATION("configuration changes and new secret IDs"),
  /** Keeps readers working, or changes nothing. */
  SESSION("logins, token renewals and repeated deletions"),
  /** Takes access away, but can be repeated without end. */
  REVOCATION("revocations"),
  /** Succeeds only once for each thing that exists, so it needs no bound of its own. */
  REMOVAL("removals");

  /** For error messages. */
  final String plural;

  Purpose(String plural) {
    this.plural = plural;
  }

  /** @param store must have caught up, or a removal may seem to remove nothing */
  static Purpose of(WriteGate.Write write, EventStore store) throws DecryptionException {
    Operation operation = write.access().operation();
    return switch (operation) {
      case POLICY_DELETE, ISSUER_DELETE, SECRET_ID_REVOKE, TENANT_CLOSE -> REMOVAL;
      case SECRET_DELETE, SECRET_DESTROY -> write.mutations().stream()
          .anyMatch(each -> isEffective(store, write.authorized().tenant(), each.path(), each.command()))
              ? REMOVAL
              : SESSION;
      case TENANT_SEAL -> REVOCATION;
      case LOGIN, ROTATION_REPORT, TENANT_SHARD -> SESSION;
      case TOKEN_CHANGE ->
        TokenExpiry.decode(write.mutations().getFirst().content()).expiresAt() == 0 ? REVOCATION : SESSION;
      case SECRET_ID_CREATE -> CONFIGURATION;
      default -> {
        if (!write.authorized().caller().spiffeId().equals(write.access().principal().toString())) {
          // The node acts, as when it rotates a transit key before an encryption.
          yield SESSION;
        }
        yield write.authorized().onlyRevokes() ? REVOCATION : operation.needsDiskSpace() ? DATA : CONFIGURATION;
      }
    };
  }

  /** Metadata is removed only if it exists, but the log accepts any deletion of versions. */
  private static boolean isEffective(EventStore store, int tenant, String path, Command command) {
    return !(command instanceof SecretCommand change) || store.secrets().find(tenant, path)
        .filter(secret -> RemovalPreview.hasEffect(store.log(), secret, change)).isPresent();
  }
}
