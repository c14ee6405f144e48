package io.spike.nexus.inspect.access;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.Operation;
import io.spike.store.audit.AccessRecord;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request that a report asks about.
 *
 * @param path a secret's path, or a path that stands for an operation; may be invalid
 * @param permission the operation's own, except for a permission that no operation on this path needs
 */
public record AccessRequest(Operation operation, String path, Permission permission) {

  public static AccessRequest read(String path) {
    return of(Operation.SECRET_GET, path);
  }

  /** @param operation one that a policy can allow */
  public static AccessRequest of(Operation operation, String path) {
    return new AccessRequest(operation, path, operation.permission().orElseThrow());
  }

  /** The recorded request; empty if no policy can allow it. */
  static Optional<AccessRequest> of(AccessRecord access) {
    return Operation.findByAuditName(access.operation())
        .filter(operation -> operation.permission().isPresent() && !DenialReason.isDueToRole(access.policy()))
        .filter(_ -> !access.path().equals(Authorizer.TENANT_POLICIES))
        .map(operation -> of(operation, AllowingPolicyFinder.authorizedPath(access)));
  }

  /** The requests that exercise a permission on a path; one must be allowed. */
  static List<AccessRequest> exercising(Permission permission, String path) {
    Operation onReservedPath = operationOnReservedPath(permission, path);
    if (onReservedPath != null) {
      return List.of(of(onReservedPath, path));
    }
    return switch (permission) {
      case READ, GET -> List.of(read(path));
      case METADATA -> List.of(of(Operation.SECRET_METADATA, path));
      case PUT -> List.of(of(Operation.SECRET_PUT, path));
      case WRITE -> List.of(of(Operation.SECRET_DESTROY, path));
      case DELETE -> List.of(of(Operation.SECRET_DELETE, path));
      case UNDELETE -> List.of(of(Operation.SECRET_UNDELETE, path));
      // A listing shows a name if any of these is allowed.
      case LIST -> List.of(of(Operation.SECRET_LIST, path), of(Operation.SECRET_METADATA, path),
          of(Operation.SECRET_LIST, ReservedPaths.SECRETS));
      case SUPER, EXECUTE -> List.of(new AccessRequest(Operation.SECRET_DELETE, path, permission));
    };
  }

  private static @Nullable Operation operationOnReservedPath(Permission permission, String path) {
    return switch (path) {
      case ReservedPaths.ACL -> switch (permission) {
        case READ -> Operation.POLICY_GET;
        case WRITE -> Operation.POLICY_PUT;
        case LIST -> Operation.POLICY_LIST;
        default -> null;
      };
      case ReservedPaths.SECRETS -> permission == Permission.LIST ? Operation.SECRET_LIST : null;
      case ReservedPaths.CIPHER -> permission == Permission.EXECUTE ? Operation.CIPHER_ENCRYPT : null;
      default ->
        permission == Permission.EXECUTE ? TransitAction.ofFullPath(path).map(Operation::of).orElse(null) : null;
    };
  }

  /** Whether the secret's binding and validity period apply. */
  boolean readsContent() {
    return operation == Operation.SECRET_GET || operation == Operation.SECRET_SUBKEYS;
  }
}
