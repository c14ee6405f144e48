package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.api.SecretAttributes;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.proto.SecretTerms;
import io.spike.store.tenant.TenantPath;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a secret or, under {@link RecordKind#TENANT_DEFAULTS}, the defaults for all secrets of a tenant. Immutable. Times and durations are in
 * nanoseconds, times since 1970.
 *
 * <p>Every update starts from the stored protobuf message, so fields that a newer version has written survive it.
 */
public final class MetadataFields {

  public static final MetadataFields NONE = new MetadataFields(SecretTerms.getDefaultInstance());

  private final SecretTerms message;
  private final SortedMap<String, String> customMetadata = new TreeMap<>();
  private final SortedMap<Long, Long> expiries = new TreeMap<>();
  private final SecretAttributes attributes;
  private final SourceTimestamps sourceTimestamps;
  private final @Nullable Instant renewBy;

  /**
   * The timestamps that a secret had where it was exported; null for those that are unknown.
   *
   * @param version the version that was created with them
   */
  public record SourceTimestamps(@Nullable Instant created, @Nullable Instant updated, long version) {}

  private MetadataFields(SecretTerms message) {
    this.message = message;
    attributes = message.hasAttributes() ? AttributesFormat.decode(message.getAttributes()) : SecretAttributes.NONE;
    sourceTimestamps = AttributesFormat.decode(message.getOrigin());
    renewBy = AttributesFormat.decode(message.hasRenewBy(), message.getRenewBy().getTime());
    message.getLabelsList().forEach(label -> customMetadata.put(label.getName(), label.getValue()));
    message.getEndsList().forEach(end -> expiries.put(end.getVersion(), end.getTime()));
  }

  private MetadataFields(SecretTerms.Builder message) {
    this(message.build());
  }

  /** What deleting a secret with all its metadata leaves behind: the highest version number that it had. */
  public static MetadataFields removed(long highest) {
    return new MetadataFields(SecretTerms.newBuilder().setRemoved(highest));
  }

  /** The highest version that was deleted together with the metadata; 0 if none was. */
  public long removed() {
    return message.getRemoved();
  }

  public static MetadataFields decode(byte[] content) throws DecryptionException {
    try {
      return new MetadataFields(SecretTerms.parseFrom(content));
    } catch (InvalidProtocolBufferException | IllegalArgumentException | DateTimeException | ArithmeticException e) {
      throw new DecryptionException("the record is not secret metadata: " + e.getMessage());
    }
  }

  /** Equal metadata gives equal bytes. */
  public byte[] encode() {
    return message.toByteArray();
  }

  /** How many versions are kept; 0 if not set. */
  public int maxVersions() {
    return message.getMaxVersions();
  }

  public MetadataFields withMaxVersions(int max) {
    return new MetadataFields(message.toBuilder().setMaxVersions(max));
  }

  /** Whether a write must state the version it expects. */
  public boolean isCasRequired() {
    return message.getCasRequired();
  }

  public MetadataFields withCasRequired(boolean required) {
    return new MetadataFields(message.toBuilder().setCasRequired(required));
  }

  /** The lifetime of a version written at {@code time}; 0 if not set. A negative default disables expiry for the whole tenant. */
  public long lifetime(long time) {
    long length = 0;
    for (SecretTerms.Lifetime each : message.getLifetimesList()) {
      length = each.getSince() <= time ? each.getLength() : length;
    }
    return length;
  }

  /** Sets the lifetime of versions written from {@code now} on. */
  public MetadataFields withLifetime(long now, long length) {
    return lifetime(Long.MAX_VALUE) == length
        ? this
        : new MetadataFields(
            message.toBuilder().addLifetimes(SecretTerms.Lifetime.newBuilder().setSince(now).setLength(length)));
  }

  /** Whether a lifetime or an expiry time was ever set. */
  public boolean canExpire() {
    return message.getLifetimesCount() > 0 || message.getEndsCount() > 0;
  }

  /**
   * The keys that rotation rules write in this secret, each with the full path of the secret that has the rule.
   *
   * @param metadataByPath reads the metadata of another secret of the same tenant
   */
  public SortedMap<String, String> managedKeys(String fullPath, Function<String, MetadataFields> metadataByPath) {
    SortedMap<String, String> keys = new TreeMap<>();
    for (String source : derivedFrom()) {
      TenantPath at = TenantPath.parse(fullPath);
      metadataByPath.apply(source).rotation().ifPresent(rule -> rule.rule().derivedKeysIn(at.path())
          .forEach(derived -> keys.put(derived.key(), new TenantPath(at.tenant(), source).fullPath())));
    }
    rotation().map(StoredRotation::rule).ifPresent(rule -> {
      rule.credentialKeys().forEach(key -> keys.put(key, fullPath));
      rule.derivedKeysIn("").forEach(derived -> keys.put(derived.key(), fullPath));
    });
    return keys;
  }

  public SortedMap<String, String> customMetadata() {
    return Collections.unmodifiableSortedMap(customMetadata);
  }

  public MetadataFields withCustomMetadata(Map<String, String> entries) {
    Map<String, SecretTerms.Label> old = new HashMap<>();
    message.getLabelsList().forEach(label -> old.put(label.getName(), label));
    SecretTerms.Builder next = message.toBuilder().clearLabels();
    new TreeMap<>(entries).forEach((name, value) -> next.addLabels(
        old.getOrDefault(name, SecretTerms.Label.getDefaultInstance()).toBuilder().setName(name).setValue(value)));
    return new MetadataFields(next);
  }

  /** The top-level keys whose values exposure reports ignore, sorted. */
  public List<String> nonSecretKeys() {
    return List.copyOf(message.getNonSecretKeysList());
  }

  public MetadataFields withNonSecretKeys(Collection<String> keys) {
    return new MetadataFields(message.toBuilder().clearNonSecretKeys().addAllNonSecretKeys(new TreeSet<>(keys)));
  }

  public Optional<StoredRotation> rotation() {
    return message.hasRotation() ? Optional.of(new StoredRotation(message.getRotation())) : Optional.empty();
  }

  public MetadataFields withRotation(StoredRotation next) {
    return new MetadataFields(message.toBuilder().setRotation(next.message));
  }

  public MetadataFields withoutRotation() {
    return new MetadataFields(message.toBuilder().clearRotation());
  }

  /** The secrets of the same tenant whose rules may name derived keys in this one. Their rules decide. */
  public List<String> derivedFrom() {
    return List.copyOf(message.getDerivedFromList());
  }

  public MetadataFields withDerivedFrom(Collection<String> paths) {
    return new MetadataFields(message.toBuilder().clearDerivedFrom().addAllDerivedFrom(new TreeSet<>(paths)));
  }

  /** Expiry times by version number, which override the lifetime; 0 means never. */
  public SortedMap<Long, Long> expiries() {
    return Collections.unmodifiableSortedMap(expiries);
  }

  public MetadataFields withExpiries(Map<Long, Long> times) {
    Map<Long, SecretTerms.End> old = new HashMap<>();
    message.getEndsList().forEach(end -> old.put(end.getVersion(), end));
    SecretTerms.Builder next = message.toBuilder().clearEnds();
    new TreeMap<>(times).forEach((version, time) -> next.addEnds(
        old.getOrDefault(version, SecretTerms.End.getDefaultInstance()).toBuilder().setVersion(version).setTime(time)));
    return new MetadataFields(next);
  }

  public SecretAttributes attributes() {
    return attributes;
  }

  public MetadataFields withAttributes(SecretAttributes next) {
    return next.equals(attributes)
        ? this
        : new MetadataFields(message.toBuilder().setAttributes(AttributesFormat.encode(message.getAttributes(), next)));
  }

  /** The renewal date that was set for this version. Only one version has one. */
  public Optional<Instant> renewBy(long version) {
    return Optional.ofNullable(message.getRenewBy().getVersion() == version ? renewBy : null);
  }

  public MetadataFields withRenewBy(long version, Instant date) {
    return new MetadataFields(message.toBuilder()
        .setRenewBy(SecretTerms.RenewBy.newBuilder().setVersion(version).setTime(AttributesFormat.encode(date))));
  }

  public MetadataFields withoutRenewBy() {
    return new MetadataFields(message.toBuilder().clearRenewBy());
  }

  public SourceTimestamps sourceTimestamps() {
    return sourceTimestamps;
  }

  public MetadataFields withSourceTimestamps(SourceTimestamps next) {
    return new MetadataFields(message.toBuilder().setOrigin(AttributesFormat.encode(next)));
  }

  /** When the metadata was first written; 0 if it never was. */
  public long created() {
    return message.getCreated();
  }

  public long updated() {
    return message.getUpdated();
  }

  /** Records an update at {@code now}. */
  public MetadataFields withUpdateTime(long now) {
    return new MetadataFields(message.toBuilder().setCreated(created() == 0 ? now : created()).setUpdated(now));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MetadataFields that && message.equals(that.message);
  }

  @Override
  public int hashCode() {
    return message.hashCode();
  }

  /** Omits custom metadata, which is user text. */
  @Override
  public String toString() {
    return "MetadataFields[" + customMetadata.size() + " custom keys]";
  }
}
