package io.spike.cli.tree;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where {@code apply --prune} deletes the secrets that a file does not list. */
sealed interface PruneScope {

  List<String> folders();

  /** Whether the folders may have secrets that the file's author could not see, so that nothing may be pruned. */
  boolean partial();

  /** Whether the file's format can list this path, which is in one of the folders. */
  boolean canDescribe(String path);

  /** The warning if pruning these paths empties folders that the file, which lists the others, does not mention. */
  Optional<String> emptiedFoldersWarning(List<String> pruned, List<String> listed);

  /**
   * Of a file of tenants, clusters and namespaces.
   *
   * @param folders the folder of each cluster that the file names, even if it lists no secret there; for a partial
   *     cluster, the folders of its namespaces instead
   * @param namespaces the folder of each namespace that the file names, even if it lists no secret there
   */
  record Hierarchy(List<String> folders, Set<String> namespaces, boolean partial) implements PruneScope {

    @Override
    public boolean canDescribe(String path) {
      return SecretTree.locate(path).isPresent();
    }

    /** A file that was written for some namespaces, but is not marked as partial, would empty all others. */
    @Override
    public Optional<String> emptiedFoldersWarning(List<String> pruned, List<String> listed) {
      List<String> emptied = pruned.stream().flatMap(path -> SecretTree.locate(path).stream())
          .filter(location -> !location.isGlobal())
          .map(location -> SecretTree.namespaceFolder(location.tenant(), location.cluster(), location.namespace()))
          .filter(folder -> !namespaces.contains(folder)).distinct().toList();
      return emptied.isEmpty()
          ? Optional.empty()
          : Optional.of("--prune deletes all secrets in namespaces that the file does not name: "
              + String.join(", ", emptied) + "; to keep them, add \"" + SecretTree.PARTIAL
              + "\": true to the cluster in the file");
    }
  }

  /** Of a file for one folder. */
  record Folder(String folder, boolean partial) implements PruneScope {

    @Override
    public List<String> folders() {
      return partial ? List.of() : List.of(folder);
    }

    @Override
    public boolean canDescribe(String path) {
      return true;
    }

    @Override
    public Optional<String> emptiedFoldersWarning(List<String> pruned, List<String> listed) {
      Set<String> mentioned = new HashSet<>();
      listed.forEach(path -> mentioned.addAll(SecretTree.enclosingFolders(path)));
      List<String> emptied = pruned.stream()
          .flatMap(path -> SecretTree.enclosingFolders(path).stream()
              .filter(enclosing -> enclosing.startsWith(folder) && !mentioned.contains(enclosing)).limit(1))
          .distinct().map(Folders::toName).toList();
      return emptied.isEmpty()
          ? Optional.empty()
          : Optional.of("--prune deletes all secrets in folders in which the file lists none: "
              + String.join(", ", emptied) + "; to keep them, narrow the file's folder");
    }
  }
}
