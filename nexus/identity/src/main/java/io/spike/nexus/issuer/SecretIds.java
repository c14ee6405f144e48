package io.spike.nexus.issuer;

import io.spike.api.AppRoleSettings;
import io.spike.api.CreateSecretIdRequest;
import io.spike.api.CreateSecretIdResponse;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.SecretIdDetails;
import io.spike.api.SecretIdsRequest;
import io.spike.api.SecretIdsResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.metadata.StoredSecretId.Details;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates, lists, revokes and verifies the secret IDs of AppRole roles. Thread-safe. */
public final class SecretIds {

  /** Vault's wording. It does not reveal which of the two is wrong. */
  public static final String INVALID = "invalid role or secret ID";

  private static final int MAX_PER_BUCKET = 64;
  /** Each generated secret ID falls into a random bucket, which may be full. */
  private static final int MAX_ATTEMPTS = 8;

  private final EventStore store;
  private final LogReader reader;
  private final IssuerRegistry registry;
  private final Issuers issuers;
  private final SecretIdTable table;
  private final InstantSource clock;

  /** The result of checking a role ID and a secret ID. */
  public sealed interface Verification {}

  /** A valid secret ID. If its uses are limited, the login must still {@linkplain #consumeUse take one}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Accepted(SpiffeId id, IssuerRole role, Details details, byte[] hash) implements Verification {}

  /**
   * @param role the role's name; empty if the role ID is unknown
   * @param isAuthentic whether the caller has a valid secret ID
   * @param reason for the audit log
   */
  public record Rejected(String role, boolean isAuthentic, String reason) implements Verification {

    /** Only the holder of a valid secret ID learns the reason. */
    public String clientMessage() {
      return isAuthentic ? reason : INVALID;
    }
  }

  public SecretIds(EventStore store, LogReader reader, LogWriter writer, IssuerRegistry registry, Issuers issuers,
      InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.registry = registry;
    this.issuers = issuers;
    this.table = new SecretIdTable(store, writer, registry, clock);
    this.clock = clock;
  }

  public Result<CreateSecretIdResponse> create(Call call, CreateSecretIdRequest request) throws Exception {
    reader.catchUp(call.deadline());
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Optional<CreateSecretIdResponse> created = tryCreate(call, request,
          requireRole(request.tenant(), request.issuer(), request.role()));
      if (created.isPresent()) {
        return new Result<>(created.get(), store.state().position());
      }
    }
    throw Failure.badRequest("the role has too many secret IDs; revoke some, or give new ones a TTL");
  }

  /** Empty if the bucket is full, or the role has changed meanwhile. */
  private Optional<CreateSecretIdResponse> tryCreate(Call call, CreateSecretIdRequest request, AppRole role)
      throws Exception {
    AppRoleSettings settings = role.settings();
    AppRoleRules.validate(request, settings);
    if (role.isBlocked()) {
      throw Failure.badRequest("the role is blocked; an administrator can run 'spike auth unblock'");
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    long ttl = request.ttlSeconds().orElse(settings.secretIdTtlSeconds());
    Details details = new Details(UUID.randomUUID().toString(), call.principal().toString(), now, now,
        ttl == 0 ? null : now.plusSeconds(ttl), request.uses().orElse(settings.secretIdUses()), request.boundCidrs(),
        request.metadata());
    String secretId = request.secretId().isEmpty() ? UUID.randomUUID().toString() : request.secretId();
    StoredSecretId stored = new StoredSecretId(role.hash(secretId), details);
    LogWriter.WriteAuthorizer authorizer = view -> authorizeCreation(call, role, view);
    table.recordCreator(call, role, authorizer);
    boolean isCreated = table.change(call, role, stored.hash(), "created secret ID " + details.accessor(),
        authorizer,
        (current, bucket) -> current.role().equals(role.role()) && !current.isBlocked() && add(bucket, stored));
    return isCreated
        ? Optional.of(new CreateSecretIdResponse(settings.roleId(), secretId, describe(details), null))
        : Optional.empty();
  }

  private static boolean add(List<StoredSecretId> bucket, StoredSecretId added) throws Failure {
    if (bucket.stream().anyMatch(each -> each.hasHash(added.hash()))) {
      throw Failure.badRequest("the role already has this secret ID");
    }
    return bucket.size() < MAX_PER_BUCKET && bucket.add(added);
  }

  /** A secret ID is as powerful as its role, so the caller must be able to define that role, or have a policy for it. */
  private static LogWriter.Authorized authorizeCreation(Call call, AppRole role, LogState view)
      throws DeniedException, TenantClosedException {
    LogWriter.Authorized authorized = new LogWriter.Authorized(role.tenant(), call.permissions().authorize(view));
    Principal caller = call.principal();
    boolean managesIssuer = call.permissions().allowsIgnoringTenantState(Operation.ISSUER_PUT,
        IssuerNames.resource(role.issuer().definition().tenant(), role.issuer().definition().name()), view);
    boolean isSuperuser = managesIssuer && caller.scope().isEmpty();
    if (role.binding().isPrivileged() && !isSuperuser) {
      throw call.permissions()
          .explainedDenial(DenialReason.PRIVILEGED_SECRET_ID.code());
    }
    if (!managesIssuer && !caller.isAuthorizedByPolicies()) {
      throw call.permissions().explainedDenial("this credential cannot manage the role's issuer");
    }
    // Break-glass access does not help: the secret ID would outlast it.
    if ((isSuperuser || caller.isFromSystemIssuer()) && OperatorLockout.isClosedToOperators(view, role.tenant())) {
      throw call.permissions()
          .explainedDenial("an operator cannot create secret IDs in a tenant that is closed to operators");
    }
    return authorized;
  }

  /** For the removal of a secret ID, or of one of its uses. */
  private static LogWriter.Authorized authorizeRemoval(Call call, AppRole role, LogState view)
      throws DeniedException, TenantClosedException {
    return new LogWriter.Authorized(role.tenant(), call.permissions().authorize(view), true);
  }

  /** The role ID, without reading any secret ID. */
  public Result<String> roleId(Call call, SecretIdsRequest request) throws Exception {
    return reader.read(call, _ -> requireRole(request).settings().roleId());
  }

  /** @param secretId if it is not empty, selects one secret ID in place of the request's accessor */
  public Result<SecretIdsResponse> list(Call call, SecretIdsRequest request, String secretId) throws Exception {
    return reader.read(call, _ -> {
      AppRole role = requireRole(request);
      return new SecretIdsResponse(role.settings().roleId(), select(role, request.accessor(), secretId)
          .map(StoredSecretId::details).sorted(Comparator.comparing(Details::createdAt)).map(SecretIds::describe)
          .toList(), null);
    });
  }

  /**
   * Revokes the secret ID that is selected as in {@link #list}.
   *
   * @return whether there was such a valid secret ID
   */
  public Result<Boolean> revoke(Call call, SecretIdsRequest request, String secretId) throws Exception {
    if (request.accessor().isEmpty() && secretId.isEmpty()) {
      throw Failure.badRequest("accessor is required");
    }
    reader.catchUp(call.deadline());
    // The pipeline may have used older permissions, and nothing checks them again if there is nothing to write.
    call.permissions().authorize(store.state());
    AppRole role = requireRole(request);
    StoredSecretId found = select(role, request.accessor(), secretId).findFirst().orElse(null);
    boolean isRevoked = found != null && table.change(call, role, found.hash(),
        "revoked secret ID " + found.details().accessor(),
        view -> authorizeRemoval(call, role, view), (_, bucket) -> bucket.removeIf(each -> each.hasHash(found.hash())));
    return new Result<>(isRevoked, store.state().position());
  }

  private static SecretIdDetails describe(Details stored) {
    return new SecretIdDetails(stored.accessor(), stored.createdBy(), stored.createdAt(), stored.updatedAt(),
        stored.expiresAt(), stored.usesLeft(), stored.boundCidrs(), stored.metadata());
  }

  private Stream<StoredSecretId> select(AppRole role, String accessor, String secretId) {
    return secretId.isEmpty()
        ? table.all(role).filter(each -> accessor.isEmpty() || each.details().accessor().equals(accessor))
        : table.find(role, role.hash(secretId)).stream();
  }

  /**
   * Checks a login at an AppRole issuer. This node must have caught up.
   *
   * @param address the address of the connection's peer
   */
  public Verification verify(TrustedIssuer issuer, String roleId, String secretId, String address) throws Failure {
    Optional<IssuerRoleBinding> binding = issuer.findRole(role -> role.appRoleOrDefaults().roleId().equals(roleId));
    if (binding.isEmpty()) {
      return new Rejected("", false, "the role ID is unknown");
    }
    AppRole role = new AppRole(store.tenants().number(issuer.definition().tenant()).orElseThrow(Tenants::notFound),
        issuer, binding.get());
    String name = role.role().name();
    StoredSecretId found = table.find(role, role.hash(secretId)).orElse(null);
    if (found == null) {
      return new Rejected(name, false,
          role.isBlocked() ? "this login is blocked" : "the secret ID is unknown, expired, used up or revoked");
    }
    if (!AddressRange.isAllowed(role.settings().boundCidrs(), address)
        || !AddressRange.isAllowed(found.details().boundCidrs(), address)) {
      return new Rejected(name, true,
          "source address \"" + address + "\" unauthorized by CIDR restrictions on the role"
              + " or on the secret ID with accessor " + found.details().accessor());
    }
    return new Accepted(role.spiffeId(), role.role(), found.details(), found.hash());
  }

  /**
   * Takes one use, if they are limited, for the login that {@code call} is performing.
   *
   * @return false if the secret ID has become invalid since it was verified
   */
  public boolean consumeUse(Call call, Accepted login) throws Exception {
    Credential caller = call.principal().credential();
    String issuer = Objects.requireNonNull(caller.login()).issuer();
    AppRole role = findRole(caller.tenant(), issuer, login.role.name()).orElse(null);
    if (role == null) {
      return false;
    }
    if (login.details.usesLeft() == 0) {
      return table.find(role, login.hash).isPresent();
    }
    call.countAgainstRateLimit(Objects.requireNonNull(store.state().tenants().get(role.tenant())));
    return table.change(call, role, login.hash, "used secret ID " + login.details.accessor(),
        view -> authorizeRemoval(call, role, view), (_, bucket) -> takeUse(bucket, login.hash));
  }

  private boolean takeUse(List<StoredSecretId> bucket, byte[] hash) {
    Details old = bucket.stream().filter(each -> each.hasHash(hash)).map(StoredSecretId::details).findFirst()
        .orElse(null);
    if (old == null) {
      return false;
    }
    bucket.removeIf(each -> each.hasHash(hash));
    if (old.usesLeft() != 1) {
      bucket.add(new StoredSecretId(hash, new Details(old.accessor(), old.createdBy(), old.createdAt(),
          clock.instant(), old.expiresAt(), Math.max(0, old.usesLeft() - 1), old.boundCidrs(), old.metadata())));
    }
    return true;
  }

  private AppRole requireRole(SecretIdsRequest request) throws Failure, TenantClosedException {
    return requireRole(request.tenant(), request.issuer(), request.role());
  }

  private AppRole requireRole(String tenant, String issuer, String role) throws Failure, TenantClosedException {
    return findRole(tenant, issuer, role).orElseThrow(() -> Failure.notFound(
        "there is no such AppRole role; check the issuer's name, its tenant and the role with 'spike auth issuer list'"));
  }

  /** Whether the role has a secret ID that can still log in. The caller authorizes the read. */
  public boolean hasValid(Issuer issuer, String role) throws Failure, TenantClosedException {
    return findRole(issuer.tenant(), issuer.name(), role).flatMap(found -> table.all(found).findAny()).isPresent();
  }

  private Optional<AppRole> findRole(String tenant, String issuer, String role) throws Failure, TenantClosedException {
    int number = issuers.requireTenantWithKeys(tenant);
    return registry.find(tenant, issuer).filter(found -> found.definition().isAppRole()).flatMap(
        found -> found.findRole(each -> each.name().equals(role)).map(binding -> new AppRole(number, found, binding)));
  }
}
