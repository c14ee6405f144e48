package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicies;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.transit.TransitAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks every combination of role or scope, operation, tenant and policy. */
class AuthorizerTest {

  private static final String WORKLOAD = "spiffe://spike.ist/workload/app";
  private static final Map<String, Integer> TENANTS = Map.of("", 0, "pepsi", 1, "coke", 2);

  private static Principal principal(String id) {
    return Principal.of(Roles.from(Map.of()), SpiffeId.parse(id));
  }

  /** A policy in a tenant that grants one permission, or none. */
  private record Policy(String tenant, @Nullable Permission permission) {}

  /** The permission that SPIKE requires for an operation, or null if no policy can allow it. */
  private static @Nullable Permission requiredPermission(Operation operation) {
    return switch (operation) {
      case SECRET_PUT -> Permission.PUT;
      case SECRET_ID_CREATE -> Permission.PUT;
      case SECRET_ID_LIST -> Permission.READ;
      case SECRET_ID_REVOKE -> Permission.WRITE;
      case SECRET_GET -> Permission.GET;
      case SECRET_DELETE -> Permission.DELETE;
      case SECRET_UNDELETE -> Permission.UNDELETE;
      case SECRET_DESTROY, SECRET_METADATA_UPDATE, TENANT_DEFAULTS_UPDATE, POLICY_PUT,
          POLICY_DELETE ->
        Permission.WRITE;
      case SECRET_SUBKEYS, SECRET_METADATA -> Permission.METADATA;
      case POLICY_GET, POLICY_HISTORY, POLICY_EXPLAIN -> Permission.READ;
      case SECRET_LIST, POLICY_LIST -> Permission.LIST;
      case ROTATION_REPORT, ROTATION_HOLDERS -> Permission.EXECUTE;
      case CIPHER_ENCRYPT, CIPHER_DECRYPT -> Permission.EXECUTE;
      case TRANSIT_ENCRYPT, TRANSIT_DECRYPT, TRANSIT_REWRAP, TRANSIT_DATA_KEY, TRANSIT_KEY_GET, TRANSIT_KEY_LIST,
          TRANSIT_KEY_CHANGE ->
        Permission.EXECUTE;
      case SECRET_IMPORT, POLICY_LINT, CIPHER_KEY_IMPORT, BOOTSTRAP_VERIFY, OPERATOR_SEAL, OPERATOR_UNSEAL,
          OPERATOR_ROTATE, Operation.COMPROMISE_CHECK, Operation.COMPROMISE_RECOVER,
          OPERATOR_RECOVER,
          OPERATOR_RESTORE, HOLDERS_LIST, HOLDERS_CHALLENGE, HOLDERS_CHANGE,
          MEMBERS_CHANGE, OPERATOR_TRANSFER, UPGRADE_CHECK, UPGRADE_FINALIZE, AUDIT_STORAGE_SET,
          IMPORT_RECEIPTS_GET, IMPORT_RECEIPTS_CHANGE,
          CLUSTER_READ, CHECKPOINT_READ, ENTRY_PROVE, LOG_READ, AUDIT_QUERY, INCIDENT_READ, INCIDENT_CHANGE,
          BACKUP_SAVE, BACKUP_RESTORE, BACKUP_DELETE, MOVE_START, MOVE_CANCEL, HEALTH_READ, SECRET_NAMES,
          CAPABILITIES_READ, WATCH, LOGIN,
          TOKEN_CHANGE, ACCESS_START, OFFLINE_COPY, TOKEN_REVOKE, ID_BLOCK, ID_UNBLOCK, BLOCKED_ID_LIST,
          LOGIN_OPTIONS, ISSUER_PUT, ISSUER_GET, ISSUER_LIST, ISSUER_DELETE, MOUNT_CHANGE, MOUNT_LIST,
          TRANSIT_KEY_IMPORT,
          TENANT_CREATE, TENANT_GET, TENANT_LIST, TENANT_UPDATE, TENANT_SUSPEND, TENANT_RESUME,
          TENANT_CLOSE, TENANT_OPEN, TENANT_BREAK_GLASS, TENANT_GRANTS, TENANT_RESTORE,
          SCOPE_UPDATE, SCOPE_LIST,
          TENANT_EXPORT, TENANT_IMPORT,
          TENANT_HOLD_KEY, TENANT_RETURN_KEY, TENANT_SHARD,
          TENANT_SEAL, TENANT_UNSEAL, TENANT_ERASE ->
        null;
    };
  }

  private static boolean targetsOneSecret(Operation operation) {
    return EnumSet.of(Operation.SECRET_PUT, Operation.SECRET_GET, Operation.SECRET_DELETE, Operation.SECRET_UNDELETE,
        Operation.SECRET_DESTROY, Operation.SECRET_METADATA, Operation.SECRET_METADATA_UPDATE, Operation.SECRET_SUBKEYS,
        Operation.ROTATION_REPORT, Operation.ROTATION_HOLDERS,
        Operation.SECRET_ID_CREATE, Operation.SECRET_ID_LIST, Operation.SECRET_ID_REVOKE)
        .contains(operation);
  }

  private static Optional<TransitAction> transitAction(Operation operation) {
    if (operation == Operation.TRANSIT_KEY_IMPORT) {
      return Optional.of(TransitAction.MANAGE);
    }
    return Arrays.stream(TransitAction.values()).filter(action -> Operation.of(action) == operation).findFirst();
  }

  /** No policy of the truth table names the transit paths, so none allows them. */
  private static boolean expectedForTransit(Subject subject, Operation operation, String tenant) {
    boolean isMetadata = operation == Operation.TRANSIT_KEY_GET || operation == Operation.TRANSIT_KEY_LIST;
    return subject.scope != null
        ? subject.scope.tenant().equals(tenant) && (isMetadata || !subject.scope.auditor())
        : subject.role == Role.SUPERUSER || (subject.role == Role.AUDITOR && isMetadata);
  }

  private static String resource(Operation operation, String tenant) {
    if (transitAction(operation).isPresent()) {
      return transitAction(operation).get().fullPath(tenant, "key");
    }
    if (targetsOneSecret(operation)) {
      return tenant.isEmpty() ? "db/creds" : "tenants/" + tenant + "/db/creds";
    }
    if (operation == Operation.POLICY_LINT && !tenant.isEmpty()) {
      return "tenants/" + tenant + "/" + ReservedPaths.ACL;
    }
    return isCipherOperation(operation)
        ? ReservedPaths.CIPHER
        : operation == Operation.SECRET_LIST ? ReservedPaths.SECRETS : ReservedPaths.ACL;
  }

  private static boolean isCipherOperation(Operation operation) {
    return operation == Operation.CIPHER_ENCRYPT || operation == Operation.CIPHER_DECRYPT;
  }

  /** A built-in role, the scope of a tenant, or neither. */
  private record Subject(@Nullable Role role, @Nullable Scope scope) {
    String id() {
      return role != null
          ? "spiffe://spike.ist" + role.path()
          : scope != null
              ? "spiffe://spike.ist/spike/pilot/scope/tenants/" + scope.tenant()
                  + (scope.auditor() ? "/role/auditor" : "")
              : WORKLOAD;
    }
  }

  /** Operations that anyone may start. Listings and watches authorize each name individually. */
  private static boolean isOpenToAll(Operation operation) {
    return operation == Operation.HEALTH_READ || operation == Operation.CHECKPOINT_READ
        || operation == Operation.SECRET_NAMES || operation == Operation.CAPABILITIES_READ
        || operation == Operation.WATCH || operation == Operation.OFFLINE_COPY
        || operation == Operation.LOGIN || operation == Operation.TOKEN_CHANGE || operation == Operation.ACCESS_START
        || operation == Operation.LOGIN_OPTIONS;
  }

  /** The read-only operations of auditors. */
  private static boolean isAudit(Operation operation) {
    return EnumSet.of(Operation.LOG_READ, Operation.ENTRY_PROVE, Operation.AUDIT_QUERY, Operation.TENANT_GET,
        Operation.TENANT_GRANTS, Operation.SCOPE_LIST, Operation.ISSUER_GET, Operation.ISSUER_LIST,
        Operation.MOUNT_LIST, Operation.INCIDENT_READ)
        .contains(operation);
  }

  private static boolean expectedInScope(Scope scope, Operation operation, String tenant, Policy policy) {
    if (isOpenToAll(operation) || isAudit(operation)) {
      return true;
    }
    if (isCipherOperation(operation)) {
      return !scope.auditor() && policy.tenant.isEmpty()
          && (policy.permission == Permission.EXECUTE || policy.permission == Permission.SUPER);
    }
    if (operation == Operation.POLICY_LINT) {
      // A request that names no tenant refers to the caller's own.
      return !scope.auditor() && (tenant.isEmpty() || tenant.equals(scope.tenant()));
    }
    if (EnumSet.of(Operation.TENANT_CLOSE, Operation.TENANT_OPEN, Operation.TENANT_SEAL, Operation.TENANT_HOLD_KEY,
        Operation.TENANT_RETURN_KEY, Operation.TENANT_SHARD, Operation.TENANT_RESTORE, Operation.TENANT_EXPORT,
        Operation.SCOPE_UPDATE, Operation.ISSUER_PUT, Operation.ISSUER_DELETE, Operation.MOUNT_CHANGE,
        Operation.TOKEN_REVOKE, Operation.INCIDENT_CHANGE)
        .contains(operation)) {
      return !scope.auditor();
    }
    boolean own = !targetsOneSecret(operation) || tenant.equals(scope.tenant());
    return own && (scope.auditor()
        ? EnumSet.of(Operation.SECRET_METADATA, Operation.POLICY_EXPLAIN, Operation.ROTATION_HOLDERS,
            Operation.SECRET_ID_LIST).contains(operation)
        : requiredPermission(operation) != null);
  }

  private static boolean expected(Subject subject, Operation operation, String tenant, Policy policy) {
    if (transitAction(operation).isPresent()) {
      return expectedForTransit(subject, operation, tenant);
    }
    if (subject.scope != null) {
      return expectedInScope(subject.scope, operation, tenant, policy);
    }
    Role role = subject.role;
    if (role == Role.AUDITOR) {
      return isAudit(operation) || isOpenToAll(operation)
          || EnumSet
              .of(Operation.CLUSTER_READ, Operation.TENANT_LIST, Operation.SECRET_METADATA, Operation.POLICY_EXPLAIN,
                  Operation.ROTATION_HOLDERS, Operation.SECRET_ID_LIST, Operation.HOLDERS_LIST,
                  Operation.BLOCKED_ID_LIST)
              .contains(operation);
    }
    if (isOpenToAll(operation)) {
      return true;
    }
    if (operation == Operation.BOOTSTRAP_VERIFY) {
      return role == Role.BOOTSTRAP;
    }
    if (operation == Operation.HOLDERS_LIST) {
      return role == Role.RECOVER || role == Role.SUPERUSER;
    }
    if (operation == Operation.OPERATOR_RECOVER || operation == Operation.HOLDERS_CHALLENGE
        || operation == Operation.HOLDERS_CHANGE) {
      return role == Role.RECOVER;
    }
    if (operation == Operation.OPERATOR_RESTORE || operation == Operation.BACKUP_RESTORE) {
      return role == Role.RESTORE;
    }
    if (role == Role.SUPERUSER || role == Role.LITE && isCipherOperation(operation)) {
      return true;
    }
    Permission required = requiredPermission(operation);
    boolean permits = required != null && (policy.permission == required || policy.permission == Permission.SUPER
        || (policy.permission == Permission.WRITE
            && EnumSet.of(Permission.PUT, Permission.DELETE, Permission.UNDELETE).contains(required))
        || (policy.permission == Permission.READ
            && EnumSet.of(Permission.METADATA, Permission.GET).contains(required)));
    boolean reaches = policy.tenant.isEmpty() || targetsOneSecret(operation) && policy.tenant.equals(tenant);
    return permits && reaches && role != Role.LITE;
  }

  @Test
  void everyRoleOperationAndPolicyCombinationGivesExpectedDecision() {
    Roles roles = Roles.from(Map.of());
    List<Subject> callers = new ArrayList<>(List.of(new Subject(null, null)));
    Arrays.stream(Role.values()).forEach(role -> callers.add(new Subject(role, null)));
    for (String tenant : List.of("pepsi", "coke")) {
      callers.add(new Subject(null, new Scope("tenants/" + tenant, false)));
      callers.add(new Subject(null, new Scope("tenants/" + tenant, true)));
    }
    List<Policy> policies = new ArrayList<>(List.of(new Policy("", null)));
    for (String tenant : TENANTS.keySet()) {
      Arrays.stream(Permission.values()).forEach(permission -> policies.add(new Policy(tenant, permission)));
    }
    int cells = 0;
    int allowed = 0;
    for (Policy policy : policies) {
      Authorizer authorizer = new Authorizer(roles, lookupWith(policy), _ -> Optional.empty());
      for (Subject subject : callers) {
        for (Operation operation : Operation.values()) {
          for (String tenant : TENANTS.keySet()) {
            Access access = new Access(principal(subject.id()), operation, resource(operation, tenant));
            AuthorizationDecision decision = authorizer.authorize(access, LogState.EMPTY);
            assertThat(decision instanceof AuthorizationDecision.Allowed)
                .as("%s, %s of '%s' under %s", subject, operation, tenant, policy)
                .isEqualTo(expected(subject, operation, tenant, policy));
            cells++;
            allowed += decision instanceof AuthorizationDecision.Allowed ? 1 : 0;
          }
        }
      }
    }
    assertThat(cells).isEqualTo(31 * (9 + 4) * Operation.values().length * 3);
    assertThat(allowed).isBetween(cells / 10, cells / 2);
    System.out
        .println("truth table of authorization: " + cells + " cells, " + allowed + " of them allowed, none wrong");
  }

  private static Authorizer.PolicyLookup lookupWith(Policy policy) {
    ActivePolicies policies = new ActivePolicies();
    if (policy.permission != null) {
      ActivePolicy active = new ActivePolicy("p", 1, 1, 1, 1, new PolicyText("^spiffe://spike\\.ist/.*$",
          "^.*$|^spike/system/acl$", List.of(policy.permission),
          policy.tenant.isEmpty() ? PatternForm.FULL : PatternForm.INNER));
      policies.set(TENANTS.getOrDefault(policy.tenant, -1), PolicySet.of(policy.tenant, List.of(active)));
    }
    return (caller, path, required) -> policies.findAllowingPolicy(caller, path,
        TENANTS.entrySet().stream().filter(t -> path.startsWith("tenants/" + t.getKey() + "/")).findFirst()
            .map(Map.Entry::getValue).orElse(0),
        required, () -> 0);
  }

  @Test
  void policyCannotGrantTenantAdminAccessOutsideTenant() {
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), lookupWith(new Policy("", Permission.SUPER)),
        _ -> Optional.empty());
    for (boolean auditor : new boolean[]{false, true}) {
      SpiffeId peer = SpiffeId.parse(new Subject(null, new Scope("tenants/pepsi", auditor)).id());
      for (String path : List.of("db", "tenants/pepsi-archive/db", "tenants/coke/db", "tenants/pepsi",
          "tenants/Pepsi/db",
          ReservedPaths.ACL, ReservedPaths.SECRETS, ReservedPaths.CIPHER, "tenants/pepsi/db")) {
        Access access = new Access(authorizer.principal(peer), Operation.SECRET_GET, path);
        boolean own = !auditor && path.equals("tenants/pepsi/db");
        assertThat(authorizer.authorize(access, LogState.EMPTY)).as("%s of %s", path, peer)
            .isEqualTo(own
                ? new AuthorizationDecision.Allowed("scope tenants/pepsi")
                : new AuthorizationDecision.Denied("outside scope tenants/pepsi" + (auditor ? "/role/auditor" : ""),
                    true));
        assertThat(authorizer.authorizeWith(Permission.SUPER, access) instanceof AuthorizationDecision.Allowed)
            .isEqualTo(own);
        Access listed = new Access(authorizer.principal(peer), Operation.SECRET_LIST, path);
        assertThat(authorizer.authorize(listed, LogState.EMPTY) instanceof AuthorizationDecision.Allowed)
            .as("the name %s", path)
            .isEqualTo(own || !auditor && path.equals(ReservedPaths.SECRETS));
      }
    }
  }

  /** A new operation is denied to nested scopes until its service enforces them. */
  @Test
  void folderAdminNeverHasMoreAccessThanTenantAdmin() {
    for (Policy policy : List.of(new Policy("", null), new Policy("", Permission.SUPER),
        new Policy("pepsi", Permission.SUPER))) {
      Authorizer authorizer = new Authorizer(Roles.from(Map.of()), lookupWith(policy), _ -> Optional.empty());
      for (String role : List.of("", "/role/auditor")) {
        Principal whole = principal("spiffe://spike.ist/spike/pilot/scope/tenants/pepsi" + role);
        Principal nested = principal("spiffe://spike.ist/spike/pilot/scope/tenants/pepsi/db" + role);
        for (Operation operation : Operation.values()) {
          for (String resource : List.of("tenants/pepsi/db/creds", "tenants/pepsi/dbs/creds", "tenants/coke/db/creds",
              "db/creds",
              ReservedPaths.ACL, ReservedPaths.SECRETS, ReservedPaths.CIPHER)) {
            boolean allowed = authorizer.authorize(new Access(nested, operation, resource),
                LogState.EMPTY) instanceof AuthorizationDecision.Allowed;
            boolean allowedForTenant = authorizer.authorize(new Access(whole, operation, resource),
                LogState.EMPTY) instanceof AuthorizationDecision.Allowed;
            assertThat(allowed && !allowedForTenant).as("%s of %s", operation, resource).isFalse();
            if (operation.targetsOneSecret()) {
              assertThat(allowed).isEqualTo(allowedForTenant && resource.equals("tenants/pepsi/db/creds"));
            } else if (resource.equals(ReservedPaths.CIPHER) && isCipherOperation(operation)) {
              assertThat(allowed).isFalse();
            }
          }
        }
      }
    }
  }

  @Test
  void adminIdWithInvalidScopeIsDeniedDespitePolicies() {
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), lookupWith(new Policy("", Permission.SUPER)),
        _ -> Optional.empty());
    for (String path : List.of("pepsi/role/superuser", "pepsi/role/auditr", "Pepsi", "pepsi_2")) {
      SpiffeId peer = SpiffeId.parse("spiffe://spike.ist/spike/pilot/scope/tenants/" + path);
      for (Operation operation : Operation.values()) {
        boolean open = isOpenToAll(operation);
        for (String tenant : TENANTS.keySet()) {
          assertThat(
              authorizer.authorize(new Access(authorizer.principal(peer), operation, resource(operation, tenant)),
                  LogState.EMPTY))
              .as("%s, %s of '%s'", path, operation, tenant)
              .isInstanceOf(open ? AuthorizationDecision.Allowed.class : AuthorizationDecision.Denied.class);
        }
      }
    }
  }

  @Test
  void superPermissionRequiresSuperuserRoleOrPolicyGrantingIt() {
    Roles roles = Roles.from(Map.of());
    Access access = new Access(principal(WORKLOAD), Operation.SECRET_GET, "db");
    for (Permission permission : Permission.values()) {
      assertThat(
          new Authorizer(roles, lookupWith(new Policy("", permission)), _ -> Optional.empty())
              .authorizeWith(Permission.SUPER, access))
          .isInstanceOf(permission == Permission.SUPER
              ? AuthorizationDecision.Allowed.class
              : AuthorizationDecision.Denied.class);
    }
    Access pilot = new Access(principal("spiffe://spike.ist" + Role.SUPERUSER.path()), Operation.SECRET_GET, "db");
    assertThat(new Authorizer(roles, (_, _, _) -> Optional.empty(), _ -> Optional.empty())
        .authorizeWith(Permission.SUPER, pilot))
        .isInstanceOf(AuthorizationDecision.Allowed.class);
  }

  @Test
  void encryptionOnlyRoleMayOnlyEncryptAndDecrypt() {
    SpiffeId lite = SpiffeId.parse("spiffe://spike.ist" + Role.LITE.path());
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    for (Permission required : Permission.values()) {
      for (String path : List.of(ReservedPaths.CIPHER, ReservedPaths.CIPHER + "/", "db")) {
        assertThat(
            authorizer.withPolicies(lookupWith(new Policy("", Permission.SUPER))).authorizeWith(required,
                new Access(authorizer.principal(lite), Operation.SECRET_GET, path)))
            .isInstanceOf(required == Permission.EXECUTE && path.equals(ReservedPaths.CIPHER)
                ? AuthorizationDecision.Allowed.class
                : AuthorizationDecision.Denied.class);
      }
    }
  }

  @Test
  void decisionNamesPolicyOrMissingPermission() {
    Access access = new Access(principal(WORKLOAD), Operation.SECRET_GET, "db");
    Roles roles = Roles.from(Map.of());
    assertThat(
        new Authorizer(roles, lookupWith(new Policy("", Permission.READ)), _ -> Optional.empty()).authorize(access,
            LogState.EMPTY))
        .isEqualTo(new AuthorizationDecision.Allowed("policy p version 1"));
    assertThat(
        new Authorizer(roles, lookupWith(new Policy("", Permission.WRITE)), _ -> Optional.empty()).authorize(access,
            LogState.EMPTY))
        .isEqualTo(new AuthorizationDecision.Denied("no policy allows read", false));
  }
}
