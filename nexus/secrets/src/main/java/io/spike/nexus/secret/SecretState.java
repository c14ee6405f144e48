package io.spike.nexus.secret;

import io.spike.api.Position;
import io.spike.api.Renewal;
import io.spike.api.Rotation;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.SecretSettings;
import io.spike.api.text.GoDuration;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.log.Clocks;
import io.spike.store.log.LogState;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A secret at one moment, without its values: the stored versions combined with the metadata, which is encrypted and so
 * opaque to the replicated state machine. All APIs take settings and expiry from here. Immutable. Times and durations
 * are in nanoseconds, times since 1970.
 *
 * @param stored null if no version was ever written, or only {@linkplain MetadataReader.Snapshot#secretWithoutVersions
 *     the settings} were read
 * @param metadataSequence the sequence of the entry that holds {@code metadata}; 0 if there is none
 * @param defaultsSequence likewise for {@code defaults}
 * @param defaults the tenant's settings for all its secrets
 * @param time the moment at which expiry is evaluated
 * @param origin the restores that the cluster has been through
 * @param fallsBack as in {@link MetadataReader#fallsBack}
 */
public record SecretState(@Nullable Secret stored, long metadataSequence, MetadataFields metadata,
    long defaultsSequence, MetadataFields defaults, long time, Origin origin, RelatedRecords related,
    boolean fallsBack) {

  /**
   * One version.
   *
   * @param expiry when it expires or expired; 0 for never
   * @param expired whether it is unreadable only because it has expired
   */
  public record Version(Secret.Version stored, long expiry, boolean expired) {

    public long number() {
      return stored.number();
    }

    public boolean isReadable() {
      return stored.live() && !expired;
    }

    public boolean isDestroyed() {
      return !stored.hasValue();
    }

    /** Whether undelete would make it readable again. */
    public boolean isRestorable() {
      return stored.isSoftDeleted() || expired;
    }

    /** When it was deleted or expired; 0 if neither happened. */
    public long deletedTime() {
      return expired ? expiry : stored.softDeletedAt();
    }
  }

  public SecretAttributes attributes() {
    return metadata.attributes();
  }

  /** The same state with expiry evaluated at another time. */
  SecretState withTime(long moment) {
    return new SecretState(stored, metadataSequence, metadata, defaultsSequence, defaults, moment, origin, related,
        fallsBack);
  }

  /** {@link #time} as an instant. */
  public Instant instant() {
    return Clocks.instant(time);
  }

  /**
   * A tag for optimistic concurrency, like an ETag. Includes the time of the version, because a restore from a backup
   * can reuse numbers.
   */
  public String revision() {
    return !exists(VersionSelection.CURRENT)
        ? SecretInfo.ABSENT
        : currentVersionNumber() + "-" + currentVersion().map(version -> version.stored.created()).orElse(0L) + "-"
            + metadataSequence;
  }

  /** The earlier of the expiration date and the expiry of the current version; null if there is neither. */
  public @Nullable Instant expiryTime() {
    Instant date = attributes().expirationDate();
    return currentVersion().filter(version -> version.expiry != 0).map(version -> Clocks.instant(version.expiry))
        .filter(expiry -> date == null || expiry.isBefore(date)).orElse(date);
  }

  /** Null without a current version or a date. May decrypt that version. */
  public @Nullable Renewal renewal() {
    return RenewalRules.of(this, related::certificates).orElse(null);
  }

  /** Describes the secret, whose full path is {@code path}. */
  public SecretInfo info(String path) {
    MetadataFields.SourceTimestamps origin = metadata.sourceTimestamps();
    boolean unchangedSinceImport = stored != null && stored.highest() == origin.version()
        && stored.current() == origin.version()
        && metadata.updated() == metadata.created();
    return new SecretInfo(path, currentVersionNumber(), revision(), attributes(),
        origin.created() != null ? origin.created() : Clocks.instant(createdTime()),
        origin.updated() != null && unchangedSinceImport
            ? origin.updated()
            : Clocks.instant(Math.max(updatedTime(), metadata.updated())),
        expiryTime(), renewal());
  }

  /** Its own settings, without the tenant's defaults. */
  public SecretSettings settings() {
    long lifetime = metadata.lifetime(Long.MAX_VALUE);
    return new SecretSettings(metadata.maxVersions(), metadata.isCasRequired(),
        lifetime == 0 ? "" : GoDuration.format(Duration.ofNanos(lifetime)), metadata.customMetadata(),
        metadata.nonSecretKeys());
  }

  /** The rotation rule and status of this secret, whose full path is {@code path}; null if it has no rule. */
  public @Nullable Rotation rotation(String path) {
    return metadata.rotation().map(
        rule -> new RotationStatus(path, rule, this).describe()).orElse(null);
  }

  /** Empty without a rotation rule. Needs the versions. */
  public Optional<LiveCredentials> credentials() {
    return metadata.rotation().map(rule -> new LiveCredentials(rule, this));
  }

  /** Whether its target may accept a credential other than the current one. Needs the versions. */
  public boolean hasUnsettledRotation() {
    return credentials().filter(each -> each.oldestValidVersion() != 0).isPresent();
  }

  /** The keys that rotation rules write in this secret, each with the full path of the secret that has the rule. */
  public SortedMap<String, String> managedKeys(String fullPath) {
    return metadata.managedKeys(fullPath, source -> related.secret(source).metadata());
  }

  public boolean casRequired() {
    return metadata.isCasRequired() || defaults.isCasRequired();
  }

  /** How many versions the next write keeps; {@code defaultMaxVersions} applies to a new secret without a setting. */
  public int maxVersions(int defaultMaxVersions) {
    int configured = Math.max(metadata.maxVersions(), defaults.maxVersions());
    return configured != 0 ? configured : stored != null ? stored.maxVersions() : defaultMaxVersions;
  }

  /**
   * The command that writes the next version and applies {@link #maxVersions}.
   *
   * @param current the version that the log must have as current, 0 for none; empty for any
   */
  public SecretCommand writeCommand(OptionalLong current, int defaultMaxVersions) {
    if (metadata.maxVersions() == 0 && defaults.maxVersions() == 0) {
      return new SecretCommand.WriteSecret(current, defaultMaxVersions);
    }
    SecretCommand write = new SecretCommand.WriteWithMaxVersions(maxVersions(defaultMaxVersions));
    return current.isPresent() ? new SecretCommand.IfCurrent(current.getAsLong(), write) : write;
  }

  /** The lifetime of a version written from now on; 0 if it does not expire. */
  public long lifetime() {
    return lifetime(Long.MAX_VALUE);
  }

  private long lifetime(long created) {
    long ofTenant = defaults.lifetime(created);
    long ofSecret = metadata.lifetime(created);
    return ofTenant < 0 ? 0 : ofTenant == 0 || ofSecret == 0 ? ofTenant + ofSecret : Math.min(ofTenant, ofSecret);
  }

  /** False if no version has ever had an expiry time. */
  public boolean mayExpire() {
    return metadata.canExpire() || defaults.canExpire();
  }

  /** Applies the metadata to a stored version of this secret. */
  public Version describe(Secret.Version version) {
    long lifetime = lifetime(version.created());
    long expiry = metadata.expiries().getOrDefault(version.number(), lifetime == 0 ? 0 : version.created() + lifetime);
    return new Version(version, expiry, version.live() && expiry != 0 && expiry <= time);
  }

  /** The versions that are kept, ascending. KV version 2 forgets those that were deleted together with the metadata. */
  public List<Version> versions(VersionSelection selection) {
    return stored == null
        ? List.of()
        : stored.versions().stream().filter(version -> isKnown(selection, version)).map(this::describe).toList();
  }

  /** A version by its number, readable or not; 0 means the {@link #selectedVersionNumber}. */
  public Optional<Version> version(VersionSelection selection, long number) {
    return Optional.ofNullable(stored)
        .flatMap(secret -> secret.version(number == 0 ? selectedVersionNumber(selection) : number))
        .filter(version -> isKnown(selection, version)).map(this::describe);
  }

  private boolean isKnown(VersionSelection selection, Secret.Version version) {
    return selection.includes(version.number(), metadata.removed());
  }

  /** The number of the version that {@code selection} selects, even if it has expired; 0 if there is none. */
  public long selectedVersionNumber(VersionSelection selection) {
    VersionSelection effective = fallsBack && selection == VersionSelection.CURRENT
        ? VersionSelection.FALLBACK
        : selection;
    return stored == null ? 0 : effective.selectedVersionNumber(stored, metadata.removed());
  }

  /** The version that a read without a number returns; 0 if the newest one is deleted or has expired. */
  public long currentVersionNumber() {
    return currentVersion().map(Version::number).orElse(0L);
  }

  /** Whether the secret itself lets {@code caller} read a current version now; roles and policies must allow that too. */
  public boolean isReadableBy(Principal caller) {
    return currentVersion().isPresent() && allowsReadsBy(caller);
  }

  /** Whether a version, the metadata or the tenant's defaults may have changed since a read at {@code position}. */
  public boolean hasChangedSince(Position position, LogState state) {
    return stored == null || position.epoch() != state.position().clusterEpoch()
        || position.sequence() > state.sequence()
        || position.sequence() < Math.max(stored.lastSequence(), Math.max(metadataSequence, defaultsSequence));
  }

  /** Whether the validity period and the binding let {@code caller} read live versions now. */
  public boolean allowsReadsBy(Principal caller) {
    return attributes().isValid(instant()) && WorkloadBinding.allows(caller, attributes());
  }

  public boolean hasReadableNewest() {
    return version(VersionSelection.NEWEST, 0).filter(Version::isReadable).isPresent();
  }

  /** The version that Go SPIKE's clients get, which is an older one if the newest is deleted; 0 if there is none. */
  public long fallbackVersionNumber() {
    return fallbackVersion().map(Version::number).orElse(0L);
  }

  Optional<Version> fallbackVersion() {
    return version(VersionSelection.FALLBACK, 0).filter(Version::isReadable);
  }

  Optional<Version> currentVersion() {
    return version(VersionSelection.CURRENT, 0).filter(Version::isReadable);
  }

  /** The oldest version as Go SPIKE defines it; 0 if there is none. */
  public long oldestVersionNumber() {
    List<Version> versions = versions(VersionSelection.CURRENT);
    return stored != null && versions.stream().noneMatch(Version::expired)
        ? stored.oldest()
        : versions.stream().filter(Version::isReadable).mapToLong(Version::number).findFirst().orElse(0);
  }

  /** Whether the secret has versions or metadata. */
  public boolean exists(VersionSelection selection) {
    return metadata.created() != 0 || hasVersions(selection);
  }

  /** Whether it has any version, readable or not. */
  boolean hasVersions(VersionSelection selection) {
    return stored != null && selection.includes(stored.highest(), metadata.removed());
  }

  /** When the first version was written or, if there is none, the metadata. */
  public long createdTime() {
    return stored == null ? metadata.created() : stored.created();
  }

  /** When the current version last changed or, if there never was one, the metadata. */
  public long updatedTime() {
    return stored == null ? metadata.updated() : stored.updated();
  }
}
