package io.spike.api;

import io.spike.api.cluster.ServerReport;

/**
 * The URL paths of the HTTP API, and the values of the {@code action} query parameter that selects an operation on a
 * path. Matching is exact and case-sensitive. Routes of the original Go SPIKE are all {@code POST}; an <i>extension</i>
 * is a route that only this implementation has. <i>Nexus</i> is the secret store server, a <i>Keeper</i> is a server
 * that holds one Shamir shard of the root key, and a <i>pilot</i> is an administrator's identity, for the whole cluster
 * (superuser) or for one tenant or folder (scoped).
 */
public final class Routes {

  /** Secrets: put ({@link #ACTION_NONE}), get, delete, undelete and list; destroy is an extension. */
  public static final String SECRETS = "/v1/store/secrets";
  /** Reads a secret's metadata; the only action is get. */
  public static final String SECRETS_METADATA = "/v1/store/secrets/metadata";
  /** {@code POST}, extension: writes or patches a secret, with optional check-and-set. */
  public static final String SECRETS_WRITE = "/v1/secrets/write";
  /** {@code POST}, extension: reads a version as a JSON object with values of any type. */
  public static final String SECRETS_JSON_READ = "/v1/secrets/json/read";
  /** {@code POST}, extension: writes or patches a secret with a JSON object with values of any type. */
  public static final String SECRETS_JSON_WRITE = "/v1/secrets/json/write";
  /** {@code POST}, extension: reads the metadata that is set on a secret itself. */
  public static final String SECRETS_METADATA_READ = "/v1/secrets/metadata/read";
  /** {@code POST}, extension: updates a secret's metadata. */
  public static final String SECRETS_METADATA_WRITE = "/v1/secrets/metadata/write";
  /** {@code POST}, extension: reads a secret's values with its attributes. */
  public static final String SECRETS_TYPED_READ = "/v1/secrets/typed/read";
  /** {@code POST}, extension: replaces a secret's attributes, and optionally its values. */
  public static final String SECRETS_TYPED_WRITE = "/v1/secrets/typed/write";
  /** {@code POST}, extension: finds secrets by type, labels and expiry. */
  public static final String SECRETS_SEARCH = "/v1/secrets/search";
  /** {@code POST}, extension: soft-deletes versions, with optional check-and-set, and returns the current version. */
  public static final String SECRETS_DELETE = "/v1/secrets/delete";
  /** {@code POST}, extension: like delete, but restores versions. */
  public static final String SECRETS_UNDELETE = "/v1/secrets/undelete";
  /** Runs many requests about secrets at once. */
  public static final String SECRETS_BATCH = "/v1/secrets/batch";
  /** Compares two folders, secrets or versions. */
  public static final String SECRETS_COMPARE = "/v1/secrets/compare";
  /** Plans copies and moves. */
  public static final String SECRETS_COPY_PLAN = "/v1/secrets/copy-plan";
  /** Parses a {@code .env} file. */
  public static final String SECRETS_PARSE_ENV = "/v1/secrets/parse-env";
  /** Plans how to undo changes to the secrets in a folder. */
  public static final String SECRETS_UNDO_PLAN = "/v1/secrets/undo-plan";
  /** {@code POST}, extension: like delete, but permanently removes the values. */
  public static final String SECRETS_DESTROY = "/v1/secrets/destroy";
  /** {@code POST}, extension: lists and searches secret paths, with pagination. */
  public static final String SECRETS_NAMES = "/v1/secrets/names";
  /** Secrets with their key names. */
  public static final String SECRETS_KEYS = "/v1/secrets/keys";
  /** {@code POST}, extension: everything about a secret except its values. */
  public static final String SECRETS_DETAILS = "/v1/secrets/details";
  /** Rotation rules and their status. */
  public static final String SECRETS_ROTATION = "/v1/secrets/rotation";
  /** Extension: put ({@link #ACTION_NONE}), list and delete the mount aliases of the Vault API. */
  public static final String MOUNTS = "/v1/secrets/mounts";
  /** Access policies: put or replace ({@link #ACTION_NONE}), get, delete, list. */
  public static final String POLICIES = "/v1/acl/policy";
  /** {@code POST}, extension: explains whether an identity may perform an action. */
  public static final String POLICY_EXPLAIN = "/v1/acl/explain";
  /** {@code POST}, extension: a policy's version history. */
  public static final String POLICY_HISTORY = "/v1/acl/history";
  /** {@code POST}, extension: checks policies for likely mistakes. For superuser and scoped pilots. */
  public static final String POLICY_LINT = "/v1/acl/lint";
  /** Extension: put or replace ({@link #ACTION_NONE}), check, get, delete and list trusted issuers. */
  public static final String ISSUERS = "/v1/acl/issuers";
  /** Extension: create ({@link #ACTION_NONE}), list and delete the secret IDs of AppRole logins. */
  public static final String SECRET_IDS = "/v1/acl/secret-ids";
  /** {@code POST}, extension: renews the caller's token, or revokes all tokens of an identity. */
  public static final String TOKENS = "/v1/acl/tokens";
  /** {@code POST}, extension: blocks, unblocks and lists SPIFFE IDs. */
  public static final String BLOCKED_IDS = "/v1/acl/blocked-ids";
  /** {@code POST}, extension: exchanges a JWT for a token. */
  public static final String LOGIN = "/v1/acl/login";
  /** {@code POST}, extension: an issuer's settings for interactive login. */
  public static final String LOGIN_OPTIONS = "/v1/acl/login-options";
  /** {@code POST}, extension: revokes the caller's token. */
  public static final String LOGOUT = "/v1/acl/logout";
  /** {@code GET}, extension: describes the caller. */
  public static final String WHOAMI = "/v1/acl/whoami";
  /** {@code POST}, extension: the operations that the caller is authorized for. */
  public static final String CAPABILITIES = "/v1/acl/capabilities";
  /** Encrypts under the cipher key of the caller's tenant. */
  public static final String CIPHER_ENCRYPT = "/v1/cipher/encrypt";
  /** Decrypts with the cipher keys of the caller's tenant. */
  public static final String CIPHER_DECRYPT = "/v1/cipher/decrypt";
  /** Keeper: accepts a shard. */
  public static final String KEEPER_CONTRIBUTE = "/v1/store/contribute";
  /** Keeper: returns its shard. */
  public static final String KEEPER_SHARD = "/v1/store/shard";
  /** Returns a Keeper's {@link ServerReport} to a node (extension). */
  public static final String KEEPER_REPORT = "/v1/store/report";
  /** Nexus: proves that it holds the root key. */
  public static final String BOOTSTRAP_VERIFY = "/v1/bootstrap/verify";
  /** Nexus: returns all recovery shards. Requires the recover role. */
  public static final String OPERATOR_RECOVER = "/v1/operator/recover";
  /** The holders of recovery shards. */
  public static final String HOLDERS = "/v1/operator/holders";
  /** Nexus: accepts one recovery shard. Requires the restore role. */
  public static final String OPERATOR_RESTORE = "/v1/operator/restore";
  /** {@code POST}, extension: makes all nodes wipe their keys. For superuser pilots. */
  public static final String OPERATOR_SEAL = "/v1/operator/seal";
  /** {@code POST}, extension: lets nodes fetch the root key from the Keepers again. For superuser pilots. */
  public static final String OPERATOR_UNSEAL = "/v1/operator/unseal";
  /** {@code POST}, extension: downloads a full binary backup. For superuser pilots. */
  public static final String BACKUP_SAVE = "/v1/operator/backup/save";
  /** {@code POST}, extension: restores the next chunk of a backup into an empty cluster. Requires the restore role. */
  public static final String BACKUP_RESTORE = "/v1/operator/backup/restore";
  /** {@code POST}, extension: identifies the backup of an unfinished restore. */
  public static final String BACKUP_RESTORE_PROGRESS = BACKUP_RESTORE + "/progress";
  /** {@code POST}, extension: like {@link #BACKUP_RESTORE}, and makes the cluster a rehearsal. */
  public static final String BACKUP_REHEARSE = "/v1/operator/backup/rehearse";
  /** {@code POST}, extension: deletes another history's scheduled backups. For superuser pilots. */
  public static final String BACKUP_DELETE = "/v1/operator/backup/delete";
  /** {@code POST}, extension: freezes the cluster for a planned move. */
  public static final String MOVE_START = "/v1/operator/move/start";
  /** {@code POST}, extension: ends that freeze. */
  public static final String MOVE_CANCEL = "/v1/operator/move/cancel";
  /** {@code POST}, extension: imports a secret version from another deployment. For superuser pilots. */
  public static final String OPERATOR_IMPORT = "/v1/operator/import";
  /** {@code POST}, extension: reads or changes the record of what imports wrote. For superuser pilots. */
  public static final String IMPORT_RECEIPTS = OPERATOR_IMPORT + "/receipts";
  /** {@code GET}, extension: the status of nodes and Keepers. For superuser pilots and auditors. */
  public static final String CLUSTER = "/v1/cluster";
  /**
   * Extension. {@code GET} lists voters and nodes waiting to join; {@code POST} adds or removes one. For superuser
   * pilots.
   */
  public static final String CLUSTER_MEMBERS = "/v1/cluster/members";
  /** {@code POST}, extension: transfers leadership to another node. For superuser pilots. */
  public static final String OPERATOR_TRANSFER = "/v1/operator/transfer";
  /** {@code GET}, extension: the progress of an upgrade. For superuser pilots and auditors. */
  public static final String UPGRADE = "/v1/operator/upgrade";
  /** {@code POST}, extension: finds what an upgrade affects. For superuser pilots. */
  public static final String UPGRADE_CHECK = UPGRADE + "/check";
  /** {@code POST}, extension: raises the feature level. For superuser pilots. */
  public static final String UPGRADE_FINALIZE = UPGRADE + "/finalize";
  /** {@code GET}, extension: the latest signed tree head as text. For any SVID. */
  public static final String AUDIT_CHECKPOINT = "/v1/audit/checkpoint";
  /** {@code GET}, extension: the log's public key as text. For any SVID. */
  public static final String AUDIT_KEY = "/v1/audit/key";
  /** {@code POST}, extension: proves one entry. For pilots and auditors whose scope includes it. */
  public static final String AUDIT_PROVE = "/v1/audit/prove";
  /** {@code POST}, extension: proves that the log extends a checkpoint. For superuser pilots and auditors. */
  public static final String AUDIT_CONSISTENCY = "/v1/audit/consistency";
  /**
   * {@code POST}, extension: lists log entries, with who did what. For pilots and auditors, within their scope.
   */
  public static final String AUDIT_LOG = "/v1/audit/log";
  /** {@code POST}, extension: runs an audit query. For pilots and auditors, within their scope. */
  public static final String AUDIT_QUERY = "/v1/audit/query";
  /** {@code POST}, extension: the changes between two points in time. For pilots and auditors, within their scope. */
  public static final String AUDIT_DIFF = "/v1/audit/diff";
  /** {@code POST}, extension: explains a denial. For pilots and auditors, within their scope. */
  public static final String AUDIT_WHY = "/v1/audit/why";
  /** {@code POST}, extension: simulates policy changes. For pilots and auditors, within their scope. */
  public static final String POLICY_SIMULATE = "/v1/acl/simulate";
  /** Grant, revoke and list access by name. */
  public static final String ACCESS = "/v1/acl/access";
  /** Temporary and on-demand grants. A server that does not know them must not take one for a permanent grant. */
  public static final String LIMITED_ACCESS = "/v1/acl/limited-access";
  /** {@code POST}, extension: proves that a range of log entries is complete, within the caller's scope. */
  public static final String AUDIT_SPAN = "/v1/audit/span";
  /** {@code GET}, extension: streams the changes that the caller may see, in one long response. */
  public static final String WATCH = "/v1/watch";
  /** {@code POST}, extension: streams which of the secrets in a client's cache are outdated. */
  public static final String WATCH_CACHE = "/v1/watch/cache";
  /** {@code POST}, extension: declares that the caller keeps a copy of secrets for outages. */
  public static final String SECRETS_OFFLINE_COPY = "/v1/secrets/offline-copy";
  /** {@code POST}, extension: who used which secret. */
  public static final String AUDIT_USES = "/v1/audit/uses";
  /** {@code POST}, extension: who has access to a secret. */
  public static final String AUDIT_WHO_CAN = "/v1/audit/who-can";
  /** {@code POST}, extension: reads or sets how a tenant's requests are recorded in the audit log. */
  public static final String AUDIT_RECORDING = "/v1/audit/recording";
  /** {@code POST}, extension: the retention of a tenant's access records and denials. */
  public static final String AUDIT_RETENTION = "/v1/audit/retention";
  /** {@code POST}, extension: the keys that exposure reports ignore in all secrets of a tenant. */
  public static final String AUDIT_NON_SECRET_KEYS = "/v1/audit/non-secret-keys";
  /** {@code POST}, extension: the size limit and archive of the audit log. */
  public static final String AUDIT_STORAGE = "/v1/audit/storage";
  /** {@code POST}, extension: unused secrets and policies. */
  public static final String AUDIT_UNUSED = "/v1/audit/unused";

  /** {@code POST}, extension: incidents. For pilots and auditors, within their scope. */
  public static final String INCIDENTS = "/v1/audit/incidents";
  /** {@code POST}, extension: rotates a key. For superuser pilots. */
  public static final String OPERATOR_ROTATE = "/v1/operator/rotate";
  public static final String KEEPER_COUNT = "/v1/operator/keepers";
  public static final String COMPROMISE_CHECK = "/v1/operator/compromise/check";
  public static final String COMPROMISE_RECOVER = "/v1/operator/compromise/recover";
  /** {@code POST}, extension: adds a decryption key to a tenant's cipher. For superuser pilots. */
  public static final String CIPHER_KEY_IMPORT = "/v1/keys/cipher/import";
  /** The settings of transit keys. */
  public static final String TRANSIT_KEYS = "/v1/keys/transit";
  /**
   * {@code POST}, extension: create ({@link #ACTION_NONE}), get, list, update, suspend, resume, seal, unseal, erase.
   * For superuser pilots.
   */
  public static final String TENANTS = "/v1/tenants";
  /** {@code POST}, extension: start ({@link #ACTION_NONE}) or list break-glass access to a tenant's values. */
  public static final String TENANT_GRANTS = "/v1/tenants/grants";
  /** {@code POST}, extension: update ({@link #ACTION_UPDATE}) or list quotas on a tenant's folders (its parts). */
  public static final String TENANT_PARTS = "/v1/tenants/parts";
  /** {@code POST}, extension: restores a tenant's secrets to an earlier time, or previews the changes. */
  public static final String TENANT_RESTORE = "/v1/tenants/restore";
  /** {@code GET}, extension: this cluster's public key for tenant imports. */
  public static final String TENANT_IMPORT_KEY = "/v1/tenants/import-key";
  /** {@code POST}, extension: exports a chunk of a tenant, encrypted for another cluster. */
  public static final String TENANT_EXPORT = "/v1/tenants/export";
  /** {@code POST}, extension: imports such a chunk. */
  public static final String TENANT_IMPORT = "/v1/tenants/import";
  /** {@code POST}, extension: switch to a tenant-held key ({@link #ACTION_NONE}), return it, or submit a shard. */
  public static final String TENANT_KEY = "/v1/tenants/key";
  /** {@code GET}, extension: one node's state. For any SVID. */
  public static final String HEALTH = "/health";

  /** The query parameter that selects the operation. */
  public static final String ACTION = "action";
  /** No {@code action} parameter. */
  public static final String ACTION_NONE = "";
  public static final String ACTION_GET = "get";
  public static final String ACTION_DELETE = "delete";
  public static final String ACTION_UNDELETE = "undelete";
  /** {@code action=destroy}, extension: permanently removes values. */
  public static final String ACTION_DESTROY = "destroy";
  public static final String ACTION_LIST = "list";
  /** {@code action=update}, of tenants. */
  public static final String ACTION_UPDATE = "update";
  /** {@code action=suspend}, of tenants. */
  public static final String ACTION_SUSPEND = "suspend";
  /** {@code action=seal}, of tenants. */
  public static final String ACTION_SEAL = "seal";
  /** {@code action=unseal}, of tenants. */
  public static final String ACTION_UNSEAL = "unseal";
  /** {@code action=erase}, of tenants. */
  public static final String ACTION_ERASE = "erase";
  /** {@code action=resume}, of tenants. */
  public static final String ACTION_RESUME = "resume";
  /** {@code action=return}: switches from a tenant-held key back to the root key. */
  public static final String ACTION_RETURN = "return";
  /** {@code action=shard}: submits a shard of a tenant-held key. */
  public static final String ACTION_SHARD = "shard";
  /** {@code action=close}: denies superusers access to a tenant's secret values. */
  public static final String ACTION_CLOSE = "close";
  /** {@code action=open}: reverses {@link #ACTION_CLOSE}. */
  public static final String ACTION_OPEN = "open";

  /** {@code action=add}, of members. */
  public static final String ACTION_ADD = "add";
  /** {@code action=remove}, of members. */
  public static final String ACTION_REMOVE = "remove";
  /** Starts a login to the console. */
  public static final String ACTION_AUTHORIZE = "authorize";
  /** Finishes a login to the console. */
  public static final String ACTION_CODE = "code";
  /** Extension: validate an issuer without storing it. */
  public static final String ACTION_CHECK = "check";

  private Routes() {}

  /** Path and query of an operation, ready to be appended to a base URL. */
  public static String withAction(String route, String action) {
    return action.isEmpty() ? route : route + "?" + ACTION + "=" + action;
  }
}
