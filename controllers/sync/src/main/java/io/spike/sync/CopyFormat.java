package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.spike.api.SecretInfo;
import io.spike.api.kubernetes.KubernetesContent;
import io.spike.api.kubernetes.KubernetesNames;
import io.spike.sync.SyncException.Reason;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
  /** Set on a global secret: the namespaces, bound only by their labels, that receive it. */
  static final String NAMESPACES = "spike.ist/namespaces";

  private static final String PREFIX = "spike.ist/";
  private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  /** Differs from that of copies, so that versions that know no markers ignore them. */
  private static final String MARKER = FIELD_MANAGER + "-marker";
  private static final String OWNER = PREFIX + "owner";
  private static final String SOURCE = PREFIX + "source";
  private static final String SOURCE_CREATED = PREFIX + "source-created";
  private static final String REVISION = PREFIX + "revision";
  private static final String KEY_COUNT = PREFIX + "key-count";
  private static final String COPIED_LABELS = PREFIX + "copied-labels";
  private static final String COPIED_ANNOTATIONS = PREFIX + "copied-annotations";
  private static final String STORE = PREFIX + "cluster-id";
  /** Outside {@link #PREFIX}: see {@link #withClaim}. */
  private static final String CLAIM = "sync.spike.ist/claim";

  private final String installation;
  private final Map<String, String> ownerLabels;
  private final MetadataAllowlist metadataKeys;

  /** The Lease identifies the installation. */
  CopyFormat(String namespace, String lease, MetadataAllowlist metadataKeys) {
    this.metadataKeys = metadataKeys;
    String owner = namespace + "." + lease;
    installation = KubernetesNames.isLabelValue(owner)
        ? owner
        : UUID.nameUUIDFromBytes(owner.getBytes(UTF_8)).toString();
    ownerLabels = Map.of(MANAGED_BY, FIELD_MANAGER, OWNER, installation);
  }

  Map<String, String> ownerLabels() {
    return ownerLabels;
  }

  /** Selects this installation's copies and markers. */
  String ownSelector() {
    return selector(OWNER + "=" + installation);
  }

  /** Selects the copies and markers of other installations. */
  String foreignSelector() {
    return selector(OWNER + "," + OWNER + "!=" + installation);
  }

  private static String selector(String owner) {
    return MANAGED_BY + " in (" + FIELD_MANAGER + "," + MARKER + ")," + owner;
  }

  String markerName() {
    return MARKER + "-" + UUID.nameUUIDFromBytes(installation.getBytes(UTF_8)).toString().substring(0, 8);
  }

  /** An empty Secret that takes the place of a namespace's last copy, for {@link OtherInstallations} to find. */
  Secret buildMarker(Secret lastCopy) {
    return new SecretBuilder().withNewMetadata().withNamespace(lastCopy.getMetadata().getNamespace())
        .withName(markerName())
        .addToLabels(ownerLabels).addToLabels(MANAGED_BY, MARKER)
        .addToAnnotations(SOURCE, revision(lastCopy).path()).addToAnnotations(STORE, store(lastCopy)).endMetadata()
        .build();
  }

  static boolean isMarker(Secret secret) {
    return MARKER.equals(secret.getMetadata().getLabels().get(MANAGED_BY));
  }

  boolean isOwned(Secret secret) {
    return secret.getMetadata().getLabels().entrySet().containsAll(ownerLabels.entrySet());
  }

  /** The installation that owns a copy or marker; empty for any other Secret. */
  static String owner(Secret secret) {
    Map<String, String> labels = secret.getMetadata().getLabels();
    return FIELD_MANAGER.equals(labels.get(MANAGED_BY)) || isMarker(secret) ? labels.getOrDefault(OWNER, "") : "";
  }

  /** The cluster ID of the store that a copy came from; empty if an earlier version made the copy. */
  static String store(Secret copy) {
    return copy.getMetadata().getAnnotations().getOrDefault(STORE, "");
  }

  /** Another installation's request to take over a copy; null if there is none. */
  static @Nullable String claim(Secret copy) {
    return copy.getMetadata().getAnnotations().get(CLAIM);
  }

  /**
   * Lists the claim as an annotation that was copied from the source. Versions that know no claims then remove it too,
   * because the source does not have it.
   */
  static Secret withClaim(Secret copy, String claim) {
    Secret claimed = withoutClaim(copy);
    claimed.getMetadata().getAnnotations().put(CLAIM, claim);
    claimed.getMetadata().getAnnotations().merge(COPIED_ANNOTATIONS, CLAIM, (keys, key) -> keys + "," + key);
    return claimed;
  }

  static Secret withoutClaim(Secret copy) {
    Secret result = new SecretBuilder(copy).build();
    Map<String, String> annotations = result.getMetadata().getAnnotations();
    annotations.remove(CLAIM);
    List<String> keys = split(annotations.remove(COPIED_ANNOTATIONS)).stream().filter(key -> !key.equals(CLAIM))
        .toList();
    if (!keys.isEmpty()) {
      annotations.put(COPIED_ANNOTATIONS, String.join(",", keys));
    }
    return result;
  }

  /** Another installation's copy, as this one's. */
  Secret adopted(Secret copy) {
    Secret result = withoutClaim(copy);
    result.getMetadata().getLabels().putAll(ownerLabels);
    return result;
  }

  static List<String> listedNamespaces(SecretInfo source) {
    return split(source.attributes().annotations().get(NAMESPACES));
  }

  /** The revision that a copy was made from. */
  static Revision revision(Secret copy) {
    Map<String, String> annotations = copy.getMetadata().getAnnotations();
    return new Revision(annotations.getOrDefault(SOURCE, ""), annotations.getOrDefault(REVISION, ""));
  }

  /** Whether the copy has one of this secret's exact times, which nobody can guess. Older copies have only the version's. */
  static boolean isCopyOf(Secret copy, SecretInfo source) {
    return source.creationTimestamp().toString().equals(copy.getMetadata().getAnnotations().get(SOURCE_CREATED))
        || revision(copy).hasSameVersion(Revision.of(source));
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
    try {
      return KubernetesContent.type(source.attributes());
    } catch (KubernetesContent.InvalidException e) {
      throw invalidSourceError(source, String.valueOf(e.getMessage()));
    }
  }

  /** Converts a source's values, a JSON object, to a Secret's base64 data. */
  static Map<String, String> toSecretData(SecretInfo source, byte @Nullable [] json) {
    try (KubernetesContent content = KubernetesContent.of(source.attributes(), json)) {
      return content.toBase64();
    } catch (KubernetesContent.InvalidException e) {
      throw invalidSourceError(source, String.valueOf(e.getMessage()));
    }
  }

  static SyncException invalidSourceError(SecretInfo source, String message) {
    return new SyncException(Reason.INVALID_SOURCE, source.path() + ": " + message);
  }

  /**
   * The desired copy. It keeps the metadata that others have added to {@code existing}.
   *
   * @param store the store's cluster ID; empty if its version does not report one
   */
  Secret buildCopy(SecretRef target, SecretInfo source, String store, Map<String, String> data,
      @Nullable Secret existing) {
    ObjectMeta metadata = (existing == null ? new ObjectMetaBuilder() : new ObjectMetaBuilder(existing.getMetadata()))
        .withNamespace(target.namespace()).withName(target.name()).build();
    Map<String, String> labels = new TreeMap<>(metadata.getLabels());
    Map<String, String> annotations = new TreeMap<>(metadata.getAnnotations());
    replaceCopiedEntries(labels, source.attributes().labels(), annotations, COPIED_LABELS);
    replaceCopiedEntries(annotations, source.attributes().annotations(), annotations, COPIED_ANNOTATIONS);
    labels.putAll(ownerLabels);
    annotations.put(SOURCE, source.path());
    annotations.put(SOURCE_CREATED, source.creationTimestamp().toString());
    annotations.put(REVISION, Revision.of(source).id());
    if (!store.isEmpty()) {
      annotations.put(STORE, store);
    }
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
    return !key.startsWith(PREFIX) && !key.equals(MANAGED_BY) && !key.equals(CLAIM);
  }

  private static List<String> split(@Nullable String list) {
    return list == null
        ? List.of()
        : Stream.of(list.split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }
}
