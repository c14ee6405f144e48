package io.spike.cli.tree;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretLocation;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Renderer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the file that {@link TreeReader} reads, with names sorted so that the same secrets give the same bytes. */
final class TreeWriter {

  private record Cluster(Map<String, Map<String, Fields>> namespaces, Map<String, Fields> global) {}

  private TreeWriter() {}

  /**
   * The caller wipes the result.
   *
   * @param partial whether the clusters may have namespaces and global secrets that are not in {@code secrets}
   */
  static byte[] write(List<SecretTree.Secret> secrets, boolean partial) {
    Map<String, Map<String, Cluster>> tenants = new TreeMap<>();
    for (SecretTree.Secret secret : secrets) {
      SecretLocation location = secret.location();
      Cluster cluster = tenants.computeIfAbsent(location.tenant(), _ -> new TreeMap<>())
          .computeIfAbsent(location.cluster(), _ -> new Cluster(new TreeMap<>(), new TreeMap<>()));
      Map<String, Fields> folder = location.isGlobal()
          ? cluster.global
          : cluster.namespaces.computeIfAbsent(location.namespace(), _ -> new TreeMap<>());
      folder.put(location.name(), fields(secret));
    }
    Map<String, Object> document = new TreeMap<>();
    tenants.forEach((name, clusters) -> document.put(name, Map.of("clusters", clusters(clusters, partial))));
    return indented(Renderer.json(Map.of("tenants", document)));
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

  private static Fields fields(SecretTree.Secret secret) {
    SecretAttributes attributes = secret.attributes();
    Fields fields = new Fields().add("type", attributes.type().wire()).add("value", value(secret.data())).add(
        "metadata",
        new Fields().add("labels", attributes.labels()).add("annotations", attributes.annotations())
            .add("creationTimestamp", secret.creationTimestamp()).add("lastUpdated", secret.lastUpdated()));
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
