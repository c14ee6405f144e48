package io.spike.nexus.auth;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Authenticator;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.RejectedCredentialException;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.InvalidJwtException;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.ProviderTrust;
import io.spike.nexus.issuer.RoleDirectory;
import io.spike.nexus.issuer.SecretIds;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import io.spike.store.index.IndexedRecord;
import io.spike.store.metadata.TokenCutoff;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges JWTs and secret IDs of trusted issuers for tokens. A successful login writes a log entry only to record groups,
 * a new address or a change of its roles, or to count the use of a secret ID. Thread-safe.
 */
public final class Logins {

  @SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
  public static final Failure UNKNOWN_ISSUER = Failure
      .badRequest("there is no such issuer; check its name and tenant with 'spike auth issuer list'");

  /** Starts the message of a rejected login. */
  public static final String REJECTED_PREFIX = "login rejected: ";

  private final IssuerRegistry issuers;
  private final Tokens tokens;
  private final GroupDirectory groups;
  private final AccountDirectory accounts;
  private final RoleDirectory roles;
  private final SecretIds secretIds;
  private final LogReader reader;
  private final InstantSource clock;
  private final RejectedLoginAuditLimiter budget;

  /**
   * A JWT or secret ID that one of its issuer's roles accepts.
   *
   * @param resource what the audit trail shows as the subject of the login
   * @param identity null for a secret ID
   * @param secretId null for a JWT
   * @param jwtIssuedAt null for a secret ID, and for a JWT without {@code iat}
   */
  public record VerifiedLogin(Credential credential, IssuerRole role, String resource,
      TrustedIssuer.@Nullable Identity identity, SecretIds.@Nullable Accepted secretId,
      @Nullable Instant jwtIssuedAt) {}

  public Logins(IssuerRegistry issuers, Tokens tokens, GroupDirectory groups, AccountDirectory accounts,
      RoleDirectory roles, SecretIds secretIds, LogReader reader, InstantSource clock) {
    this.secretIds = secretIds;
    this.issuers = issuers;
    this.tokens = tokens;
    this.groups = groups;
    this.accounts = accounts;
    this.roles = roles;
    this.reader = reader;
    this.clock = clock;
    this.budget = new RejectedLoginAuditLimiter(clock);
  }

  /** The tenant's issuer of this name, or else the system issuer. Reflects every acknowledged change. */
  public Optional<TrustedIssuer> issuer(String tenant, String name) throws Exception {
    if (!IssuerNames.isValidIssuerName(name)) {
      return Optional.empty();
    }
    reader.catchUp(Call.deadlineFromNow());
    Optional<TrustedIssuer> tenantIssuer = issuers.find(tenant, name);
    return tenantIssuer.isPresent() || tenant.isEmpty() ? tenantIssuer : issuers.find("", name);
  }

  /** Whether an interactive login through the issuer needs a mix-up defense. Throws a 400 if it allows none at all. */
  public boolean needsMixUpDefense(Issuer issuer) throws Failure {
    if (issuer.isAppRole()) {
      throw Failure.badRequest("this is an AppRole issuer; log in with a role ID and a secret ID");
    }
    if (issuer.clientId().isEmpty()) {
      throw Failure.badRequest("this issuer has no client ID for interactive login; log in with a JWT instead");
    }
    return switch (issuers.providerTrust(issuer)) {
      case TRUSTED -> false;
      case UNTRUSTED -> true;
      case UNAPPROVED -> throw Failure.badRequest("interactive login is disabled, because the tenant could have chosen"
          + " this issuer's provider; " + ProviderTrust.HOW_TO_APPROVE);
    };
  }

  /**
   * Verifies a JWT and maps it to an identity. May block while it fetches the issuer's keys.
   *
   * @param role empty for the default role
   * @throws RejectedCredentialException if the JWT is rejected
   */
  public VerifiedLogin verify(HttpRequest request, TrustedIssuer issuer, String role, String jwt) throws Exception {
    Issuer definition = issuer.definition();
    try {
      TrustedIssuer.Identity identity = issuer.authenticate(jwt.strip(),
          role.isEmpty() ? definition.effectiveDefaultRole() : role,
          clock.instant());
      accounts.requireAdmitted(issuer, identity);
      roles.requireAdmitted(issuer, identity);
      Instant issuedAt = UnverifiedJwt.issuedAt(jwt.strip()).orElse(null);
      Optional<String> refusal = findJwtRefusal(
          new IssuerScopedName(definition.tenant(), definition.name(), identity.subject()), issuedAt);
      if (refusal.isPresent()) {
        throw rejection(request, definition, identity.subject(), true, refusal.get(),
            failure(ErrorCause.JWT_REJECTED, refusal.get()));
      }
      return new VerifiedLogin(
          new Credential(identity.id(), Credential.Method.ISSUER_JWT, definition.tenant(),
              new Credential.Login(definition.name(), identity.role().id(), identity.subject())),
          identity.role(), IssuerNames.resource(definition.tenant(), definition.name()) + "/role/"
              + identity.role().name(),
          identity, null, issuedAt);
    } catch (InvalidJwtException e) {
      if (e.claimed().isPresent()) {
        roles.recordRejection(definition, e.claimed().get(), request.address());
      }
      String reason = String.valueOf(e.getMessage());
      throw rejection(request, definition, e.subject(), e.hasValidSignature(), reason,
          failure(ErrorCause.JWT_REJECTED, reason));
    }
  }

  /**
   * Verifies an AppRole login. Its subject is the role's name.
   *
   * @throws RejectedCredentialException if it is rejected
   */
  public VerifiedLogin verifySecretId(HttpRequest request, TrustedIssuer issuer, String roleId, String secretId)
      throws Failure, RejectedCredentialException {
    Issuer definition = issuer.definition();
    if (!definition.isAppRole()) {
      throw Failure.badRequest("this is not an AppRole issuer; log in with a JWT");
    }
    if (roleId.isBlank() || secretId.isBlank()) {
      throw Failure.badRequest(roleId.isBlank() ? "missing role_id" : "missing secret_id");
    }
    return switch (secretIds.verify(issuer, roleId.strip(), secretId.strip(), request.address())) {
      case SecretIds.Accepted accepted -> new VerifiedLogin(
          new Credential(accepted.id(), Credential.Method.SECRET_ID, definition.tenant(),
              new Credential.Login(definition.name(), accepted.role().id(), accepted.role().name())),
          accepted.role(), IssuerNames.resource(definition.tenant(), definition.name()) + "/role/"
              + accepted.role().name() + IndexedRecord.ACCESSOR_SEGMENT + accepted.details().accessor(),
          null, accepted, null);
      case SecretIds.Rejected rejected -> throw rejection(request, definition, rejected.role(), rejected.isAuthentic(),
          rejected.reason(), failure(ErrorCause.SECRET_ID_REJECTED, rejected.clientMessage()));
    };
  }

  private RejectedCredentialException rejection(HttpRequest request, Issuer issuer, String subject,
      boolean isAuthentic, String reason, Failure response) {
    String resource = IssuerNames.resource(issuer.tenant(), issuer.name());
    OptionalLong unrecordedRejections = budget.tryAcquire(resource, isAuthentic);
    Credential presenter = Authenticator.certificate(request).orElse(Credential.ANONYMOUS);
    RejectedCredentialException rejection = new RejectedCredentialException(
        new Credential(presenter.id(), presenter.method(), issuer.tenant(),
            new Credential.Login(issuer.name(), 0, subject)),
        resource,
        reason
            + (unrecordedRejections.orElse(0) == 0
                ? ""
                : "; " + unrecordedRejections.getAsLong() + " earlier rejections were not recorded"),
        response);
    return unrecordedRejections.isPresent() ? rejection : rejection.unrecorded();
  }

  private static Failure failure(ErrorCause cause, String reason) {
    return Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, REJECTED_PREFIX + reason).because(cause);
  }

  /** Issues the token; {@code type} applies if the role sets none. */
  public Tokens.IssuedToken issue(Call call, VerifiedLogin login, Token.Type type) throws Exception {
    issuers.requireNewTokenAllowed(login.credential());
    // Before the JWT or secret ID is checked again, so that no login slips between its revocation and that of the tokens.
    TokenCutoff cutoff = tokens.currentCutoff(login.credential());
    requireJwtStillAccepted(login);
    TokenCutoff roleCutoff = login.identity() == null ? TokenCutoff.NONE : record(call, login.identity());
    if (login.secretId() != null && !secretIds.consumeUse(call, login.secretId())) {
      throw failure(ErrorCause.SECRET_ID_REJECTED, SecretIds.INVALID);
    }
    IssuerRole role = login.role();
    Tokens.Lifetime lifetime = new Tokens.Lifetime(
        role.tokenType().isEmpty() ? type : Token.Type.valueOf(role.tokenType().toUpperCase(Locale.ROOT)),
        TimeUnit.SECONDS.toNanos(role.ttlSeconds()), TimeUnit.SECONDS.toNanos(role.maxTtlSeconds()));
    return tokens.issue(login.credential(), lifetime, Token.UNLIMITED, new Token.Cutoffs(cutoff, roleCutoff));
  }

  /** Returns the cutoff for the token's role. */
  private TokenCutoff record(Call call, TrustedIssuer.Identity identity) throws Exception {
    try {
      accounts.record(call, identity);
      if (identity.groups() != null && !groups.record(call, identity.groups())) {
        throw failure(ErrorCause.JWT_REJECTED, "a newer JWT of this identity had other groups; get a new JWT");
      }
      return roles.record(call, identity);
    } catch (InvalidJwtException e) {
      throw failure(ErrorCause.JWT_REJECTED, String.valueOf(e.getMessage()));
    }
  }

  private void requireJwtStillAccepted(VerifiedLogin verified) throws Failure, TenantClosedException {
    Credential.Login login = verified.credential().login();
    Optional<String> refusal = login == null || verified.identity() == null
        ? Optional.empty()
        : findJwtRefusal(new IssuerScopedName(verified.credential().tenant(), login.issuer(), login.subject()),
            verified.jwtIssuedAt());
    if (refusal.isPresent()) {
      throw failure(ErrorCause.JWT_REJECTED, refusal.get());
    }
  }

  /** Why a revocation refuses the login's JWT of that time; empty if none does. */
  private Optional<String> findJwtRefusal(IssuerScopedName login, @Nullable Instant issuedAt)
      throws TenantClosedException {
    return tokens.jwtsRefusedUntil(login).filter(cutoff -> issuedAt == null || !issuedAt.isAfter(cutoff))
        .map(cutoff -> "this login's JWTs issued up to " + cutoff.truncatedTo(ChronoUnit.SECONDS) + " are revoked"
            + (issuedAt == null ? ", and claim 'iat' is missing; have the provider add it" : "; get a new JWT"));
  }
}
