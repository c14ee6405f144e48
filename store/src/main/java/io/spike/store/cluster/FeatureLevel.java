package io.spike.store.cluster;

/**
 * The versions of the log format, called feature levels, which allow rolling upgrades. Every node decides by the log's
 * level, not by its own version, so that mixed versions agree. An entry raises the level once all members support the
 * next one.
 *
 * <p>Level 1: the {@link io.spike.store.entry.EntryKind}s of that level. Level 2: denials name the node. Level 3: a new
 * tenant must take the next number, an entry adds keys only for its own tenant, imported version numbers must leave
 * room for more, other commands in a proposal must precede a new tenant key, every secret operation can expect a
 * version, and metadata records exist. Level 4: trusted issuers, and the {@code put} permission. Level 5: SPIFFE ID
 * patterns can use all of RE2, and proposals have preconditions.
 */
public final class FeatureLevel {

  public static final int FIRST = 1;
  /** From this level on, deciders reject proposals that older versions accepted but no node ever submitted. */
  public static final int STRICT_VALIDATION = 3;
  /** From this level on, every secret operation can expect a current version. */
  public static final int EXPECTED_VERSIONS = 3;
  /** From this level on, a policy can grant {@code put}. */
  public static final int PUT_PERMISSION = 4;
  /** From this level on, a policy can grant {@code metadata}. */
  public static final int METADATA_PERMISSION = 5;
  /** From this level on, a policy can grant {@code get}, {@code delete} and {@code undelete}. */
  public static final int GET_AND_DELETE_PERMISSIONS = 6;
  /** From this level on, a policy can exclude paths. */
  public static final int POLICY_EXCLUSIONS = 6;
  /** From this level on, no wildcard allows writing policies, and a tenant with an unsafe policy gets no new ones. */
  public static final int EXPLICIT_POLICIES = 8;
  /** From this level on, a policy can end at a time, or give access only on demand. */
  public static final int POLICY_PERIODS = 8;
  /** From this level on, a policy's SPIFFE ID pattern can use all of RE2. */
  public static final int RE2_ID_PATTERNS = 5;
  /** From this level on, every member identifies its history in Raft messages, and messages without one are refused. */
  public static final int HISTORY_CHECKS = 5;
  /** From this level on, a proposal can require revisions of secrets and metadata records to be current. */
  public static final int PRECONDITIONS = 5;
  /** From this level on, logins can have groups, and a role can use several filters, {@code lower} or a named pilot. */
  public static final int GROUPS = 5;
  /** From this level on, an issuer can block logins. */
  public static final int LOGIN_BLOCKS = 5;
  /** From this level on, access can be revoked in a suspended tenant, and an issuer can have over 2,000 blocks. */
  public static final int REVOCATIONS = 6;
  /** From this level on, logins record the account behind an address, and blocks cover it. */
  public static final int LOGIN_ACCOUNTS = 6;
  /** From this level on, all nodes reject the tokens from before an identity's cutoff, and read tokens that name one. */
  public static final int TOKEN_CUTOFFS = 6;
  /** From this level on, a revocation can refuse a login's earlier JWTs. */
  public static final int JWT_CUTOFFS = 7;

  /** From this level on, all nodes reject a blocked SPIFFE ID. */
  public static final int ID_BLOCKS = 7;
  /** From this level on, the block of a person also holds at other issuers of the same provider. */
  public static final int PROVIDER_BLOCKS = 7;
  /**
   * From this level on, blocks from before {@link #PROVIDER_BLOCKS} hold at those issuers too, and the leader removes the
   * unintended access that earlier releases stored.
   */
  public static final int UPGRADE_REPAIRS = 8;
  /** From this level on, a block outlives its issuer and that issuer's keys, and can name a CI project. */
  public static final int LASTING_BLOCKS = 8;

  /** From this level on, a JWT expires at its claim warnafter unless its issuer is set to ignore that. */
  public static final int DEFAULT_WARN_AFTER = 8;

  /** From this level on, a role can filter the groups of a login. */
  public static final int GROUP_FILTERS = 6;
  /** From this level on, an issuer can name its default role, honor warnafter, do without iss, and deny token creation. */
  public static final int EXTENDED_ISSUER_SETTINGS = 7;
  /** From this level on, all nodes serve and export transit keys. */
  public static final int TRANSIT_KEYS = 5;

  /** From this level on, a rule has login tests, tracked credentials, a maintenance window and derived keys. */
  public static final int ROTATION_TESTS = 6;
  /** From this level on, an issuer can be of the type AppRole. */
  public static final int APP_ROLE = 5;
  /** From this level on, a path pattern can have {@code {{name|unescape}}}. */
  public static final int UNESCAPED_CAPTURES = 7;

  /** From this level on, an imported version can change how many versions its secret keeps. */
  public static final int IMPORTED_VERSION_LIMITS = 6;
  /** From this level on, replaced metadata records are removed, and an issuer can be stored as a difference. */
  public static final int RECORD_REMOVAL = 6;
  /** From this level on, a compacted log's audit entries are signed less often, and nodes can request a checkpoint. */
  public static final int DEFERRED_CHECKPOINTS = 6;

  /** From this level on, a tenant can have a limit on its stored bytes, which all nodes enforce. */
  public static final int STORED_BYTES_LIMIT = 6;
  /** From this level on, the writes of a rotation can exceed quotas. */
  public static final int ROTATION_HEADROOM = 6;

  /** From this level on, incidents are stored, and the audit summary keeps the uses of keys, backups and logins. */
  public static final int INCIDENTS = 6;
  /** From this level on, an incident can be discarded, and stores which rows the reason for a mark is about. */
  public static final int INCIDENT_DECISIONS = 8;

  /** From this level on, the cluster records what each import wrote. */
  public static final int IMPORT_RECEIPTS = 6;
  /** From this level on, recovery shards can be encrypted to registered holders. */
  public static final int SHARD_HOLDERS = 7;
  /** A cluster that was bootstrapped with support for this level accepts secrets once its root key can be recovered. */
  public static final int RECOVERABLE_ROOT_KEY = 8;
  /** From this level on, compaction can be turned on before anyone has chosen an audit size limit. */
  public static final int DEFAULT_COMPACTION = 8;

  /** From this level on, every node can encrypt shards to a Curve448 key of GnuPG. */
  public static final int CURVE448_HOLDERS = 8;

  /** From this level on, a root key rotation can introduce a token key, or change the number of Keepers. */
  public static final int COMPROMISE_RECOVERY = 7;

  /** From this level on, a token ends with its ancestors, and can create tokens only if its role allows that. */
  public static final int TOKEN_ANCESTRY = 8;

  /** From this level on, only Go SPIKE's clients get an older version of a secret whose newest one is deleted. */
  public static final int NO_VERSION_FALLBACK = 8;

  /** From this level on, a tenant export has cipher keys. Earlier releases reject such a file. */
  public static final int EXPORTED_CIPHER_KEYS = 8;

  /** From this level on, clients can declare offline copies. Earlier releases would drop them from the audit summary. */
  public static final int OFFLINE_COPIES = 8;

  /** Repeated reads reach the log as counts, and the system tenant has a recording mode. */
  public static final int COUNTED_REPEATS = 8;

  /** From this level on, the state tracks tenant usage. */
  public static final int USAGE_TRACKING = 3;
  /** The level of the previous release. A cluster below it serves no data, so services need no check for a level up to it. */
  public static final int FLOOR = 7;
  /** The highest level that this version reads and writes. */
  public static final int NEWEST = 8;

  /** The largest level that an entry can encode. */
  static final int MAX_ENCODABLE = 0xffff;

  private FeatureLevel() {}
}
