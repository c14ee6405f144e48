package io.spike.nexus.admission;

import io.spike.nexus.access.Operation;
import io.spike.nexus.log.WriteGate;
import io.spike.store.EventStore;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import java.util.List;

/** What a write is for, which decides how long it is accepted when space runs out. */
enum Purpose {
  /** Adds secrets, keys or tenants. Refused first. */
  DATA("writes"),
  /** Adds policies, issuers, secret IDs or settings. */
  CONFIGURATION("configuration changes and new secret IDs"),
  /** Keeps readers working, or changes nothing. */
  SESSION("logins, token renewals and repeated deletions"),
  /** Any writer of a secret can repeat these, so they must not use up the controller's allowance. */
  ROTATION_REQUEST("rotation requests"),
  /** The writes of a rotation controller. */
  ROTATION("rotations"),
  /** The same after a leak, when a frequent schedule may have used up the previous allowance. */
  REVOKING_ROTATION("rotations that revoke"),
  /** Takes access away from tokens. Workloads do that routinely, so it must not use up the next allowance. */
  SESSION_END("revocations of tokens and groups"),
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
  static Purpose of(WriteGate.Write write, EventStore store) {
    return switch (write.mutations().getFirst().rotationStep()) {
      case NONE -> RecordKind.ROTATION_TEST.keyOf(write.mutations().getFirst().path())
          .map(path -> ofLoginTest(write, store, path)).orElseGet(() -> ofOperation(write, store));
      case REQUEST -> ROTATION_REQUEST;
      case ROUTINE -> ROTATION;
      case REVOCATION -> REVOKING_ROTATION;
    };
  }

  private static Purpose ofLoginTest(WriteGate.Write write, EventStore store, String path) {
    if (write.access().operation() != Operation.ROTATION_REPORT) {
      return ROTATION_REQUEST;
    }
    return store.metadata().read(write.authorized().tenant(), RecordKind.SECRET_METADATA, path).value()
        .flatMap(MetadataFields::rotation).filter(StoredRotation::isRevocationRequested).isPresent()
            ? REVOKING_ROTATION
            : ROTATION;
  }

  private static Purpose ofOperation(WriteGate.Write write, EventStore store) {
    Operation operation = write.access().operation();
    return switch (operation) {
      case POLICY_DELETE, ISSUER_DELETE, SECRET_ID_REVOKE, TENANT_CLOSE -> REMOVAL;
      case SECRET_DELETE, SECRET_DESTROY -> write.mutations().stream()
          .anyMatch(each -> isEffective(store, write.authorized().tenant(), each.path(), each.command()))
              ? REMOVAL
              : SESSION;
      case TENANT_SEAL -> REVOCATION;
      case LOGIN -> write.mutations().stream().anyMatch(each -> dropsGroup(store, write.authorized().tenant(), each)
          || dropsRole(store, write.authorized().tenant(), each))
              ? SESSION_END
              : SESSION;
      case ROTATION_REPORT -> ROTATION;
      case TENANT_SHARD -> SESSION;
      case TOKEN_CHANGE ->
        write.authorized().onlyRevokes() ? SESSION_END : SESSION;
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

  boolean revokes() {
    return this == SESSION_END || this == REVOCATION || this == REVOKING_ROTATION;
  }

  private static boolean dropsGroup(EventStore store, int tenant, Mutation mutation) {
    return RecordKind.GROUPS.keyOf(mutation.path())
        .flatMap(key -> store.metadata().read(tenant, RecordKind.GROUPS, key).value()).orElse(List.of()).stream()
        .anyMatch(old -> RecordKind.GROUPS.decode(mutation.content()).stream()
            .anyMatch(next -> next.issuer().equals(old.issuer()) && !next.groups().containsAll(old.groups())));
  }

  private static boolean dropsRole(EventStore store, int tenant, Mutation mutation) {
    return RecordKind.LOGIN_ROLES.keyOf(mutation.path())
        .map(key -> RoleStatus
            .lostRoles(store.metadata().read(tenant, RecordKind.LOGIN_ROLES, key).value().orElse(List.of())))
        .filter(old -> !old.containsAll(RoleStatus.lostRoles(RecordKind.LOGIN_ROLES.decode(mutation.content()))))
        .isPresent();
  }

  /** Metadata is removed only if it exists, but the log accepts any deletion of versions. */
  private static boolean isEffective(EventStore store, int tenant, String path, Command command) {
    return !(command instanceof SecretCommand change) || store.secrets().find(tenant, path)
        .filter(secret -> RemovalPreview.hasEffect(store.log(), secret, change)).isPresent();
  }
}
