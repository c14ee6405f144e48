package io.spike.cli.tree;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.secret.SecretLocation;
import io.spike.api.text.Printable;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the files that {@link SecretFile} reads, with names sorted so that the same secrets give the same bytes. */
final class TreeWriter {

  private record Cluster(Map<String, Map<String, Fields>> namespaces, Map<String, Fields> global) {}

  private TreeWriter() {}

  /** The folder format, with only the fields that are set. The caller wipes the result. */
  static byte[] writeFolder(String folder, List<SecretTree.Secret> secrets, boolean partial, Format format) {
    Map<String, Fields> byPath = new TreeMap<>();
    secrets.forEach(secret -> byPath.put(secret.path().substring(folder.length()), folderFields(secret)));
    Fields document = new Fields().add(SecretTree.FOLDER, Folders.toName(folder));
    if (partial)
      document.add(SecretTree.PARTIAL, true);
    return render(document.add(SecretTree.SECRETS, byPath), format);
  }

  /**
   * The hierarchical format. The caller wipes the result.
   *
   * @param partial whether there may be secrets that the caller could not see
   * @param partialClusters whether the clusters may have namespaces and global secrets that were not selected
   */
  static byte[] writeHierarchy(List<SecretTree.Secret> secrets, boolean partial, boolean partialClusters,
      Format format) {
    Map<String, Map<String, Cluster>> tenants = new TreeMap<>();
    for (SecretTree.Secret secret : secrets) {
      SecretLocation location = SecretTree.locate(secret.path()).orElseThrow();
      Cluster cluster = tenants.computeIfAbsent(location.tenant(), _ -> new TreeMap<>())
          .computeIfAbsent(location.cluster(), _ -> new Cluster(new TreeMap<>(), new TreeMap<>()));
      Map<String, Fields> folder = location.isGlobal()
          ? cluster.global
          : cluster.namespaces.computeIfAbsent(location.namespace(), _ -> new TreeMap<>());
      folder.put(location.name(), hierarchyFields(secret, format));
    }
    Map<String, Object> document = new TreeMap<>();
    tenants.forEach((name, clusters) -> document.put(name, Map.of("clusters", clusters(clusters, partialClusters))));
    Fields root = partial ? new Fields().add(SecretTree.PARTIAL, true) : new Fields();
    return render(root.add("tenants", document), format);
  }

  private static byte[] render(Object document, Format format) {
    return format == Format.YAML
        ? Renderer.yaml(document).getBytes(StandardCharsets.UTF_8)
        : indented(Renderer.json(document));
  }

  private static byte[] indented(byte[] compact) {
    byte[] lines = JsonText.indented(compact, 2);
    byte[] file = Arrays.copyOf(lines, lines.length + 1);
    file[lines.length] = '\n';
    Arrays.fill(compact, (byte) 0);
    Arrays.fill(lines, (byte) 0);
    return file;
  }

  private static Fields clusters(Map<String, Cluster> clusters, boolean partial) {
    Fields all = new Fields();
    clusters.forEach((name, cluster) -> {
      Fields namespaces = new Fields();
      cluster.namespaces.forEach((namespace, secrets) -> namespaces.add(namespace, Map.of("secrets", secrets)));
      Fields fields = new Fields().add("namespaces", namespaces).add("global_secrets", cluster.global);
      all.add(name, partial ? fields.add(SecretTree.PARTIAL, true) : fields);
    });
    return all;
  }

  private static Fields hierarchyFields(SecretTree.Secret secret, Format format) {
    SecretAttributes attributes = secret.attributes();
    Fields fields = new Fields().add("type", attributes.type().wire());
    if (format == Format.JSON) {
      // Released output, whose readers do not know valueJson.
      fields.add("value", value(secret.data()));
    } else {
      addPortableValue(fields, secret.data());
    }
    fields.add("metadata", new Fields().add("labels", attributes.labels()).add("annotations", attributes.annotations())
        .add("creationTimestamp", secret.creationTimestamp()).add("lastUpdated", secret.lastUpdated()));
    return addBindingAndValidity(fields, attributes);
  }

  private static Fields folderFields(SecretTree.Secret secret) {
    SecretAttributes attributes = secret.attributes();
    Fields fields = new Fields();
    if (attributes.type() != SecretType.RAW)
      fields.add("type", attributes.type().wire());
    addPortableValue(fields, secret.data());
    Fields metadata = new Fields();
    if (!attributes.labels().isEmpty())
      fields.add("metadata", metadata.add("labels", attributes.labels()));
    if (!attributes.annotations().isEmpty())
      fields.add("metadata", metadata.add("annotations", attributes.annotations()));
    return addBindingAndValidity(fields, attributes);
  }

  private static void addPortableValue(Fields fields, RawJson data) {
    if (PortableValue.isPortable(data)) {
      fields.add("value", value(data));
    } else {
      fields.add(SecretTree.VALUE_JSON, Printable.line(data.text()));
    }
  }

  private static Fields addBindingAndValidity(Fields fields, SecretAttributes attributes) {
    if (!attributes.spiffeId().isEmpty())
      fields.add("spiffeId", attributes.spiffeId());
    if (attributes.expirationDate() != null)
      fields.add("expirationDate", attributes.expirationDate());
    if (attributes.notBefore() != null)
      fields.add("notBefore", attributes.notBefore());
    return fields;
  }

  private static RawJson value(RawJson data) {
    Map<String, RawJson> members = data.members();
    RawJson only = members.size() == 1 ? members.get(SecretTree.STRING_KEY) : null;
    return only != null && only.isString() ? only : data;
  }
}
