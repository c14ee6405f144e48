package io.spike.nexus.config;

import io.spike.api.Limits;
import io.spike.api.Validation;
import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.config.Sources;
import io.spike.identity.Roles;
import io.spike.keeper.process.ServerSetting;
import io.spike.keeper.process.ServerSettings;
import io.spike.store.tenant.TenantPath;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All a node is told. Immutable.
 *
 * @param common as every server is
 * @param bind where to serve HTTP
 * @param dataDirectory absolute; holds {@code store} and {@code raft}
 * @param keepers https URLs, shard index 1 first
 * @param keeperUpdateInterval how often the leader gives every Keeper its shard, whatever it holds
 * @param threshold k of the deal that initialization makes
 * @param maxShardIndex the largest index of a shard that a restore takes
 * @param backendStore SPIKE's word, in lower case; {@code lite} serves the cipher alone, any other everything
 * @param maxSecretVersions how many versions a new secret keeps
 * @param maxCipherBytes the largest plaintext that the cipher takes
 * @param node this node's name, one of {@code members}
 * @param members all nodes, this one included
 * @param cluster the Raft group
 * @param healthBind the plain connector; null for none
 * @param logins how clients get in that show no certificate with each request
 * @param autoCreateTenants whether a tenant's first write creates the tenant
 * @param raftLog how much of the Raft log is kept
 * @param rootRotationInterval how old the root key may become before the leader rotates it; zero: never by itself
 * @param tenantRotationInterval the same of tenants' keys
 * @param erasureInterval the least time between two erasures of what was destroyed
 * @param pruningDelay how long after its start, or a leap of log time, a leader waits before it has old values pruned
 * @param comparison how often and how thoroughly nodes compare what they hold
 * @param backups where and how often they are made by themselves
 * @param zones where nodes and Keepers stand
 * @param auditResources whether lines of the audit stream name what requests are about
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
    Backups backups,
    Zones zones, boolean auditResources) {

  private static final int MAX_SHARES = 255;
  private static final int MAX_SHARD_INDEX = 65_535;
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(31);
  private static final Duration LONGEST_ROTATION = Duration.ofDays(3650);
  private static final int MAX_VERSIONS = 1000;
  private static final int MAX_BACKUPS = 400;
  private static final int MAX_ENTRIES = 100_000_000;
  private static final int MIN_SEGMENT_BYTES = 64 * 1024;
  private static final int MAX_SEGMENT_BYTES = 256 * 1024 * 1024;
  private static final int MIN_SCRUB_BYTES = 64 * 1024;
  private static final int MAX_SCRUB_BYTES = 512 * 1024 * 1024;
  private static final String HOME = "~/";

  /**
   * How much of the Raft log a node keeps. Lower numbers make snapshots more frequent; the defaults are meant for
   * production.
   *
   * @param snapshotEntries a snapshot is taken after so many entries at latest
   * @param keptEntries how many stay behind a snapshot
   * @param segmentBytes size of a file, the unit in which the log is purged
   */
  public record RaftLog(int snapshotEntries, int keptEntries, int segmentBytes) {}

  /**
   * How often and how thoroughly nodes compare what they hold.
   *
   * @param interval the least time between two places in the log at which they do, from a second
   * @param scrubInterval the least time between the starts of two passes over all stored rows
   * @param scrubBytesPerSecond how fast rows are read
   */
  public record Comparison(Duration interval, Duration scrubInterval, int scrubBytesPerSecond) {}

  /**
   * How clients get in that show no certificate with each request.
   *
   * @param vaultBind where Vault's clients are served without one; null where they are not
   * @param tokenLife how long a token counts
   * @param jwtAudience of JWT-SVIDs that one can log in with; empty: with none
   * @param jwtTenant whose secrets alone such a login is for
   */
  public record Logins(@Nullable InetSocketAddress vaultBind, Duration tokenLife, String jwtAudience,
      String jwtTenant) {}

  private static Logins logins(Sources sources) throws ConfigException {
    String audience = Objects.requireNonNullElse(sources.get(Setting.JWT_AUDIENCE), "");
    String tenant = Objects.requireNonNullElse(sources.get(Setting.JWT_TENANT), "");
    if (audience.isEmpty() != tenant.isEmpty()) {
      throw new ConfigException(Setting.JWT_AUDIENCE.variable() + " and " + Setting.JWT_TENANT.variable()
          + " go together: logins by JWT are of one audience, for one tenant");
    }
    if (!tenant.isEmpty() && !TenantPath.NAME.matcher(tenant).matches()) {
      throw new ConfigException(Setting.JWT_TENANT.variable() + " '" + tenant + "' cannot be a tenant's name");
    }
    return new Logins(
        sources.get(Setting.VAULT_PORT) == null ? null : ServerSettings.address(sources, Setting.VAULT_PORT),
        sources.duration(Setting.TOKEN_TTL), audience, tenant);
  }

  /**
   * Backups that the cluster makes by itself.
   *
   * @param target an absolute directory, or the https address of a bucket; empty: none are made
   * @param interval how old the newest proven one may become
   * @param keep how many proven ones are kept
   * @param region of the bucket
   * @param credentials file with the bucket's access key, secret key and perhaps a session token; empty for the AWS default chain
   * @param ca file with the certificate authorities of the bucket's endpoint; empty for this machine's
   * @param addressing see {@link BucketAddress#parse}
   */
  public record Backups(String target, Duration interval, int keep, String region, String credentials, String ca,
      String addressing) {

    /** With this machine's certificate authorities, and automatic addressing. */
    public Backups(String target, Duration interval, int keep, String region, String credentials) {
      this(target, interval, keep, region, credentials, "", "auto");
    }

    /** The target as a bucket; throws {@link IllegalArgumentException} where it is none. */
    public BucketAddress bucket() {
      return BucketAddress.parse(target, addressing, region);
    }
  }

  /**
   * Where nodes and Keepers stand. What is in one zone may be lost at once.
   *
   * @param own this node's; empty for none
   * @param leading whose nodes shall lead where they can; empty for any
   * @param keepers one for each Keeper, in the order of the shards; empty where that is not told
   */
  public record Zones(String own, String leading, List<String> keepers) {

    /** Copies the list. */
    public Zones {
      keepers = List.copyOf(keepers);
    }
  }

  private static Zones zones(Sources sources, int shares) throws ConfigException {
    String keepers = Objects.requireNonNullElse(sources.get(Setting.KEEPER_ZONES), "");
    List<String> each = keepers.isEmpty() ? List.of() : elements(Setting.KEEPER_ZONES, keepers);
    if (!each.isEmpty() && each.size() != shares) {
      throw new ConfigException(Setting.KEEPER_ZONES.variable() + " has " + each.size() + " zones for " + shares
          + " Keepers");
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
      throw new ConfigException(setting.variable() + " has '" + name + "', which " + error);
    }
    return name;
  }

  private static Backups backups(Sources sources) throws ConfigException {
    String target = Objects.requireNonNullElse(sources.get(Setting.BACKUP_TARGET), "");
    String credentials = Objects.requireNonNullElse(sources.get(Setting.BACKUP_CREDENTIALS), "");
    String addressing = sources.required(Setting.BACKUP_ADDRESSING);
    if (!BucketAddress.ADDRESSING.contains(addressing)) {
      throw new ConfigException(Setting.BACKUP_ADDRESSING.variable() + " is '" + addressing + "', not one of "
          + String.join(", ", BucketAddress.ADDRESSING));
    }
    Backups backups = new Backups(target, atLeastASecond(sources, Setting.BACKUP_INTERVAL, MONTH),
        number(sources, Setting.BACKUP_KEEP, 1, MAX_BACKUPS), sources.required(Setting.BACKUP_REGION), credentials,
        Objects.requireNonNullElse(sources.get(Setting.BACKUP_CA), ""), addressing);
    if (!target.isEmpty() && !target.startsWith("/")) {
      try {
        backups.bucket();
      } catch (IllegalArgumentException _) {
        throw new ConfigException(Setting.BACKUP_TARGET.variable() + " is '" + target
            + "', which is no absolute directory, no s3://bucket and no "
            + (addressing.equals("virtual-host") ? "https://bucket.host" : "https://host/bucket"));
      }
    }
    return backups;
  }

  /** Copies the lists. */
  public NexusConfig {
    keepers = List.copyOf(keepers);
    members = List.copyOf(members);
  }

  /**
   * Reads flags over environment over file.
   *
   * @param arguments of the command line
   * @param environment as of {@link System#getenv()}
   * @throws ConfigException with one sentence that names what is wrong
   */
  public static NexusConfig read(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(Setting.KNOWN, arguments, environment);
    List<ClusterMember> members = members(sources.required(Setting.MEMBERS));
    int shares = number(sources, Setting.SHARES, 1, MAX_SHARES);
    return new NexusConfig(
        ServerSettings.read(sources),
        ServerSettings.address(sources, Setting.TLS_PORT),
        dataDirectory(sources),
        keepers(sources.required(Setting.KEEPER_PEERS), shares),
        atLeastASecond(sources, Setting.KEEPER_UPDATE_INTERVAL, DAY),
        number(sources, Setting.THRESHOLD, 1, shares),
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
            number(sources, Setting.SEGMENT_BYTES, MIN_SEGMENT_BYTES, MAX_SEGMENT_BYTES)),
        rotationInterval(sources, Setting.ROOT_ROTATION_INTERVAL),
        rotationInterval(sources, Setting.TENANT_ROTATION_INTERVAL),
        sources.duration(Setting.ERASURE_INTERVAL),
        sources.duration(Setting.PRUNING_DELAY),
        new Comparison(atLeastASecond(sources, Setting.COMPARISON_INTERVAL, DAY),
            atLeastASecond(sources, Setting.SCRUB_INTERVAL, MONTH),
            number(sources, Setting.SCRUB_BYTES_PER_SECOND, MIN_SCRUB_BYTES, MAX_SCRUB_BYTES)),
        backups(sources),
        zones(sources, shares),
        sources.isTrue(Setting.AUDIT_RESOURCES));
  }

  /** Which SPIFFE IDs are built in. */
  public Roles roles() {
    return common.roles();
  }

  /** How many shards the root key is dealt into: one for each Keeper. */
  public int shares() {
    return keepers.size();
  }

  /** Whether the cipher alone is served, without secrets and policies. */
  public boolean lite() {
    return backendStore.equals("lite");
  }

  /** Whether the backend asked for is one that this server does not have; SPIKE takes what it does not know for its default. */
  public boolean backendNotApplicable() {
    return !lite() && !backendStore.equals(Setting.BACKEND_STORE.fallback());
  }

  /** This node's own entry. */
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

  private static List<URI> keepers(String text, int shares) throws ConfigException {
    List<URI> keepers = new ArrayList<>();
    for (String element : elements(Setting.KEEPER_PEERS, text)) {
      try {
        keepers.add(HttpsUrl.parse(element));
      } catch (IllegalArgumentException e) {
        throw new ConfigException(Setting.KEEPER_PEERS.variable() + ": " + e.getMessage());
      }
    }
    if (new HashSet<>(keepers).size() != keepers.size()) {
      throw new ConfigException(Setting.KEEPER_PEERS.variable() + " names a Keeper twice");
    }
    if (keepers.size() != shares) {
      throw new ConfigException(Setting.KEEPER_PEERS.variable() + " names " + keepers.size() + " Keepers, but "
          + Setting.SHARES.variable() + " is " + shares);
    }
    return keepers;
  }

  private static List<ClusterMember> members(String text) throws ConfigException {
    List<ClusterMember> members = new ArrayList<>();
    for (String element : elements(Setting.MEMBERS, text)) {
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
            Setting.MEMBERS.variable() + " has a name or address of node '" + member.name() + "' twice");
      }
    }
    return members;
  }

  private static List<String> elements(ServerSetting setting, String text) throws ConfigException {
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
      throw new ConfigException(Setting.NODE.variable() + " is '" + name + "', which is not in "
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
    return sources.get(setting) == null ? Duration.ZERO : sources.duration(setting, LONGEST_ROTATION);
  }

  private static Duration atLeastASecond(Sources sources, ServerSetting setting, Duration most) throws ConfigException {
    Duration value = sources.duration(setting, most);
    if (value.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new ConfigException(sources.nameOf(setting) + " is less than a second");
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

  /** Every setting of a node. */
  public static List<? extends Option> options() {
    return Setting.KNOWN.options();
  }
}
