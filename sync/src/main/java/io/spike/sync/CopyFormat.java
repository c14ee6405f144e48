package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.spike.api.KubernetesNames;
import io.spike.api.SecretInfo;
import io.spike.api.SecretValues;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.ValuesJson;
import io.spike.sync.SyncException.Reason;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a SPIKE secret (the source) is represented as a Kubernetes Secret (the copy), and the labels and annotations by
 * which the controller recognizes its copies.
 */
final class CopyFormat {

  static final String FIELD_MANAGER = "spike-sync";
  /** Set on a copy from a change of its data until its consumers have been restarted. */
  static final String RESTART_PENDING = "spike.ist/restart-pending";

  private static final String PREFIX = "spike.ist/";
  private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  private static final String OWNER = PREFIX + "owner";
  private static final String SOURCE = PREFIX + "source";
  private static final String REVISION = PREFIX + "revision";
  private static final String KEY_COUNT = PREFIX + "key-count";
  private static final String COPIED_LABELS = PREFIX + "copied-labels";
  private static final String COPIED_ANNOTATIONS = PREFIX + "copied-annotations";
  private static final String SECRET_TYPE = PREFIX + "secret-type";
  private static final String BASE64_KEYS = PREFIX + "base64-keys";
  /** Kubernetes turns these into credentials for its own API. */
  private static final Set<String> FORBIDDEN_TYPES = Set.of("kubernetes.io/service-account-token",
      "bootstrap.kubernetes.io/token");
  /** Helm trusts Secrets of these types as the records of its releases. */
  private static final String HELM_RELEASE_TYPES = "helm.sh/release.";

  private final Map<String, String> ownerLabels;
  private final MetadataAllowlist metadataKeys;

  /** The Lease identifies the installation. */
  CopyFormat(String namespace, String lease, MetadataAllowlist metadataKeys) {
    this.metadataKeys = metadataKeys;
    String owner = namespace + "." + lease;
    ownerLabels = Map.of(MANAGED_BY, FIELD_MANAGER, OWNER,
        KubernetesNames.isLabelValue(owner) ? owner : UUID.nameUUIDFromBytes(owner.getBytes(UTF_8)).toString());
  }

  Map<String, String> ownerLabels() {
    return ownerLabels;
  }

  boolean isOwned(Secret secret) {
    return secret.getMetadata().getLabels().entrySet().containsAll(ownerLabels.entrySet());
  }

  /** The revision that a copy was made from. */
  static Revision revision(Secret copy) {
    Map<String, String> annotations = copy.getMetadata().getAnnotations();
    return new Revision(annotations.getOrDefault(SOURCE, ""), annotations.getOrDefault(REVISION, ""));
  }

  /**
   * Whether nobody else has changed a copy's data. The API server transfers a key to whoever sets it, and the key count reveals removed
   * keys. This needs neither the source's values nor a hash of them.
   */
  static boolean hasOriginalData(Secret copy) {
    Set<String> keys = copy.getData().keySet();
    return Integer.toString(keys.size()).equals(copy.getMetadata().getAnnotations().get(KEY_COUNT))
        && (keys.isEmpty() || copy.getMetadata().getManagedFields().stream()
            .anyMatch(entry -> FIELD_MANAGER.equals(entry.getManager()) && entry.getFieldsV1() != null
                && entry.getFieldsV1().getAdditionalProperties().get("f:data") instanceof Map<?, ?> owned
                && keys.stream().allMatch(key -> owned.containsKey("f:" + key))));
  }

  static String type(SecretInfo source) {
    String type = source.attributes().annotations().getOrDefault(SECRET_TYPE, "").strip();
    if (FORBIDDEN_TYPES.contains(type) || type.startsWith(HELM_RELEASE_TYPES)) {
      throw invalidSourceError(source,
          "the Secret type " + Errors.excerpt(type) + " is not allowed; change the annotation " + SECRET_TYPE);
    }
    return type.isEmpty() ? "Opaque" : type;
  }

  /** Converts a source's values, a JSON object, to a Secret's base64 data. */
  static Map<String, String> toSecretData(SecretInfo source, byte @Nullable [] json) {
    Set<String> binary = new TreeSet<>(split(source.attributes().annotations().get(BASE64_KEYS)));
    Map<String, String> data = new TreeMap<>();
    try (SecretValues values = json == null ? null : ValuesJson.decode(json)) {
      if (values != null) {
        for (String key : values.names()) {
          data.put(key,
              Base64.getEncoder().encodeToString(binary.remove(key) ? decode(source, values, key) : values.utf8(key)));
        }
      }
    } catch (BadMessageException _) {
      throw invalidSourceError(source, "the value is not a JSON object");
    }
    if (!binary.isEmpty()) {
      throw invalidSourceError(source,
          "the annotation " + BASE64_KEYS + " lists keys that the secret does not have: "
              + Errors.excerpt(String.join(", ", binary)));
    }
    return data;
  }

  private static byte[] decode(SecretInfo source, SecretValues values, String key) {
    try {
      // base64(1) wraps its output.
      return Base64.getDecoder().decode(String.valueOf(values.text(key)).replaceAll("\\s", ""));
    } catch (IllegalArgumentException _) {
      throw invalidSourceError(source,
          "the key " + Errors.excerpt(key) + " is listed in " + BASE64_KEYS + ", but its value is not base64");
    }
  }

  static SyncException invalidSourceError(SecretInfo source, String message) {
    return new SyncException(Reason.INVALID_SOURCE, source.path() + ": " + message);
  }

  /** The desired copy. It keeps the metadata that others have added to {@code existing}. */
  Secret buildCopy(SecretRef target, SecretInfo source, Map<String, String> data, @Nullable Secret existing) {
    ObjectMeta metadata = (existing == null ? new ObjectMetaBuilder() : new ObjectMetaBuilder(existing.getMetadata()))
        .withNamespace(target.namespace()).withName(target.name()).build();
    Map<String, String> labels = new TreeMap<>(metadata.getLabels());
    Map<String, String> annotations = new TreeMap<>(metadata.getAnnotations());
    replaceCopiedEntries(labels, source.attributes().labels(), annotations, COPIED_LABELS);
    replaceCopiedEntries(annotations, source.attributes().annotations(), annotations, COPIED_ANNOTATIONS);
    labels.putAll(ownerLabels);
    annotations.put(SOURCE, source.path());
    annotations.put(REVISION, Revision.of(source).id());
    annotations.put(KEY_COUNT, Integer.toString(data.size()));
    metadata.setLabels(labels);
    metadata.setAnnotations(annotations);
    Secret copy = new Secret();
    copy.setMetadata(metadata);
    copy.setType(type(source));
    copy.setData(data);
    copy.setImmutable(existing == null ? null : existing.getImmutable());
    return copy;
  }

  /** Replaces the entries that were copied earlier, which the annotation {@code list} names. A source cannot set reserved keys. */
  private void replaceCopiedEntries(Map<String, String> entries, Map<String, String> source,
      Map<String, String> annotations, String list) {
    split(annotations.remove(list)).stream().filter(CopyFormat::isCopyable).forEach(entries::remove);
    List<String> keys = source.keySet().stream().filter(CopyFormat::isCopyable).filter(metadataKeys::allows).toList();
    keys.forEach(key -> entries.put(key, source.get(key)));
    if (!keys.isEmpty()) {
      annotations.put(list, String.join(",", keys));
    }
  }

  private static boolean isCopyable(String key) {
    return !key.startsWith(PREFIX) && !key.equals(MANAGED_BY);
  }

  private static List<String> split(@Nullable String list) {
    return list == null
        ? List.of()
        : Stream.of(list.split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }
}
