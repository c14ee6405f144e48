package io.spike.cli.tree;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretLocation;
import io.spike.api.wire.RawJson;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed file of {@code spike apply} and {@code spike export}: secrets by tenant, Kubernetes cluster and namespace,
 * which are segments of their paths.
 *
 * @param pruneFolders where {@code --prune} deletes unlisted secrets: the folder of each cluster that the file names,
 *     even if it lists no secret there; for a partial cluster, the folders of its namespaces instead
 * @param namespaces the folder of each namespace that the file names, even if it lists no secret there
 * @param secrets in file order
 */
record SecretTree(List<String> pruneFolders, Set<String> namespaces, List<Secret> secrets) {

  /** Marks a cluster of which the file describes only the namespaces that it names. */
  static final String PARTIAL = "partial";

  /** The whole tree is held in memory; the launcher sets the heap size to match. */
  static final int MAX_MIB = 64;
  static final int MAX_BYTES = MAX_MIB << 20;
  /** The key under which a string value is stored. */
  static final String STRING_KEY = "value";

  /** One secret; {@code data} is the object of its keys. */
  record Secret(SecretLocation location, SecretAttributes attributes, RawJson data, @Nullable Instant creationTimestamp,
      @Nullable Instant lastUpdated) {}

  static boolean isSegment(String name) {
    return !name.isEmpty() && !name.contains("/") && !name.equals(".") && !name.equals("..");
  }

  /** Empty if a file cannot describe the path. */
  static Optional<SecretLocation> locate(String path) {
    return SecretLocation.parse(path).filter(_ -> Stream.of(path.split("/")).allMatch(SecretTree::isSegment));
  }

  static String namespaceFolder(String tenant, String cluster, String namespace) {
    return SecretLocation.clusterFolder(tenant, cluster) + "namespaces/" + namespace + "/";
  }
}
