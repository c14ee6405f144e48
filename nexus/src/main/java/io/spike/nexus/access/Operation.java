package io.spike.nexus.access;

import static io.spike.nexus.access.Operation.Scoped.AS_OTHERS;
import static io.spike.nexus.access.Operation.Scoped.NOBODY;
import static io.spike.nexus.access.Operation.Scoped.PILOT;
import static io.spike.nexus.access.Operation.Scoped.PILOT_AND_AUDITOR;
import static io.spike.nexus.access.Operation.Trait.AS_OF;
import static io.spike.nexus.access.Operation.Trait.ONE_SECRET;
import static io.spike.nexus.access.Operation.Trait.PARTS;
import static io.spike.nexus.access.Operation.Trait.UNRECORDED;
import static io.spike.nexus.access.Operation.Trait.VALUES;
import static io.spike.nexus.access.RequiredPermissions.policy;
import static io.spike.nexus.access.RequiredPermissions.role;

import io.spike.identity.Role;
import io.spike.store.policy.Permission;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * What a caller may ask for, with all that authorization and the record know of it: the word that audit entries hold, what one
 * must have, what those may do with it who are confined to a {@link Scope}, and its traits.
 */
public enum Operation {
  /** Write a new version of a secret. */
  SECRET_PUT("secret put", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Read the values of a version. */
  SECRET_GET("secret get", policy(Permission.READ), PILOT, ONE_SECRET, AS_OF),
  /** Read the key names of a version, without their values. */
  SECRET_SUBKEYS("secret subkeys", policy(Permission.READ), PILOT, ONE_SECRET),
  /** Hide versions. */
  SECRET_DELETE("secret delete", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Bring hidden versions back. */
  SECRET_UNDELETE("secret undelete", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Remove the values of versions for good. */
  SECRET_DESTROY("secret destroy", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Learn all paths. */
  SECRET_LIST("secret list", policy(Permission.LIST), PILOT, PARTS, AS_OF),
  /** Learn those paths that one may see: each is judged by itself. */
  SECRET_NAMES("secret names", RequiredPermissions.NOTHING, AS_OTHERS, AS_OF),
  /** Read times and numbers of versions. */
  SECRET_METADATA("secret metadata", policy(Permission.READ, Role.AUDITOR), PILOT_AND_AUDITOR, ONE_SECRET, AS_OF),
  /** Say what holds for a secret besides its versions: labels, limits, how long versions last. */
  SECRET_TERMS("secret terms", policy(Permission.WRITE), PILOT, ONE_SECRET),
  /** Say the same of all secrets of a tenant. */
  TENANT_TERMS("tenant terms", policy(Permission.WRITE), PILOT),
  /** Take a version of a secret over from another deployment. */
  SECRET_IMPORT("secret import", role(Role.SUPERUSER), NOBODY, VALUES),
  /** Create a policy or replace its text. */
  POLICY_PUT("policy put", policy(Permission.WRITE), PILOT, PARTS),
  /** Read a policy. */
  POLICY_GET("policy get", policy(Permission.READ), PILOT, PARTS, AS_OF),
  /** End a policy. */
  POLICY_DELETE("policy delete", policy(Permission.WRITE), PILOT, PARTS),
  /** Learn when a policy was written and deleted, and by whom. */
  POLICY_HISTORY("policy history", policy(Permission.READ), PILOT, PARTS),
  /** Learn all policies. */
  POLICY_LIST("policy list", policy(Permission.LIST), PILOT, PARTS, AS_OF),
  /** Ask whether anybody may do anything, and why. */
  POLICY_EXPLAIN("policy explain", policy(Permission.READ, Role.AUDITOR), PILOT_AND_AUDITOR, PARTS, AS_OF),
  /** Ask what about policies is probably not meant; answers tell of secrets' paths. */
  POLICY_LINT("policy lint", role(Role.SUPERUSER), PILOT, PARTS),
  /** Encrypt under the cipher key of one's tenant. */
  CIPHER_ENCRYPT("cipher encrypt", policy(Permission.EXECUTE), AS_OTHERS),
  /** Decrypt what a cipher key of one's tenant encrypted. */
  CIPHER_DECRYPT("cipher decrypt", policy(Permission.EXECUTE), AS_OTHERS),
  /** Let the cipher of a tenant decrypt what another deployment encrypted. */
  CIPHER_KEY_IMPORT("cipher key import", role(Role.SUPERUSER), NOBODY),
  /** Prove that the cluster holds a root key, and so initialize it. */
  BOOTSTRAP_VERIFY("bootstrap verify", role(Role.BOOTSTRAP), NOBODY),
  /** Have all nodes wipe their keys. */
  OPERATOR_SEAL("operator seal", role(Role.SUPERUSER), NOBODY),
  /** Let nodes take the root key from the Keepers again. */
  OPERATOR_UNSEAL("operator unseal", role(Role.SUPERUSER), NOBODY),
  /** Have a key replaced by another. */
  OPERATOR_ROTATE("operator rotate", role(Role.SUPERUSER), NOBODY),
  /** Get all recovery shards, and so the root key. */
  OPERATOR_RECOVER("operator recover", role(Role.RECOVER), NOBODY),
  /** Give a recovery shard back: each is on record, since a restore may never come about. */
  OPERATOR_RESTORE("operator restore", role(Role.RESTORE), NOBODY),
  /** Create a tenant. */
  TENANT_CREATE("tenant create", role(Role.SUPERUSER), NOBODY),
  /** See what is known about a tenant. */
  TENANT_GET("tenant get", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** See all tenants. */
  TENANT_LIST("tenant list", role(Role.SUPERUSER, Role.AUDITOR), NOBODY),
  /** Change limits and labels of a tenant. */
  TENANT_UPDATE("tenant update", role(Role.SUPERUSER), NOBODY),
  /** Change limits of a part of a tenant, which are for whoever administers more than that. */
  TENANT_PART_UPDATE("tenant part update", role(Role.SUPERUSER), PILOT, PARTS),
  /** See the limits of parts of a tenant, and what these use. */
  TENANT_PART_LIST("tenant part list", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, PARTS),
  /** Have reads and writes of a tenant refused. */
  TENANT_SUSPEND("tenant suspend", role(Role.SUPERUSER), NOBODY),
  /** Have them served again. */
  TENANT_RESUME("tenant resume", role(Role.SUPERUSER), NOBODY),
  /** Close a tenant's values to superusers. */
  TENANT_CLOSE("tenant close", role(Role.SUPERUSER), PILOT),
  /** Open them again, which its own pilot alone does. */
  TENANT_OPEN("tenant open", role(Role.SUPERUSER), PILOT),
  /** Give superusers the values of a closed tenant for a time, for a reason. */
  TENANT_BREAK_GLASS("tenant break-glass", role(Role.SUPERUSER), NOBODY),
  /** See who did that, when and why. */
  TENANT_GRANTS("tenant grants", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR),
  /** Have secrets of a tenant go back to what they were. */
  TENANT_RESTORE("tenant restore", role(Role.SUPERUSER), PILOT, PARTS, VALUES),
  /** Get a tenant with all its secrets, encrypted for another cluster. */
  TENANT_EXPORT("tenant export", role(Role.SUPERUSER), PILOT, VALUES),
  /** Take over a tenant of another cluster. */
  TENANT_IMPORT("tenant import", role(Role.SUPERUSER), NOBODY),
  /** Have a node join those that vote, or leave them. */
  MEMBERS_CHANGE("members change", role(Role.SUPERUSER), NOBODY),
  /** Have another node lead. */
  OPERATOR_TRANSFER("operator transfer", role(Role.SUPERUSER), NOBODY),
  /** Get a backup of everything, which opens nothing by itself. */
  BACKUP_SAVE("backup save", role(Role.SUPERUSER), NOBODY),
  /** Fill an empty cluster from a backup. */
  BACKUP_RESTORE("backup restore", role(Role.RESTORE), NOBODY),
  /** Have all nodes wipe the keys of a tenant; by its own pilot where its holders can open it again. */
  TENANT_SEAL("tenant seal", role(Role.SUPERUSER), PILOT),
  /** Have them opened again. */
  TENANT_UNSEAL("tenant unseal", role(Role.SUPERUSER), NOBODY),
  /** Have a tenant's keys lie under a key that its holders have in shards. */
  TENANT_HOLD_KEY("tenant hold-key", role(Role.SUPERUSER), PILOT),
  /** Have them lie under the root key alone again. */
  TENANT_RETURN_KEY("tenant return-key", role(Role.SUPERUSER), PILOT),
  /** Give a shard of that key back. */
  TENANT_SHARD("tenant shard", role(Role.SUPERUSER), PILOT),
  /** End a tenant for good. */
  TENANT_ERASE("tenant erase", role(Role.SUPERUSER), NOBODY),
  /** See nodes and Keepers. */
  CLUSTER_READ("cluster read", role(Role.SUPERUSER, Role.AUDITOR), NOBODY, UNRECORDED),
  /** Get a signed head of the log, or a public key of the cluster: all say nothing of what is in the log. */
  CHECKPOINT_READ("checkpoint read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED),
  /** Have an entry proven, its names opened, or that the log only grew. */
  ENTRY_PROVE("entry prove", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, PARTS, UNRECORDED),
  /** See entries of the log, their names opened. */
  LOG_READ("log read", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, PARTS, UNRECORDED),
  /** Ask who did what, who could, and what that means for secrets. */
  AUDIT_QUERY("audit query", role(Role.SUPERUSER, Role.AUDITOR), PILOT_AND_AUDITOR, AS_OF),
  /** Get a token for the identity that one has proven to have. */
  LOGIN("login", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Have a token that one holds count longer, or no more. */
  TOKEN_CHANGE("token change", RequiredPermissions.NOTHING, AS_OTHERS),
  /** Learn what a face offers, and what oneself may do. */
  OFFER_READ("offer read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED),
  /** Be told of what changes: each change is judged by itself. */
  WATCH("watch", RequiredPermissions.NOTHING, AS_OTHERS),
  /** See one node's state. */
  HEALTH_READ("health read", RequiredPermissions.NOTHING, AS_OTHERS, UNRECORDED);

  /** Who of those that are confined to a scope may do it inside, whatever policies say. */
  enum Scoped {
    /** Neither. */
    NOBODY,
    /** Its pilot. */
    PILOT,
    /** Its pilot and its auditor. */
    PILOT_AND_AUDITOR,
    /** Whoever could without a scope. */
    AS_OTHERS
  }

  /** What else there is to know. */
  enum Trait {
    /** Its resource is the path of a secret, whatever that looks like; else it stands for the operation. */
    ONE_SECRET,
    /**
     * Also for those who are confined to a part of a tenant: its service keeps to {@link Scope#covers} and not to the tenant alone.
     * Of one secret that follows.
     */
    PARTS,
    /** It can be asked for as of an earlier moment. */
    AS_OF,
    /** It is for superusers, and gives or changes values: where its resource is in a tenant that is closed to them, with a grant alone. */
    VALUES,
    /**
     * Answers say nothing of what the store holds, so the log tells of those alone that were
     * {@linkplain io.spike.nexus.call.Call#opensNames() said to open names}.
     */
    UNRECORDED
  }

  private final String word;
  private final RequiredPermissions needs;
  private final Scoped scoped;
  private final boolean ofOneSecret;
  private final boolean ofParts;
  private final boolean asOf;
  private final boolean recorded;
  private final boolean ofValues;

  Operation(String word, RequiredPermissions needs, Scoped scoped, Trait... traits) {
    this.word = word;
    this.needs = needs;
    this.scoped = scoped;
    Set<Trait> all = Set.of(traits);
    this.ofOneSecret = all.contains(ONE_SECRET);
    this.ofParts = ofOneSecret || all.contains(PARTS);
    this.asOf = all.contains(AS_OF);
    this.recorded = !all.contains(UNRECORDED);
    this.ofValues = all.contains(VALUES);
  }

  /** What a policy must permit for the operation of this word; empty where no policy can allow it, or none has the word. */
  public static Optional<Permission> permission(String word) {
    return named(word).map(operation -> operation.needs.permission());
  }

  /** Finds an operation by its name in endpoint declarations and audit records. */
  public static Optional<Operation> named(String word) {
    return Arrays.stream(values()).filter(operation -> operation.word.equals(word)).findFirst();
  }

  RequiredPermissions needs() {
    return needs;
  }

  Scoped scoped() {
    return scoped;
  }

  /** Whether it is refused to whoever may do it while its tenant does not serve: administering and auditing go on. */
  boolean needsTenantToServe() {
    return needs.permission() != null;
  }

  /** Whether it is of the everyday work that tenants take turns in. Operating and auditing wait for no tenant. */
  public boolean takesTurns() {
    return needs.permission() != null || this == SECRET_NAMES;
  }

  /** Whether an overloaded node may drop the response and have the client retry: it is everyday work that changes nothing. */
  public boolean maySkipResponse() {
    return takesTurns() && needs.permission() != Permission.WRITE;
  }

  boolean isOfOneSecret() {
    return ofOneSecret;
  }

  /** Whether a superuser needs a grant for it in a tenant that is closed to operators. */
  boolean isOfValues() {
    return ofValues;
  }

  /** Whether who is confined to a part of a tenant may ask for it, as far as the scope's pilot or auditor may. */
  boolean isOfParts() {
    return ofParts;
  }

  /** Whether it can be asked for as of an earlier moment. */
  public boolean asOfAnyTime() {
    return asOf;
  }

  /** Whether the log tells of each answer to who may ask for it. */
  public boolean recorded() {
    return recorded;
  }

  /** For audit entries; never changes. */
  public String word() {
    return word;
  }
}
