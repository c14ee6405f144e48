package io.spike.cli.tree;

import io.spike.api.SecretAttributes;
import io.spike.api.secret.SecretLocation;
import io.spike.api.wire.RawJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed file of {@code spike apply}, in either format.
 *
 * @param secrets in file order
 */
record SecretTree(PruneScope pruneScope, List<Secret> secrets) {

  static final String FOLDER = "folder";
  static final String SECRETS = "secrets";
  /** Marks a folder, or a cluster, that may hold more than the file describes. */
  static final String PARTIAL = "partial";
  /** A secret's keys as JSON text in a string, which no tool reformats. */
  static final String VALUE_JSON = "valueJson";

  /** The whole tree is held in memory; the launcher sets the heap size to match. */
  static final int MAX_MIB = 64;
  static final int MAX_BYTES = MAX_MIB << 20;
  /** The key under which a string value is stored. */
  static final String STRING_KEY = "value";

  /**
   * One secret.
   *
   * @param hasType false if the type is only the default
   * @param data the object of its keys
   */
  record Secret(String path, SecretAttributes attributes, boolean hasType, RawJson data,
      @Nullable Instant creationTimestamp, @Nullable Instant lastUpdated) {

    Secret withData(RawJson next) {
      return new Secret(path, attributes, hasType, next, creationTimestamp, lastUpdated);
    }
  }

  List<String> paths() {
    return secrets.stream().map(Secret::path).toList();
  }

  /** From the root, which is empty, down to the path's own folder. */
  static List<String> enclosingFolders(String path) {
    List<String> folders = new ArrayList<>(List.of(""));
    for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
      folders.add(path.substring(0, slash + 1));
    }
    return folders;
  }

  static boolean isSegment(String name) {
    return !name.isEmpty() && !name.contains("/") && !name.equals(".") && !name.equals("..");
  }

  /** Empty if the hierarchical format cannot describe the path. */
  static Optional<SecretLocation> locate(String path) {
    return SecretLocation.parse(path).filter(_ -> Stream.of(path.split("/")).allMatch(SecretTree::isSegment));
  }

  static String namespaceFolder(String tenant, String cluster, String namespace) {
    return SecretLocation.clusterFolder(tenant, cluster) + "namespaces/" + namespace + "/";
  }
}
