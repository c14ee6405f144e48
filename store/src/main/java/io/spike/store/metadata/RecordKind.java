package io.spike.store.metadata;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentCodec;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.proto.GapIdList;
import io.spike.store.proto.TransitKeyList;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The kinds of metadata record. They share one entry kind, and only their encrypted names tell them apart. Code that
 * treats them differently reads a property or switches without a default branch, so that a new kind does not compile
 * until it is handled.
 *
 * @param <T> the decoded content
 */
public abstract sealed class RecordKind<T> {

  /** Released verifiers derive this operation name for every record that they do not know, so new kinds must use it. */
  public static final String TOKEN_CHANGE = "token change";

  public static final SecretMetadata SECRET_METADATA = new SecretMetadata();
  public static final TenantDefaults TENANT_DEFAULTS = new TenantDefaults();
  public static final Mounts MOUNTS = new Mounts();
  public static final TransitKeys TRANSIT_KEY = new TransitKeys();
  public static final TransitKeyNames TRANSIT_KEY_NAMES = new TransitKeyNames();
  public static final Token TOKEN = new Token();
  public static final IdCutoff ID_CUTOFF = new IdCutoff();
  public static final LoginCutoff LOGIN_CUTOFF = new LoginCutoff();
  public static final JwtCutoff JWT_CUTOFF = new JwtCutoff();
  public static final LoginRoles LOGIN_ROLES = new LoginRoles();
  public static final SecretIds SECRET_IDS = new SecretIds();
  public static final SecretIdCreator SECRET_ID_CREATOR = new SecretIdCreator();
  public static final Groups GROUPS = new Groups();
  public static final NewestLogin NEWEST_LOGIN = new NewestLogin();
  public static final AccountSubjects ACCOUNT_SUBJECTS = new AccountSubjects();
  public static final SubjectAccounts SUBJECT_ACCOUNTS = new SubjectAccounts();
  public static final RotationTest ROTATION_TEST = new RotationTest();
  public static final Incident INCIDENT = new Incident();
  public static final AcknowledgedGaps ACKNOWLEDGED_GAPS = new AcknowledgedGaps();
  public static final ImportReceipts IMPORT_RECEIPTS = new ImportReceipts();
  public static final Pruning PRUNING = new Pruning();
  public static final ShardHolders SHARD_HOLDERS = new ShardHolders();
  public static final IdBlocks ID_BLOCKS = new IdBlocks();

  public static final List<RecordKind<?>> ALL = List.of(SECRET_METADATA, TENANT_DEFAULTS, MOUNTS, TRANSIT_KEY,
      TRANSIT_KEY_NAMES, TOKEN, ID_CUTOFF, LOGIN_CUTOFF, JWT_CUTOFF, LOGIN_ROLES,
      SECRET_IDS, SECRET_ID_CREATOR, GROUPS, NEWEST_LOGIN, ACCOUNT_SUBJECTS, SUBJECT_ACCOUNTS,
      ROTATION_TEST, INCIDENT, ACKNOWLEDGED_GAPS, IMPORT_RECEIPTS, PRUNING, SHARD_HOLDERS, ID_BLOCKS);

  /** The limits that a record counts toward. */
  public enum Quota {
    /** Those of its secret, and its tenant's stored bytes. */
    SECRETS_AND_BYTES,
    /** Only its tenant's stored bytes. */
    STORED_BYTES,
    /** It is stored in the system tenant, whoever writes it. */
    SYSTEM_TENANT
  }

  /** How long a record is kept after a newer one has replaced it. */
  public enum Retention {
    /** As long as its tenant, for as-of reads and reports. */
    PERMANENT,
    /** Its content is erased after the history period. */
    HISTORY_PERIOD,
    /** Compaction removes its entry. */
    TEMPORARY,
    /** Either of the last two, as its writer chooses. */
    TEMPORARY_OR_HISTORY_PERIOD;

    public boolean allowsTemporaryEntries() {
      return this == TEMPORARY || this == TEMPORARY_OR_HISTORY_PERIOD;
    }

    public boolean erasesAfterHistoryPeriod() {
      return this == HISTORY_PERIOD || this == TEMPORARY_OR_HISTORY_PERIOD;
    }
  }

  /** What a tenant's move to another cluster does with a record. */
  public enum Export {
    /** The destination gets it. */
    INCLUDED,
    /** It stays behind, and the export says so. */
    OMITTED,
    /** It has no meaning in another cluster. */
    INTERNAL
  }

  /** What a record means once the identity that wrote it has left. */
  public enum CreatorLeaves {
    /** It is configuration that others rely on. */
    STAYS_IN_FORCE,
    /** It gives that identity access, which a block of its login ends. */
    ENDS_WITH_BLOCK,
    /** It is a credential that the identity knows, and that a block of its login does not end. */
    MUST_BE_REVOKED,
    /** It only records what happened. */
    GRANTS_NOTHING
  }

  /** A secret's settings, attributes and rotation rule, by its path. */
  public static final class SecretMetadata extends RecordKind<MetadataFields> {
    private SecretMetadata() {
      super("secret metadata", "secret/", 3, "secret terms", Quota.SECRETS_AND_BYTES, Retention.PERMANENT,
          Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
          MetadataFields::decode, MetadataFields::encode);
    }
  }

  /** The settings for all secrets of a tenant. */
  public static final class TenantDefaults extends RecordKind<MetadataFields> {
    private TenantDefaults() {
      super("tenant defaults", "secrets", 3, "tenant terms", Quota.STORED_BYTES, Retention.PERMANENT,
          Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
          MetadataFields::decode, MetadataFields::encode);
    }
  }

  /** A tenant's mount aliases. */
  public static final class Mounts extends RecordKind<MountTable> {
    private Mounts() {
      super("mount aliases", "mounts", 4, "mount change", Quota.STORED_BYTES, Retention.PERMANENT,
          Export.OMITTED, CreatorLeaves.STAYS_IN_FORCE,
          MountTable::decode, MountTable::encode);
    }
  }

  /** One transit key, by its qualified name; empty once it is deleted. The reader closes it. */
  public static final class TransitKeys extends RecordKind<Optional<TransitKey>> {
    private TransitKeys() {
      super("transit key", TransitAction.MANAGE.path(""), FeatureLevel.TRANSIT_KEYS, "transit key change",
          Quota.STORED_BYTES, Retention.HISTORY_PERIOD, Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
          content -> content.length == 0 ? Optional.empty() : Optional.of(TransitKey.decode(content)),
          key -> key.map(TransitKey::encoded).orElse(new byte[0]));
    }

    @Override
    public String name(String key) {
      return TransitAction.MANAGE.path(key);
    }

    @Override
    public Optional<String> keyOf(String name) {
      return TransitAction.MANAGE.keyOf(name);
    }
  }

  /** Lists a tenant's transit keys, because record names are blinded. */
  public static final class TransitKeyNames extends RecordKind<NavigableSet<String>> {
    private TransitKeyNames() {
      super("transit key list", TransitAction.LIST.path(""), FeatureLevel.TRANSIT_KEYS, "transit list change",
          Quota.STORED_BYTES, Retention.HISTORY_PERIOD, Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
          content -> new TreeSet<>(TransitKeyList.parseFrom(content).getNamesList()),
          names -> TransitKeyList.newBuilder().addAllNames(names).build().toByteArray());
    }
  }

  /** The renewal or revocation of a token, by its hash. */
  public static final class Token extends RecordKind<TokenExpiry> {
    private Token() {
      super("token", "token/", 3, TOKEN_CHANGE, Quota.SYSTEM_TENANT, Retention.TEMPORARY,
          Export.OMITTED, CreatorLeaves.ENDS_WITH_BLOCK,
          TokenExpiry::decode, TokenExpiry::encode);
    }
  }

  /** Revokes the tokens that an SVID obtained, by its SPIFFE ID. Those tokens also work while their tenant is sealed. */
  public static final class IdCutoff extends RecordKind<TokenCutoff> {
    private IdCutoff() {
      super("ID cutoff", "id-cutoffs/", FeatureLevel.TOKEN_CUTOFFS, TOKEN_CHANGE, Quota.SYSTEM_TENANT,
          Retention.TEMPORARY, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          TokenCutoff::decode, TokenCutoff::encode);
    }
  }

  /** Revokes the tokens of a login, by {@link TokenCutoff#loginKey}. Permanent, because a periodic token has no end. */
  public static final class LoginCutoff extends RecordKind<TokenCutoff> {
    private LoginCutoff() {
      super("login cutoff", "login-cutoffs/", FeatureLevel.TOKEN_CUTOFFS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          TokenCutoff::decode, TokenCutoff::encode);
    }
  }

  /** Refuses the JWTs that a login's provider issued up to the cutoff's time, by {@link TokenCutoff#loginKey}. */
  public static final class JwtCutoff extends RecordKind<TokenCutoff> {
    private JwtCutoff() {
      super("JWT cutoff", "jwt-cutoffs/", FeatureLevel.JWT_CUTOFFS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.OMITTED, CreatorLeaves.GRANTS_NOTHING,
          TokenCutoff::decode, TokenCutoff::encode);
    }
  }

  /** Which of the roles that bind groups a login has lost, by {@link TokenCutoff#loginKey}. */
  public static final class LoginRoles extends RecordKind<List<RoleStatus>> {
    private LoginRoles() {
      super("login roles", "login-roles/", FeatureLevel.TOKEN_CUTOFFS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.OMITTED, CreatorLeaves.GRANTS_NOTHING,
          RoleStatus::decode, RoleStatus::encode);
    }
  }

  /** One bucket of a role's secret IDs, by {@link StoredSecretId#bucketKey}. */
  public static final class SecretIds extends RecordKind<List<StoredSecretId>> {
    private SecretIds() {
      super("secret IDs", "secret-ids/", FeatureLevel.APP_ROLE, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.TEMPORARY_OR_HISTORY_PERIOD, Export.OMITTED, CreatorLeaves.MUST_BE_REVOKED,
          StoredSecretId::decode, StoredSecretId::encode);
    }
  }

  /** Says that a caller creates a role's secret IDs, by {@link SecretIdCreation#key}. */
  public static final class SecretIdCreator extends RecordKind<SecretIdCreation> {
    private SecretIdCreator() {
      super("secret ID creator", "secret-id-creators/", FeatureLevel.RECORD_REMOVAL, TOKEN_CHANGE,
          Quota.STORED_BYTES, Retention.PERMANENT, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          SecretIdCreation::decode, SecretIdCreation::encode);
    }
  }

  /** The groups of a SPIFFE ID, by {@link GroupMembership#key}. */
  public static final class Groups extends RecordKind<List<GroupMembership>> {
    private Groups() {
      super("groups", "groups/", FeatureLevel.GROUPS, TOKEN_CHANGE, Quota.STORED_BYTES, Retention.PERMANENT,
          Export.OMITTED, CreatorLeaves.ENDS_WITH_BLOCK,
          GroupMembership::decode, GroupMembership::encode);
    }
  }

  /** Like {@link Groups}, but written for every newer JWT, so that older ones can be recognized. */
  public static final class NewestLogin extends RecordKind<List<GroupMembership>> {
    private NewestLogin() {
      super("newest login", "newest-login/", FeatureLevel.RECORD_REMOVAL, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.TEMPORARY, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          GroupMembership::decode, GroupMembership::encode);
    }
  }

  /** The subjects that an account has used, by {@link LoginLinks#accountKey}. */
  public static final class AccountSubjects extends RecordKind<List<String>> {
    private AccountSubjects() {
      super("account subjects", "accounts/", FeatureLevel.LOGIN_ACCOUNTS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.OMITTED, CreatorLeaves.GRANTS_NOTHING,
          LoginLinks::decode, LoginLinks::encode);
    }
  }

  /** The accounts that have used a subject, by {@link LoginLinks#subjectKey}. */
  public static final class SubjectAccounts extends RecordKind<List<String>> {
    private SubjectAccounts() {
      super("subject accounts", "subjects/", FeatureLevel.LOGIN_ACCOUNTS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.OMITTED, CreatorLeaves.GRANTS_NOTHING,
          LoginLinks::decode, LoginLinks::encode);
    }
  }

  /** The last test of a secret's rotation rule, by its path. */
  public static final class RotationTest extends RecordKind<StoredLoginTest> {
    private RotationTest() {
      super("rotation test", "rotation-tests/", FeatureLevel.ROTATION_TESTS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.TEMPORARY, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          StoredLoginTest::decode, StoredLoginTest::encode);
    }
  }

  /** An incident, by its number in its tenant. Each entry holds only what it changes. */
  public static final class Incident extends RecordKind<IncidentChange> {
    private Incident() {
      super("incident", "incidents/", FeatureLevel.INCIDENTS, TOKEN_CHANGE, Quota.STORED_BYTES, Retention.PERMANENT,
          Export.OMITTED, CreatorLeaves.GRANTS_NOTHING, IncidentCodec::decode, IncidentCodec::encode);
    }
  }

  /** The IDs of the gaps in the rotation debt that an administrator has accepted. Each entry holds only those it adds. */
  public static final class AcknowledgedGaps extends RecordKind<List<String>> {
    private AcknowledgedGaps() {
      super("acknowledged gaps", "acknowledged-gaps", FeatureLevel.INCIDENTS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.PERMANENT, Export.INTERNAL, CreatorLeaves.STAYS_IN_FORCE,
          content -> List.copyOf(GapIdList.parseFrom(content).getIdsList()),
          ids -> GapIdList.newBuilder().addAllIds(ids).build().toByteArray());
    }
  }

  /** The fingerprints of what each source's imports wrote, by the number of their bucket. */
  public static final class ImportReceipts extends RecordKind<Map<String, Set<Long>>> {
    private ImportReceipts() {
      super("import receipts", "import-receipts/", FeatureLevel.IMPORT_RECEIPTS, TOKEN_CHANGE, Quota.STORED_BYTES,
          Retention.TEMPORARY, Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          ImportReceiptCodec::decode, ImportReceiptCodec::encode);
    }
  }

  /** How far leaders have scanned the log for values to prune. */
  public static final class Pruning extends RecordKind<PruningProgress> {
    private Pruning() {
      super("pruning progress", "pruning", 5, "pruning progress", Quota.SYSTEM_TENANT, Retention.PERMANENT,
          Export.INTERNAL, CreatorLeaves.GRANTS_NOTHING,
          PruningProgress::decode, PruningProgress::encode);
    }
  }

  /** The holders of recovery shards. */
  public static final class ShardHolders extends RecordKind<HolderRegistration> {
    private ShardHolders() {
      super("shard holders", "shard-holders", FeatureLevel.SHARD_HOLDERS, TOKEN_CHANGE, Quota.SYSTEM_TENANT,
          Retention.PERMANENT, Export.INTERNAL, CreatorLeaves.STAYS_IN_FORCE,
          HolderRegistration::decode, HolderRegistration::encode);
    }
  }

  /** The blocked SPIFFE IDs. Each entry holds only one change. */
  public static final class IdBlocks extends RecordKind<IdBlockChange> {
    private IdBlocks() {
      super("ID blocks", "id-blocks", FeatureLevel.ID_BLOCKS, TOKEN_CHANGE, Quota.SYSTEM_TENANT, Retention.PERMANENT,
          Export.INTERNAL, CreatorLeaves.STAYS_IN_FORCE, IdBlockChange::decode, IdBlockChange::encode);
    }

    @Override
    boolean changesPermissions() {
      return true;
    }
  }

  @FunctionalInterface
  private interface Decoder<T> {
    T decode(byte[] content) throws DecryptionException, IOException;
  }

  private final String label;
  private final String prefix;
  private final int minFeatureLevel;
  private final String auditName;
  private final Quota quota;
  private final Retention retention;
  private final Export export;
  private final CreatorLeaves creatorLeaves;
  private final Decoder<T> decoder;
  private final Function<T, byte[]> encoder;

  /** @param prefix the start of its records' names if it ends with a slash; otherwise the name of its only record */
  private RecordKind(String label, String prefix, int minFeatureLevel, String auditName, Quota quota,
      Retention retention, Export export, CreatorLeaves creatorLeaves, Decoder<T> decoder,
      Function<T, byte[]> encoder) {
    this.label = label;
    this.prefix = prefix;
    this.minFeatureLevel = minFeatureLevel;
    this.auditName = auditName;
    this.quota = quota;
    this.retention = retention;
    this.export = export;
    this.creatorLeaves = creatorLeaves;
    this.decoder = decoder;
    this.encoder = encoder;
  }

  /** Empty for a name that no version writes. */
  public static Optional<RecordKind<?>> of(String name) {
    return ALL.stream().filter(kind -> kind.keyOf(name).isPresent()).findFirst();
  }

  /** The stored name of a record. The key is empty for a kind that has one record per tenant. */
  public String name(String key) {
    return prefix + key;
  }

  /** The stored name of a kind's only record. */
  public String name() {
    return prefix;
  }

  /** The inverse of {@link #name(String)}; empty for a record of another kind. */
  public Optional<String> keyOf(String name) {
    boolean matches = prefix.endsWith("/") ? name.startsWith(prefix) : name.equals(prefix);
    return matches ? Optional.of(name.substring(prefix.length())) : Optional.empty();
  }

  /** The path inside its tenant under which a record is audited; empty if its audit records show its name. */
  public Optional<String> auditPath(String name) {
    RecordKind<?> kind = this;
    return switch (kind) {
      case SecretMetadata _ -> keyOf(name);
      // Defaults are authorized, and denied, by the reserved path that represents all secrets.
      case TenantDefaults _ -> Optional.of(ReservedPaths.SECRETS);
      case TransitKeys _,TransitKeyNames _ -> Optional.of(name);
      case Mounts _,Token _,IdCutoff _,LoginCutoff _,JwtCutoff _,LoginRoles _,SecretIds _,SecretIdCreator _,Groups _,NewestLogin _,AccountSubjects _,SubjectAccounts _,RotationTest _,Incident _,AcknowledgedGaps _,ImportReceipts _,Pruning _,ShardHolders _,IdBlocks _ ->
        Optional.empty();
    };
  }

  /** Throws {@link IllegalStateException} for malformed content. */
  public T decode(byte[] content) {
    try {
      return decoder.decode(content);
    } catch (DecryptionException | IOException e) {
      throw new IllegalStateException("a stored record (" + label + ") is malformed: " + e.getMessage(), e);
    }
  }

  public byte[] encode(T value) {
    return encoder.apply(value);
  }

  /** What users see as its kind. */
  public String label() {
    return label;
  }

  public int minFeatureLevel() {
    return minFeatureLevel;
  }

  /** The operation of its entries in audit queries. Verifiers derive it too, so it never changes. */
  public String auditName() {
    return auditName;
  }

  /** Whether requests that were authorized before a write of this record must be authorized again. */
  boolean changesPermissions() {
    return false;
  }

  public Quota quota() {
    return quota;
  }

  public Retention retention() {
    return retention;
  }

  public Export export() {
    return export;
  }

  public CreatorLeaves creatorLeaves() {
    return creatorLeaves;
  }

  @Override
  public String toString() {
    return label;
  }
}
