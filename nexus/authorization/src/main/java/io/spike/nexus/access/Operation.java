package io.spike.nexus.access;

import static io.spike.nexus.access.Operation.ScopedRoles.AS_OTHERS;
import static io.spike.nexus.access.Operation.ScopedRoles.NOBODY;
import static io.spike.nexus.access.Operation.ScopedRoles.PILOT;
import static io.spike.nexus.access.Operation.ScopedRoles.PILOT_AND_AUDITOR;
import static io.spike.nexus.access.Operation.Trait.AS_OF;
import static io.spike.nexus.access.Operation.Trait.NESTED_SCOPES;
import static io.spike.nexus.access.Operation.Trait.ONE_SECRET;
import static io.spike.nexus.access.Operation.Trait.TRANSIT;
import static io.spike.nexus.access.Operation.Trait.UNRECORDED;
import static io.spike.nexus.access.Operation.Trait.VALUES;
import static io.spike.nexus.access.RequiredPermissions.policy;
import static io.spike.nexus.access.RequiredPermissions.role;

import io.spike.identity.Role;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.Tenant;
import io.spike.store.transit.TransitAction;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * The operations that a caller can request. Each has its audit name, its required permissions, the roles that may use
 * it within a {@link Scope}, and its traits. A Keeper is a server that holds one shard of the root key. A pilot is the
 * administrator of a tenant, or of a folder in one.
 */
public enum Operation {
  /** Write a new version of a secret. */
  SECRET_PUT("secret put", policy(Permission.PUT), PILOT, ONE_SECRET),
  /** Read the values of a version. */
  SECRET_GET("secret get", policy(Permission.GET), PILOT, ONE_SECRET, AS_OF),
  /** Declare a copy of secrets for outages. Each secret is authorized and recorded as a read. */
  OFFLINE_COPY("offline copy", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Read the key names of a version, without their values. */
  SECRET_SUBKEYS("secret subkeys", policy(Permission.METADATA), PILOT, ONE_SECRET),
  /** Soft-delete versions. */
  SECRET_DELETE("secret delete", policy(Permission.DELETE), PILOT, ONE_SECRET),
  /** Restore deleted versions. */
  SECRET_UNDELETE("secret undelete", policy(Permission.UNDELETE), PILOT, ONE_SECRET),
  /** Permanently remove the values of versions. */
  SECRET_DESTROY("secret destroy", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** List all paths. */
  SECRET_LIST("secret list", policy(Permission.LIST), PILOT, NESTED_SCOPES, AS_OF),
  /** List the paths that the caller may see; each is authorized separately. */
  SECRET_NAMES("secret names", RequiredPermissions.NOTHING, AS_OTHERS, AS_OF),
  /** Read version numbers and timestamps. */
  SECRET_METADATA("secret metadata", policy(Permission.METADATA, Role.AUDITOR), PILOT_AND_AUDITOR, ONE_SECRET, AS_OF),
  /** Update a secret's metadata: custom metadata, limits and version expiry. */
  SECRET_METADATA_UPDATE("secret terms", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Report the progress of a secret's rotation. */
  ROTATION_REPORT("rotation report", policy(Permission.EXECUTE), PILOT, ONE_SECRET),
  /** List the readers that may still use a secret's previous credential. */
  ROTATION_HOLDERS("rotation holders", policy(Permission.EXECUTE, Role.AUDITOR), PILOT_AND_AUDITOR, ONE_SECRET),
  /** Update the metadata defaults for all secrets of a tenant. */
  TENANT_DEFAULTS_UPDATE("tenant terms", policy(Permission.WRITE), PILOT),
  /** Create, change or delete a mount alias. It selects the values that Vault's clients read and write. */
  MOUNT_CHANGE("mount change", role(Role.SUPERUSER), PILOT, VALUES),
  /** List mount aliases with their folders. */
  MOUNT_LIST("mount list", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** Import a secret version from another deployment. */
  SECRET_IMPORT("secret import", role(Role.SUPERUSER), NOBODY, VALUES),
  /** Create a policy or replace its text. */
  POLICY_PUT("policy put", policy(Permission.WRITE), PILOT, NESTED_SCOPES),
  /** Read a policy. */
  POLICY_GET("policy get", policy(Permission.READ), PILOT, NESTED_SCOPES, AS_OF),
  /** Delete a policy. */
  POLICY_DELETE("policy delete", policy(Permission.WRITE), PILOT, NESTED_SCOPES),
  /** Read when a policy was written and deleted, and by whom. */
  POLICY_HISTORY("policy history", policy(Permission.READ), PILOT, NESTED_SCOPES),
  /** List all policies. */
  POLICY_LIST("policy list", policy(Permission.LIST), PILOT, NESTED_SCOPES, AS_OF),
  /** Explain whether any identity may perform an action. */
  POLICY_EXPLAIN("policy explain", policy(Permission.READ, Role.AUDITOR), PILOT_AND_AUDITOR, NESTED_SCOPES, AS_OF),
  /** Check policies for likely mistakes. Responses reveal secret paths. */
  POLICY_LINT("policy lint", role(Role.SUPERUSER), PILOT, NESTED_SCOPES),
  /** Start the access of an on-demand grant. The service finds the grant that allows it. */
  ACCESS_START("access start", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Encrypt with the cipher key of the caller's tenant. */
  CIPHER_ENCRYPT("cipher encrypt", policy(Permission.EXECUTE), AS_OTHERS),
  /** Decrypt with the cipher keys of the caller's tenant. */
  CIPHER_DECRYPT("cipher decrypt", policy(Permission.EXECUTE), AS_OTHERS),
  /** Import another deployment's key into a tenant's cipher, for decryption. */
  CIPHER_KEY_IMPORT("cipher key import", role(Role.SUPERUSER), NOBODY),
  /** Encrypt with a transit key. */
  TRANSIT_ENCRYPT("transit encrypt", policy(Permission.EXECUTE), PILOT, TRANSIT),
  /** Decrypt with a transit key. */
  TRANSIT_DECRYPT("transit decrypt", policy(Permission.EXECUTE), PILOT, TRANSIT),
  /** Re-encrypt a ciphertext with another version of its transit key, without seeing the plaintext. */
  TRANSIT_REWRAP("transit rewrap", policy(Permission.EXECUTE), PILOT, TRANSIT),
  /** Generate a data key and encrypt it with a transit key. */
  TRANSIT_DATA_KEY("transit datakey", policy(Permission.EXECUTE), PILOT, TRANSIT),
  /** Read a transit key's settings and version numbers. */
  TRANSIT_KEY_GET("transit key get", policy(Permission.EXECUTE, Role.AUDITOR), PILOT_AND_AUDITOR, TRANSIT),
  /** List the names of transit keys. */
  TRANSIT_KEY_LIST("transit key list", policy(Permission.EXECUTE, Role.AUDITOR), PILOT_AND_AUDITOR, TRANSIT),
  /** Create, rotate, configure, trim or delete a transit key. */
  TRANSIT_KEY_CHANGE("transit key change", policy(Permission.EXECUTE), PILOT, TRANSIT),
  /** Supply a transit key's material. No policy grants it, because whoever knows the material can decrypt without a record. */
  TRANSIT_KEY_IMPORT("transit key import", role(Role.SUPERUSER), PILOT, TRANSIT, VALUES),
  /** Prove that the cluster holds a root key, and so initialize it. */
  BOOTSTRAP_VERIFY("bootstrap verify", role(Role.BOOTSTRAP), NOBODY),
  /** Make all nodes wipe their keys. */
  OPERATOR_SEAL("operator seal", role(Role.SUPERUSER), NOBODY),
  /** Let nodes fetch the root key from the Keepers again. */
  OPERATOR_UNSEAL("operator unseal", role(Role.SUPERUSER), NOBODY),
  /** Rotate a key. */
  OPERATOR_ROTATE("operator rotate", role(Role.SUPERUSER), NOBODY),
  /** Plans a recovery from a compromise, or reads its progress. */
  COMPROMISE_CHECK("compromise check", role(Role.SUPERUSER), NOBODY),
  /** Ends all tokens, and replaces the root, tenant and cipher keys. */
  COMPROMISE_RECOVER("compromise recover", role(Role.SUPERUSER), NOBODY),
  /** Get all recovery shards, and so the root key. */
  OPERATOR_RECOVER("operator recover", role(Role.RECOVER), NOBODY),
  /** List the holders of recovery shards. */
  HOLDERS_LIST("holders list", role(Role.RECOVER, Role.SUPERUSER, Role.AUDITOR), NOBODY),
  /** Get a challenge for a holder. */
  HOLDERS_CHALLENGE("holders challenge", role(Role.RECOVER), NOBODY),
  /** Choose who receives shards of this and every later root key. */
  HOLDERS_CHANGE("holders change", role(Role.RECOVER), NOBODY),
  /** Submit a recovery shard. Each is audited, because the restore may never complete. */
  OPERATOR_RESTORE("operator restore", role(Role.RESTORE), NOBODY),
  /** Create a tenant. */
  TENANT_CREATE("tenant create", role(Role.SUPERUSER), NOBODY),
  /** Read a tenant's details. */
  TENANT_GET("tenant get", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** List all tenants. */
  TENANT_LIST("tenant list", role(Role.SUPERUSER, Role.AUDITOR), NOBODY),
  /** Change limits and labels of a tenant. */
  TENANT_UPDATE("tenant update", role(Role.SUPERUSER), NOBODY),
  /** Change the limits of a scope; for administrators of a wider scope. */
  SCOPE_UPDATE("tenant part update", role(Role.SUPERUSER), PILOT, NESTED_SCOPES),
  /** List the limits and usage of a tenant's scopes. */
  SCOPE_LIST("tenant part list", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, NESTED_SCOPES),
  /** Suspend a tenant, rejecting its reads and writes. */
  TENANT_SUSPEND("tenant suspend", role(Role.SUPERUSER), NOBODY),
  /** Resume a suspended tenant. */
  TENANT_RESUME("tenant resume", role(Role.SUPERUSER), NOBODY),
  /** Close a tenant's values to superusers. */
  TENANT_CLOSE("tenant close", role(Role.SUPERUSER), PILOT),
  /** Reopen a tenant's values to superusers; only its own pilot can. */
  TENANT_OPEN("tenant open", role(Role.SUPERUSER), PILOT),
  /** Give superusers temporary access to a closed tenant's values, with a reason. */
  TENANT_BREAK_GLASS("tenant break-glass", role(Role.SUPERUSER), NOBODY),
  /** List break-glass periods. */
  TENANT_GRANTS("tenant grants", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** Restore a tenant's secrets to an earlier state. */
  TENANT_RESTORE("tenant restore", role(Role.SUPERUSER), PILOT, NESTED_SCOPES, VALUES),
  /** Export a tenant with all its secrets, encrypted for another cluster. */
  TENANT_EXPORT("tenant export", role(Role.SUPERUSER), PILOT, VALUES),
  /** Import a tenant from another cluster. */
  TENANT_IMPORT("tenant import", role(Role.SUPERUSER), NOBODY),
  /** Read the fingerprints of what imports wrote. */
  IMPORT_RECEIPTS_GET("import receipts get", role(Role.SUPERUSER), NOBODY),
  /** Change them. */
  IMPORT_RECEIPTS_CHANGE("import receipts change", role(Role.SUPERUSER), NOBODY),
  /** Add or remove a voter. */
  MEMBERS_CHANGE("members change", role(Role.SUPERUSER), NOBODY),
  /** Transfer leadership to another node. */
  OPERATOR_TRANSFER("operator transfer", role(Role.SUPERUSER), NOBODY),
  /** Find the policies and issuers of all tenants that an upgrade affects. */
  UPGRADE_CHECK("upgrade check", role(Role.SUPERUSER), NOBODY),
  /** Raise the feature level despite a hold. */
  UPGRADE_FINALIZE("feature level raised", role(Role.SUPERUSER), NOBODY),
  /** Download a full backup, which cannot be decrypted without the root key. */
  BACKUP_SAVE("backup save", role(Role.SUPERUSER), NOBODY),
  /** Delete another history's scheduled backups. */
  BACKUP_DELETE("backup delete", role(Role.SUPERUSER), NOBODY),
  /** Freeze the cluster for a planned move. */
  MOVE_START("move start", role(Role.SUPERUSER), NOBODY),
  /** End that freeze. */
  MOVE_CANCEL("move cancel", role(Role.SUPERUSER), NOBODY),
  /** Restore a backup into an empty cluster. */
  BACKUP_RESTORE("backup restore", role(Role.RESTORE), NOBODY),
  /** Make all nodes wipe a tenant's keys. Its own pilot may do this if it has a tenant-held key. */
  TENANT_SEAL("tenant seal", role(Role.SUPERUSER), PILOT),
  /** Unseal a tenant. */
  TENANT_UNSEAL("tenant unseal", role(Role.SUPERUSER), NOBODY),
  /** Switch to a tenant-held key, whose shards the key holders keep. */
  TENANT_HOLD_KEY("tenant hold-key", role(Role.SUPERUSER), PILOT),
  /** Switch back from a tenant-held key to the root key. */
  TENANT_RETURN_KEY("tenant return-key", role(Role.SUPERUSER), PILOT),
  /** Submit a shard of a tenant-held key. */
  TENANT_SHARD("tenant shard", role(Role.SUPERUSER), PILOT),
  /** Permanently erase a tenant. */
  TENANT_ERASE("tenant erase", role(Role.SUPERUSER), NOBODY),
  /** Read the status of nodes and Keepers. */
  CLUSTER_READ("cluster read", role(Role.SUPERUSER, Role.AUDITOR), NOBODY, UNRECORDED),
  /** Get a signed tree head or one of the cluster's public keys; neither reveals the log's content. */
  CHECKPOINT_READ("checkpoint read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED),
  /** Get an inclusion proof, with names decrypted, or a consistency proof. */
  ENTRY_PROVE("entry prove", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, NESTED_SCOPES, UNRECORDED),
  /** Read log entries, with names decrypted. */
  LOG_READ("log read", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, NESTED_SCOPES, UNRECORDED),
  /** Run an audit query. */
  AUDIT_QUERY("audit query", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, AS_OF),
  /** List incidents, or scan one. */
  INCIDENT_READ("incident read", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** Open, resolve or close an incident, or acknowledge a gap. */
  INCIDENT_CHANGE("incident change", role(Role.SUPERUSER), PILOT),
  /** Set the audit log's size limit and archive. */
  AUDIT_STORAGE_SET("storage configured", role(Role.SUPERUSER), NOBODY),
  /** Get a token for an authenticated identity. */
  LOGIN("login", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Read an issuer's settings for interactive login. */
  LOGIN_OPTIONS("login options", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED),
  /** Create or replace a trusted issuer. */
  ISSUER_PUT("issuer put", role(Role.SUPERUSER), PILOT),
  /** Read a trusted issuer. */
  ISSUER_GET("issuer get", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, AS_OF),
  /** List trusted issuers. */
  ISSUER_LIST("issuer list", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** Delete a trusted issuer. */
  ISSUER_DELETE("issuer delete", role(Role.SUPERUSER), PILOT),
  /** Create a secret ID of an AppRole role. Like the next two, it is authorized as if the role's path were a secret's. */
  SECRET_ID_CREATE("secret-id create", policy(Permission.PUT), PILOT, ONE_SECRET),
  /** Read a role ID, and the details of secret IDs. */
  SECRET_ID_LIST("secret-id list", policy(Permission.READ, Role.AUDITOR), PILOT_AND_AUDITOR, ONE_SECRET),
  /** Revoke a secret ID. */
  SECRET_ID_REVOKE("secret-id revoke", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Renew or revoke one token, which the caller holds or names by its accessor. */
  TOKEN_CHANGE("token change", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Revoke all tokens of a SPIFFE ID or a login. */
  TOKEN_REVOKE("token revoke", role(Role.SUPERUSER), PILOT),
  /** Block a SPIFFE ID. It then loses access to all tenants, so no pilot may do this. */
  ID_BLOCK("id block", role(Role.SUPERUSER), NOBODY),
  /** Lift the block of a SPIFFE ID. */
  ID_UNBLOCK("id unblock", role(Role.SUPERUSER), NOBODY),
  /** List the blocked SPIFFE IDs. */
  BLOCKED_ID_LIST("blocked-id list", role(Role.SUPERUSER, Role.AUDITOR), NOBODY, AS_OF),
  /** Read what an API offers, and the caller's own capabilities. */
  CAPABILITIES_READ("capabilities read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED),
  /** Watch for changes; each change is authorized separately. */
  WATCH("watch", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Read one node's state. */
  HEALTH_READ("health read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED);

  /** Which scoped roles may perform the operation within their scope, regardless of policies. */
  enum ScopedRoles {
    /** No scoped role. */
    NOBODY,
    /** The scope's pilot. */
    PILOT,
    /** The scope's pilot and auditor. */
    PILOT_AND_AUDITOR,
    /** Anyone who could perform it without a scope. */
    AS_OTHERS
  }

  /** Other properties of an operation. */
  enum Trait {
    /**
     * The resource is a secret's path, whatever it looks like. Without this trait, the resource stands for the
     * operation.
     */
    ONE_SECRET,
    /**
     * Available to callers scoped to less than a tenant, because its service enforces {@link Scope#covers}. Implied by
     * {@code ONE_SECRET}.
     */
    NESTED_SCOPES,
    /** The resource is the full path of a {@link TransitAction}, which selects the tenant. */
    TRANSIT,
    /** Can be requested as of an earlier time. */
    AS_OF,
    /**
     * A superuser operation that reads or changes values. In a tenant closed to superusers, it needs a break-glass
     * grant.
     */
    VALUES,
    /**
     * Responses reveal no stored data, so they get an access record only if they {@linkplain
     * io.spike.nexus.call.AuditDetails#setNamesDecrypted() decrypted names}.
     */
    UNRECORDED
  }

  private final String auditName;
  private final RequiredPermissions requiredPermissions;
  private final ScopedRoles scopedRoles;
  private final boolean targetsOneSecret;
  private final boolean isTransit;
  private final boolean allowsNestedScopes;
  private final boolean supportsAsOf;
  private final boolean recorded;
  private final boolean accessesValues;

  Operation(String auditName, RequiredPermissions requiredPermissions, ScopedRoles scopedRoles, Trait... traits) {
    this.auditName = auditName;
    this.requiredPermissions = requiredPermissions;
    this.scopedRoles = scopedRoles;
    Set<Trait> all = Set.of(traits);
    this.targetsOneSecret = all.contains(ONE_SECRET);
    this.allowsNestedScopes = targetsOneSecret || all.contains(NESTED_SCOPES);
    this.isTransit = all.contains(TRANSIT);
    this.supportsAsOf = all.contains(AS_OF);
    this.recorded = !all.contains(UNRECORDED);
    this.accessesValues = all.contains(VALUES);
  }

  /** The permission that a policy must grant for it; empty if no policy can allow it. */
  public Optional<Permission> permission() {
    return Optional.ofNullable(requiredPermissions.permission());
  }

  /** The same for the operation with this audit name; empty also if the name is unknown. */
  public static Optional<Permission> permission(String auditName) {
    return findByAuditName(auditName).flatMap(Operation::permission);
  }

  /** Finds an operation by its name in endpoint declarations and audit records. */
  public static Optional<Operation> findByAuditName(String auditName) {
    return Arrays.stream(values()).filter(operation -> operation.auditName.equals(auditName)).findFirst();
  }

  public static Operation of(TransitAction action) {
    return switch (action) {
      case ENCRYPT -> TRANSIT_ENCRYPT;
      case DECRYPT -> TRANSIT_DECRYPT;
      case REWRAP -> TRANSIT_REWRAP;
      case PLAINTEXT_DATA_KEY, WRAPPED_DATA_KEY -> TRANSIT_DATA_KEY;
      case READ -> TRANSIT_KEY_GET;
      case LIST -> TRANSIT_KEY_LIST;
      case MANAGE -> TRANSIT_KEY_CHANGE;
    };
  }

  RequiredPermissions requiredPermissions() {
    return requiredPermissions;
  }

  ScopedRoles scopedRoles() {
    return scopedRoles;
  }

  /** Whether it depends on the tenant's state. Administration and auditing do not. */
  boolean dependsOnTenantState() {
    return requiredPermissions.permission() != null;
  }

  /** Whether a tenant in this state serves it. A suspended one still refuses every write that could widen access. */
  public boolean isServedIn(Tenant.State state) {
    return state == Tenant.State.ACTIVE || (state == Tenant.State.SUSPENDED && isNeededToRevoke());
  }

  /** Whether it takes access away, or finds what to take away. */
  public boolean isNeededToRevoke() {
    return switch (this) {
      case POLICY_PUT, POLICY_GET, POLICY_DELETE, POLICY_HISTORY, POLICY_LIST, POLICY_EXPLAIN, ISSUER_PUT, ISSUER_GET,
          ISSUER_LIST, ISSUER_DELETE, SECRET_ID_LIST, SECRET_ID_REVOKE, TOKEN_REVOKE ->
        true;
      default -> false;
    };
  }

  /** Whether it is routine work that goes through the fair queue. Operator and audit requests bypass the queue. */
  public boolean usesFairQueue() {
    return requiredPermissions.permission() != null || this == SECRET_NAMES || this == OFFLINE_COPY;
  }

  /**
   * Whether it is refused while the disks have no room even for reads: the traffic of workloads, and bulk writes. Removing
   * data, revoking access and administration are not.
   */
  public boolean needsDiskSpace() {
    return switch (this) {
      case SECRET_DELETE, SECRET_DESTROY, SECRET_ID_LIST, SECRET_ID_REVOKE -> false;
      case SECRET_LIST, SECRET_NAMES, WATCH, CIPHER_ENCRYPT, CIPHER_DECRYPT, SECRET_IMPORT, TENANT_CREATE,
          TENANT_IMPORT, TENANT_RESTORE, ACCESS_START, OFFLINE_COPY ->
        true;
      default -> targetsOneSecret || isTransit;
    };
  }

  /**
   * Whether it is served while the feature level is below the floor, beside the routes that a sealed node serves. A frozen
   * cluster cannot raise its level, so its move must be canceled.
   */
  public boolean isServedBelowFloor() {
    return switch (this) {
      case CLUSTER_READ, MEMBERS_CHANGE, OPERATOR_TRANSFER, UPGRADE_CHECK, UPGRADE_FINALIZE, MOVE_CANCEL -> true;
      default -> false;
    };
  }

  /** Whether an overloaded node may drop the response and let the client retry: it is routine, read-only work. */
  public boolean maySkipResponse() {
    return usesFairQueue() && permission().filter(Permission.WRITE::includes).isEmpty() && this != ROTATION_REPORT
        && this != TRANSIT_KEY_CHANGE;
  }

  boolean targetsOneSecret() {
    return targetsOneSecret;
  }

  /** Whether its resource is a full path that selects the tenant, even if that is the system tenant. */
  boolean targetsOnePath() {
    return targetsOneSecret || isTransit;
  }

  /** Whether its resource is a path among a tenant's secrets or transit actions. */
  boolean targetsSecretPath() {
    return targetsOnePath() || this == SECRET_LIST || this == TENANT_DEFAULTS_UPDATE;
  }

  /** Whether a superuser needs a grant for it in a tenant that is closed to operators. */
  boolean accessesValues() {
    return accessesValues;
  }

  /** Whether the pilot or auditor of a scope smaller than a tenant may request it. */
  boolean allowsNestedScopes() {
    return allowsNestedScopes;
  }

  /** Whether it can be requested as of an earlier time. */
  public boolean supportsAsOf() {
    return supportsAsOf;
  }

  /** Whether every authorized request gets an access record. */
  public boolean isRecorded() {
    return recorded;
  }

  /** The name in audit entries; must never change. */
  public String auditName() {
    return auditName;
  }
}
