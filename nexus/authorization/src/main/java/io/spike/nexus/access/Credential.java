package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.identity.SpiffeId;
import io.spike.store.proposal.Revision;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of authenticating a request.
 *
 * @param tenant the only tenant that the caller may access; empty for no limit beyond the identity's
 * @param login set if the identity comes from a trusted issuer, which then belongs to {@code tenant}
 * @param groups the login's groups in this node's current state, as policies name them
 */
public record Credential(SpiffeId id, Method method, String tenant, @Nullable Login login, Validity validity,
    Supplier<List<String>> groups) {

  /** A caller without any credential, on a route that needs none. */
  public static final Credential ANONYMOUS = new Credential(new SpiffeId("nobody.invalid", "/without/certificate"),
      Method.NONE, "", null);

  /** The built-in roles that a token can exercise. The others lead to the root key, and need a certificate. */
  public static final Set<Role> TOKEN_ROLES = Set.of(Role.SUPERUSER, Role.AUDITOR, Role.LITE);

  /** What the caller presented. */
  public enum Method {
    NONE, CERTIFICATE, TOKEN, JWT_SVID,
    /** A JWT of a trusted issuer, in the body of a login. */
    ISSUER_JWT,
    /** An AppRole secret ID, in the body of a login. */
    SECRET_ID
  }

  /**
   * A login through a trusted issuer.
   *
   * @param issuer the issuer's name
   * @param role the role's ID; 0 if the login was rejected
   * @param subject who logged in, according to the issuer; empty if the JWT's signature was not verified
   */
  public record Login(String issuer, long role, String subject) {}

  /** Checks a credential that can be revoked while a request is running. */
  @FunctionalInterface
  public interface Validity {
    /** Why the credential is no longer valid in this node's current state; empty if it is. */
    Optional<String> invalidReason() throws TenantClosedException;

    /** The records that a revocation changes, as this node has them; none if the credential cannot be revoked. */
    default List<Revision> revisions() throws TenantClosedException {
      return List.of();
    }
  }

  /** A credential without groups. */
  public Credential(SpiffeId id, Method method, String tenant, @Nullable Login login, Validity validity) {
    this(id, method, tenant, login, validity, List::of);
  }

  /** A credential that stays valid for the whole request. */
  public Credential(SpiffeId id, Method method, String tenant, @Nullable Login login) {
    this(id, method, tenant, login, Optional::empty);
  }

  public static Credential certificate(SpiffeId id) {
    return new Credential(id, Method.CERTIFICATE, "", null);
  }
}
