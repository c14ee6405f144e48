package io.spike.nexus.config;

import io.spike.api.Limits;
import io.spike.api.cluster.ProblemCode;
import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.config.ShamirDefaults;
import io.spike.api.config.Sources;
import io.spike.api.secret.Validation;
import io.spike.console.ConsoleSite;
import io.spike.identity.Roles;
import io.spike.identity.ServerCertificate;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BucketAddress;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.server.ServerSetting;
import io.spike.server.ServerSettings;
import io.spike.store.tenant.TenantPath;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one secret store server (a Nexus node). Keepers are the servers that each hold one Shamir shard
 * of the root key. Immutable.
 *
 * @param dataDirectory absolute; holds {@code store} and {@code raft}
 * @param keepers HTTPS URLs, shard index 1 first
 * @param keeperUpdateInterval how often the leader sends every Keeper its shard unconditionally
 * @param threshold the threshold k of the share set created at initialization
 * @param maxShardIndex the largest shard index that a restore accepts
 * @param backendStore Go SPIKE's setting, in lower case; {@code lite} serves only the cipher, any other value
 *     everything
 * @param maxSecretVersions how many versions a new secret keeps
 * @param maxCipherBytes the largest plaintext that the cipher accepts
 * @param node this node's name, one of {@code members}
 * @param healthBind the plain HTTP listen address; null for none
 * @param autoCreateTenants whether a tenant's first write creates the tenant
 * @param rootRotationInterval the age at which the leader rotates the root key; zero disables automatic rotation
 * @param tenantRotationInterval the same for tenant keys
 * @param erasureInterval the minimum time between erasures of destroyed values
 * @param pruningDelay how long a leader waits to prune old values after it starts or log time jumps
 * @param auditResources whether audit stream lines include the resource
 * @param statefulSet the StatefulSet that membership follows; null if operators manage it
 * @param upgradeHold whether the feature level waits for an operator after an upgrade
 * @param acceptedProblems the problems that are deliberate, and do not fail a status check
 */
public record NexusConfig(ServerSettings common, InetSocketAddress bind,
    Path dataDirectory, List<URI> keepers, Duration keeperUpdateInterval, int threshold, int maxShardIndex,
    String backendStore,
    int maxSecretVersions, int maxCipherBytes,
    String node,
    List<ClusterMember> members, UUID cluster, @Nullable InetSocketAddress healthBind, Logins logins,
    boolean autoCreateTenants,
    RaftLog raftLog, Duration rootRotationInterval, Duration tenantRotationInterval, Duration erasureInterval,
    Duration pruningDelay,
    Comparison comparison,
    BackupSettings backups,
    Zones zones, boolean auditResources, AuditStorageConfig auditStorage,
    @Nullable StatefulSetConfig statefulSet, boolean upgradeHold, Set<ProblemCode> acceptedProblems) {

  private static final int MAX_SHARES = 255;
  private static final int MAX_SHARD_INDEX = 65_535;
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(31);
  private static final Duration MAX_ROTATION_INTERVAL = Duration.ofDays(3650);
  private static final int MAX_VERSIONS = 1000;
  private static final int MAX_BACKUPS = 400;
  private static final int MAX_ENTRIES = 100_000_000;
  private static final int MIN_SEGMENT_BYTES = 64 * 1024;
  private static final int MAX_SEGMENT_BYTES = 256 * 1024 * 1024;
  private static final int MIN_SCRUB_BYTES = 64 * 1024;
  private static final int MAX_SCRUB_BYTES = 512 * 1024 * 1024;
  private static final String HOME = "~/";

  /**
   * Settings of the Raft log. Lower numbers make snapshots more frequent; the defaults are meant for production.
   *
   * @param snapshotEntries the maximum number of entries between snapshots
   * @param keptEntries how many entries are retained after a snapshot
   * @param segmentBytes the size of a segment file, the unit in which the log is purged
   * @param stallTimeout how long its disk may hang before the node steps aside
   */
  public record RaftLog(int snapshotEntries, int keptEntries, int segmentBytes, Duration stallTimeout) {}

  /**
   * Divergence detection settings.
   *
   * @param interval the minimum time between two comparisons of the replicas' state hashes, at least a second
   * @param scrubInterval the minimum time between the starts of two full scrubs, in which the replicas hash and compare
   *     all stored rows
   * @param scrubBytesPerSecond the rate at which rows are read
   */
  public record Comparison(Duration interval, Duration scrubInterval, int scrubBytesPerSecond) {}

  /**
   * Authentication for clients that do not present a certificate with each request.
   *
   * @param vaultBind the listen address for Vault clients without a certificate; null to disable
   * @param tokenTtl the token TTL
   * @param jwtAudience the audience of JWT-SVIDs accepted for login; empty to disable
   * @param jwtTenant the tenant to which JWT logins are confined
   * @param console the web console on the token listener; null to disable
   * @param certificate an ordinary certificate for the token listener; null to present only the SVID
   * @param nativeTls whether the token listener uses BoringSSL instead of the JDK's TLS
   */
  public record Logins(@Nullable InetSocketAddress vaultBind, Duration tokenTtl, String jwtAudience,
      String jwtTenant, @Nullable ConsoleSite console, ServerCertificate.@Nullable Files certificate,
      boolean nativeTls) {

    /** With the JDK's TLS, and without a server certificate. */
    public Logins(@Nullable InetSocketAddress vaultBind, Duration tokenTtl, String jwtAudience, String jwtTenant,
        @Nullable ConsoleSite console) {
      this(vaultBind, tokenTtl, jwtAudience, jwtTenant, console, null, false);
    }
  }

  private static Logins logins(Sources sources) throws ConfigException {
    String audience = Objects.requireNonNullElse(sources.get(Setting.JWT_AUDIENCE), "");
    String tenant = Objects.requireNonNullElse(sources.get(Setting.JWT_TENANT), "");
    if (audience.isEmpty() != tenant.isEmpty()) {
      throw new ConfigException(Setting.JWT_AUDIENCE.variable() + " and " + Setting.JWT_TENANT.variable()
          + " must be set together: JWT login accepts one audience for one tenant");
    }
    if (!audience.isEmpty() && ServerSettings.read(sources).svid().usesFiles()) {
      throw new ConfigException(sources.nameOf(Setting.JWT_AUDIENCE) + " cannot be used with SVID files, because"
          + " JWT-SVIDs are validated by the Workload API; unset it, or use a Workload API socket");
    }
    if (!tenant.isEmpty() && !TenantPath.NAME.matcher(tenant).matches()) {
      throw new ConfigException(Setting.JWT_TENANT.variable() + " '" + tenant + "' is not a valid tenant name; use 1 "
          + "to 63 lowercase letters, digits and hyphens, starting with a letter or digit");
    }
    return new Logins(
        sources.get(Setting.VAULT_PORT) == null ? null : ServerSettings.address(sources, Setting.VAULT_PORT),
        sources.duration(Setting.TOKEN_TTL), audience, tenant, console(sources), certificate(sources),
        sources.oneOf(Setting.TOKEN_TLS, List.of("jdk", "native")).equals("native"));
  }

  private static ServerCertificate.@Nullable Files certificate(Sources sources) throws ConfigException {
    String chain = sources.get(Setting.SERVER_CERT);
    String key = sources.get(Setting.SERVER_KEY);
    if (chain == null && key == null) {
      return null;
    }
    if (chain == null || key == null || sources.get(Setting.VAULT_PORT) == null) {
      throw new ConfigException("a server certificate needs " + Setting.SERVER_CERT.variable() + ", "
          + Setting.SERVER_KEY.variable() + " and the token listener, " + Setting.VAULT_PORT.variable());
    }
    return new ServerCertificate.Files(Path.of(chain), Path.of(key));
  }

  private static @Nullable ConsoleSite console(Sources sources) throws ConfigException {
    String url = sources.get(Setting.CONSOLE_URL);
    String issuer = Objects.requireNonNullElse(sources.get(Setting.CONSOLE_ISSUER), "");
    if (url == null && issuer.isEmpty()) {
      return null;
    }
    if (url == null || sources.get(Setting.VAULT_PORT) == null) {
      throw new ConfigException("the web console needs " + Setting.CONSOLE_URL.variable() + " and the token listener, "
          + Setting.VAULT_PORT.variable());
    }
    List<String> names = issuer.isEmpty() ? List.of() : Stream.of(issuer.split(",", -1)).map(String::strip).toList();
    if (!names.stream().allMatch(IssuerNames::isValidIssuerName)) {
      throw new ConfigException(sources.nameOf(Setting.CONSOLE_ISSUER) + " is '" + issuer
          + "'; use names from 'spike auth issuer list', separated by commas");
    }
    try {
      return ConsoleSite.withOidcLogin(HttpsUrl.parse(url), String.join(",", names));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(sources.nameOf(Setting.CONSOLE_URL) + ": " + e.getMessage());
    }
  }

  /**
   * The zones (failure domains) of nodes and Keepers.
   *
   * @param own this node's zone; empty for none
   * @param preferredLeaderZone the preferred leader zone; empty for any
   * @param keepers each Keeper's zone, in shard order; empty if not configured
   */
  public record Zones(String own, String preferredLeaderZone, List<String> keepers) {

    public Zones {
      keepers = List.copyOf(keepers);
    }
  }

  private static Zones zones(Sources sources, int shares) throws ConfigException {
    String keepers = Objects.requireNonNullElse(sources.get(Setting.KEEPER_ZONES), "");
    List<String> each = keepers.isEmpty() ? List.of() : splitOnCommas(Setting.KEEPER_ZONES, keepers);
    if (!each.isEmpty() && each.size() != shares) {
      throw new ConfigException(Setting.KEEPER_ZONES.variable() + " has " + each.size() + " zones for " + shares
          + " Keepers; list one zone for each Keeper");
    }
    for (String zone : each) {
      zone(Setting.KEEPER_ZONES, zone);
    }
    return new Zones(zone(Setting.ZONE, Objects.requireNonNullElse(sources.get(Setting.ZONE), "")),
        zone(Setting.LEADER_ZONE, Objects.requireNonNullElse(sources.get(Setting.LEADER_ZONE), "")), each);
  }

  private static String zone(ServerSetting setting, String name) throws ConfigException {
    String error = Validation.zone(name);
    if (error != null) {
      throw new ConfigException(setting.variable() + " contains '" + name + "', which " + error);
    }
    return name;
  }

  private static Set<ProblemCode> acceptedProblems(Sources sources) throws ConfigException {
    String codes = Objects.requireNonNullElse(sources.get(Setting.ACCEPTED_PROBLEMS), "");
    List<ProblemCode> accepted = new ArrayList<>();
    for (String code : codes.isEmpty() ? List.<String>of() : splitOnCommas(Setting.ACCEPTED_PROBLEMS, codes)) {
      if (code.equals(ProblemCode.SHARDS_NOT_EXPORTED.wire())) {
        // A setting from before an upgrade must not keep the node from starting. The status lists the problem anyway.
        continue;
      }
      accepted.add(ProblemCode.fromWire(code).filter(ProblemCode::isAcceptable)
          .orElseThrow(() -> new ConfigException(sources.nameOf(Setting.ACCEPTED_PROBLEMS) + " contains '" + code
              + "'; only these problems can be accepted: " + Stream.of(ProblemCode.values())
                  .filter(ProblemCode::isAcceptable).map(ProblemCode::wire).collect(Collectors.joining(", ")))));
    }
    return Set.copyOf(accepted);
  }

  private static BackupSettings backups(Sources sources) throws ConfigException {
    String target = Objects.requireNonNullElse(sources.get(Setting.BACKUP_TARGET), "");
    String credentials = Objects.requireNonNullElse(sources.get(BackupSettings.CREDENTIALS), "");
    String addressing = sources.required(BackupSettings.ADDRESSING);
    if (!BucketAddress.ADDRESSING.contains(addressing)) {
      throw new ConfigException(BackupSettings.ADDRESSING.variable() + " is '" + addressing + "', not one of "
          + String.join(", ", BucketAddress.ADDRESSING));
    }
    BackupSettings backups = new BackupSettings(target,
        durationOfAtLeastOneSecond(sources, Setting.BACKUP_INTERVAL, MONTH),
        number(sources, Setting.BACKUP_KEEP, 1, MAX_BACKUPS), sources.required(BackupSettings.REGION), credentials,
        Objects.requireNonNullElse(sources.get(BackupSettings.CA), ""), addressing,
        sources.isTrue(Setting.BACKUP_CONTINUOUS));
    if (backups.continuous() && target.isEmpty()) {
      throw new ConfigException(
          Setting.BACKUP_CONTINUOUS.variable() + " needs a target; set " + Setting.BACKUP_TARGET.variable());
    }
    requireValidTarget(Setting.BACKUP_TARGET, backups);
    return backups;
  }

  static void requireValidTarget(ServerSetting setting, BackupSettings backups) throws ConfigException {
    String target = backups.target();
    if (!target.isEmpty() && !backups.isDirectory()) {
      try {
        backups.bucket();
      } catch (IllegalArgumentException _) {
        throw new ConfigException(setting.variable() + " is '" + target
            + "'; expected an absolute directory path, s3://bucket or "
            + (backups.addressing().equals("virtual-host") ? "https://bucket.host" : "https://host/bucket"));
      }
    }
  }

  public NexusConfig {
    keepers = List.copyOf(keepers);
    members = List.copyOf(members);
  }

  /**
   * Reads the configuration; flags override the environment, which overrides the file.
   *
   * @throws ConfigException naming what is wrong
   */
  public static NexusConfig read(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(Setting.KNOWN, arguments, environment);
    List<ClusterMember> members = members(sources);
    List<URI> keepers = keepers(sources);
    int shares = keepers.size();
    return new NexusConfig(
        ServerSettings.read(sources),
        ServerSettings.address(sources, Setting.TLS_PORT),
        dataDirectory(sources),
        keepers,
        durationOfAtLeastOneSecond(sources, Setting.KEEPER_UPDATE_INTERVAL, DAY),
        threshold(sources, shares),
        number(sources, Setting.MAX_SHARE_COUNT, shares, MAX_SHARD_INDEX),
        sources.required(Setting.BACKEND_STORE).toLowerCase(Locale.ROOT),
        number(sources, Setting.MAX_VERSIONS, 1, MAX_VERSIONS),
        number(sources, Setting.MAX_CIPHERTEXT, 1, Limits.MAX_CIPHER_BYTES),
        node(sources.required(Setting.NODE), members),
        members,
        cluster(sources.required(Setting.CLUSTER)),
        ServerSettings.plainAddress(sources, Setting.HEALTH_PORT),
        logins(sources),
        sources.isTrue(Setting.AUTO_CREATE_TENANTS),
        new RaftLog(number(sources, Setting.SNAPSHOT_ENTRIES, 1, MAX_ENTRIES),
            number(sources, Setting.KEPT_ENTRIES, 1, MAX_ENTRIES),
            number(sources, Setting.SEGMENT_BYTES, MIN_SEGMENT_BYTES, MAX_SEGMENT_BYTES),
            durationOfAtLeastOneSecond(sources, Setting.STALL_TIMEOUT, DAY)),
        rotationInterval(sources, Setting.ROOT_ROTATION_INTERVAL),
        rotationInterval(sources, Setting.TENANT_ROTATION_INTERVAL),
        sources.duration(Setting.ERASURE_INTERVAL),
        sources.duration(Setting.PRUNING_DELAY),
        new Comparison(durationOfAtLeastOneSecond(sources, Setting.COMPARISON_INTERVAL, DAY),
            durationOfAtLeastOneSecond(sources, Setting.SCRUB_INTERVAL, MONTH),
            number(sources, Setting.SCRUB_BYTES_PER_SECOND, MIN_SCRUB_BYTES, MAX_SCRUB_BYTES)),
        backups(sources),
        zones(sources, shares),
        sources.isTrue(Setting.AUDIT_RESOURCES),
        AuditStorageConfig.read(sources, backups(sources)),
        StatefulSetConfig.read(sources),
        sources.isTrue(Setting.UPGRADE_HOLD), acceptedProblems(sources));
  }

  public Roles roles() {
    return common.roles();
  }

  /** The number of root key shards: one per Keeper. */
  public int shares() {
    return keepers.size();
  }

  /** Whether only the cipher is served, without secrets and policies. */
  public boolean isLite() {
    return backendStore.equals("lite");
  }

  /** Whether the configured backend is unsupported here. Go SPIKE treats an unknown backend as its default. */
  public boolean isBackendUnsupported() {
    return !isLite() && !backendStore.equals(Setting.BACKEND_STORE.fallback());
  }

  public ClusterMember self() {
    return members.stream().filter(member -> member.name().equals(node)).findFirst().orElseThrow();
  }

  private static Path dataDirectory(Sources sources) throws ConfigException {
    String given = sources.required(Setting.DATA_DIR);
    Path directory = given.startsWith(HOME)
        ? Path.of(System.getProperty("user.home"), given.substring(HOME.length()))
        : Path.of(given);
    return directory.toAbsolutePath().normalize();
  }

  private static int threshold(Sources sources, int shares) throws ConfigException {
    return sources.get(Setting.THRESHOLD) == null
        ? ShamirDefaults.threshold(shares, sources.get(Setting.SHARES) != null)
        : number(sources, Setting.THRESHOLD, 1, shares);
  }

  private static List<URI> keepers(Sources sources) throws ConfigException {
    List<URI> keepers = new ArrayList<>();
    for (String element : splitOnCommas(Setting.KEEPER_PEERS, sources.required(Setting.KEEPER_PEERS))) {
      try {
        keepers.add(HttpsUrl.parse(element));
      } catch (IllegalArgumentException e) {
        throw new ConfigException(Setting.KEEPER_PEERS.variable() + ": " + e.getMessage());
      }
    }
    if (new HashSet<>(keepers).size() != keepers.size()) {
      throw new ConfigException(Setting.KEEPER_PEERS.variable() + " lists the same Keeper twice");
    }
    if (keepers.size() > MAX_SHARES) {
      throw new ConfigException(Setting.KEEPER_PEERS.variable() + " lists more than " + MAX_SHARES + " Keepers");
    }
    int shares = sources.get(Setting.SHARES) == null ? keepers.size() : number(sources, Setting.SHARES, 1, MAX_SHARES);
    if (keepers.size() != shares) {
      throw new ConfigException(Setting.KEEPER_PEERS.variable() + " lists " + keepers.size() + " Keepers, but "
          + Setting.SHARES.variable() + " is " + shares + "; correct the list, or remove that setting");
    }
    return keepers;
  }

  private static List<ClusterMember> members(Sources sources) throws ConfigException {
    List<String> elements = splitOnCommas(Setting.MEMBERS, sources.required(Setting.MEMBERS));
    List<ClusterMember> members = new ArrayList<>();
    // A pod appends its own entry to a shared list, which usually has it already.
    for (String element : sources.get(Setting.STATEFULSET) == null ? elements : new LinkedHashSet<>(elements)) {
      try {
        members.add(ClusterMember.parse(element));
      } catch (IllegalArgumentException e) {
        throw new ConfigException(Setting.MEMBERS.variable() + ": " + e.getMessage());
      }
    }
    Set<Object> seen = new HashSet<>();
    for (ClusterMember member : members) {
      if (!seen.add(member.name()) || !seen.add(member.address()) || !seen.add("raft " + member.raft().raftAddress())) {
        throw new ConfigException(
            Setting.MEMBERS.variable() + " lists the ID or address of node '" + member.name() + "' twice");
      }
    }
    return members;
  }

  private static List<String> splitOnCommas(ServerSetting setting, String text) throws ConfigException {
    List<String> elements = new ArrayList<>();
    for (int start = 0; start <= text.length();) {
      int comma = text.indexOf(',', start);
      int end = comma < 0 ? text.length() : comma;
      String element = text.substring(start, end).strip();
      if (element.isEmpty()) {
        throw new ConfigException(setting.variable() + " has an empty element");
      }
      elements.add(element);
      start = end + 1;
    }
    return elements;
  }

  private static String node(String name, List<ClusterMember> members) throws ConfigException {
    if (members.stream().noneMatch(member -> member.name().equals(name))) {
      throw new ConfigException(Setting.NODE.variable() + " is '" + name + "', which is not listed in "
          + Setting.MEMBERS.variable());
    }
    return name;
  }

  private static UUID cluster(String text) throws ConfigException {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException _) {
      throw new ConfigException(Setting.CLUSTER.variable() + " is '" + text + "', which is not a UUID");
    }
  }

  private static Duration rotationInterval(Sources sources, ServerSetting setting) throws ConfigException {
    return sources.get(setting) == null ? Duration.ZERO : sources.duration(setting, MAX_ROTATION_INTERVAL);
  }

  private static Duration durationOfAtLeastOneSecond(Sources sources, ServerSetting setting, Duration max)
      throws ConfigException {
    Duration value = sources.duration(setting, max);
    if (value.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new ConfigException(sources.nameOf(setting) + " must be at least 1s");
    }
    return value;
  }

  private static int number(Sources sources, ServerSetting setting, int min, int max) throws ConfigException {
    String text = sources.required(setting);
    if (text.matches("[0-9]{1,10}")) {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return (int) value;
      }
    }
    throw new ConfigException(
        sources.nameOf(setting) + " is '" + text + "', not a number from " + min + " to " + max);
  }

  public static List<? extends Option> options() {
    return Setting.KNOWN.options();
  }
}
