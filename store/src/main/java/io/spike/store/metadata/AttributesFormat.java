package io.spike.store.metadata;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.store.proto.SecretTerms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts a secret's attributes (type, workload binding, labels, validity period) and imported timestamps to and from
 * their stored form.
 */
final class AttributesFormat {

  private AttributesFormat() {}

  /** Starts from {@code old}, so that fields that a newer version has written survive. */
  static SecretTerms.Attributes encode(SecretTerms.Attributes old, SecretAttributes attributes) {
    SecretTerms.Attributes.Builder next = old.toBuilder().setType(switch (attributes.type()) {
      case RAW -> SecretTerms.Attributes.Type.RAW;
      case WORKLOAD -> SecretTerms.Attributes.Type.WORKLOAD;
      case KUBERNETES -> SecretTerms.Attributes.Type.KUBERNETES;
    }).setSpiffeId(attributes.spiffeId()).clearLabels().addAllLabels(encode(attributes.labels())).clearAnnotations()
        .addAllAnnotations(encode(attributes.annotations())).clearNotBefore().clearExpirationDate();
    if (attributes.notBefore() != null) {
      next.setNotBefore(encode(attributes.notBefore()));
    }
    if (attributes.expirationDate() != null) {
      next.setExpirationDate(encode(attributes.expirationDate()));
    }
    return next.build();
  }

  /** Rejects an unknown type, because it may restrict access in a way that this version cannot enforce. */
  static SecretAttributes decode(SecretTerms.Attributes stored) {
    return new SecretAttributes(switch (stored.getType()) {
      case RAW -> SecretType.RAW;
      case WORKLOAD -> SecretType.WORKLOAD;
      case KUBERNETES -> SecretType.KUBERNETES;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown secret type " + stored.getTypeValue());
    }, stored.getSpiffeId(), decode(stored.getLabelsList()), decode(stored.getAnnotationsList()),
        decode(stored.hasNotBefore(), stored.getNotBefore()),
        decode(stored.hasExpirationDate(), stored.getExpirationDate()));
  }

  static SecretTerms.Origin encode(MetadataFields.SourceTimestamps origin) {
    SecretTerms.Origin.Builder stored = SecretTerms.Origin.newBuilder().setVersion(origin.version());
    if (origin.created() != null) {
      stored.setCreated(encode(origin.created()));
    }
    if (origin.updated() != null) {
      stored.setUpdated(encode(origin.updated()));
    }
    return stored.build();
  }

  static MetadataFields.SourceTimestamps decode(SecretTerms.Origin stored) {
    return new MetadataFields.SourceTimestamps(decode(stored.hasCreated(), stored.getCreated()),
        decode(stored.hasUpdated(), stored.getUpdated()), stored.getVersion());
  }

  static SecretTerms.Time encode(Instant time) {
    return SecretTerms.Time.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()).build();
  }

  static @Nullable Instant decode(boolean present, SecretTerms.Time time) {
    return present ? Instant.ofEpochSecond(time.getSeconds(), time.getNanos()) : null;
  }

  private static List<SecretTerms.Label> encode(Map<String, String> entries) {
    return entries.entrySet().stream()
        .map(entry -> SecretTerms.Label.newBuilder().setName(entry.getKey()).setValue(entry.getValue()).build())
        .toList();
  }

  private static Map<String, String> decode(List<SecretTerms.Label> entries) {
    Map<String, String> map = new TreeMap<>();
    entries.forEach(entry -> map.put(entry.getName(), entry.getValue()));
    return map;
  }
}
