package io.spike.cli.importing;

import io.spike.api.AuditQuery;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.importing.Provenance.Origin;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the secrets and versions that an earlier import wrote, and that the source has since removed.
 *
 * @param existing the destination's secrets
 */
record RemovedSecrets(ImportRun run, NavigableSet<String> existing) {

  /** @param isInScope decides for the secrets of which no import is on record */
  void findSecrets(Predicate<String> isInScope) throws IOException, InterruptedException {
    Map<Origin, List<String>> unlisted = existing.stream().filter(path -> run.scope().mountsOf(path).isEmpty())
        .collect(Collectors.groupingBy(path -> run.provenance().originOf(SecretImporter.item(path))));
    Set<String> removed = new TreeSet<>(unlisted.getOrDefault(Origin.CHANGED, List.of()));
    for (String path : importedBySomeSource(
        unlisted.getOrDefault(Origin.UNRECORDED, List.of()).stream().filter(isInScope))) {
      // Selected mounts of several sources may be collected in one tenant.
      if (run.scope().isWhole())
        removed.add(path);
      else
        run.report().warn(SecretImporter.item(path), "an earlier import wrote it, but the source does not list it");
    }
    for (String path : removed) {
      compare(path, run.target().metadata(path), _ -> VersionState.DESTROYED,
          "an earlier import wrote it, but the source does not list it");
    }
  }

  /** The import itself reports these, but pruning must know them before it starts. */
  void findVersions(VaultMount mount) throws IOException, InterruptedException {
    List<String> imported = run.scope().secrets(mount).stream()
        .filter(name -> mount.versioned()
            && run.provenance().isFrom(mount.path(), SecretImporter.item(mount.targetPath(name))))
        .toList();
    ConcurrentTasks.forEach(imported, name -> {
      VaultFields there = new VaultListing(run.source(), run.report()).fields(mount.path() + "metadata/" + name);
      VaultFields here = run.target().metadata(mount.targetPath(name));
      NavigableMap<Long, VersionState> states = VersionState.ofAll(there);
      // The import would not replace another secret, such as the copy from before a mount became version 2.
      if (states.isEmpty() || here.isEmpty() || !SecretImporter.isSameSecret(there, here))
        return;
      String path = mount.targetPath(name);
      if (VersionState.ofAll(here).tailMap(states.lastKey(), false).keySet().stream()
          .anyMatch(
              number -> run.provenance().originOf(SecretImporter.item(path), number.toString()) == Origin.UNCHANGED))
        run.pruning().refuse("the source lacks a version of " + mount.path() + name
            + " that was imported from it, as after a restore of an older snapshot");
      compare(path, here, number -> states.getOrDefault(number, VersionState.LIVE),
          "the source has removed versions of it");
    });
  }

  private void compare(String path, VaultFields metadata, Function<Long, VersionState> inSource, String description) {
    NavigableMap<Long, VersionState> here = VersionState.ofAll(metadata);
    for (VersionState state : List.of(VersionState.DELETED, VersionState.DESTROYED)) {
      List<Long> versions = here.entrySet().stream()
          .filter(each -> each.getValue().compareTo(state) < 0 && inSource.apply(each.getKey()).compareTo(state) >= 0)
          .map(Map.Entry::getKey).toList();
      boolean destroys = state == VersionState.DESTROYED;
      // Named versions, so that one that is written meanwhile stays.
      RemoveVersionsRequest request = new RemoveVersionsRequest(run.target().fullPath(path), versions, false,
          OptionalLong.empty());
      if (!versions.isEmpty())
        run.pruning().add(SecretImporter.item(path), description,
            run.provenance().originOf(SecretImporter.item(path), here.lastKey().toString()),
            new Pruning.Change(destroys ? Pruning.Kind.PERMANENT : Pruning.Kind.DATA,
                (destroys ? "destroy" : "delete") + (versions.size() == 1 ? " version " : " versions ")
                    + versions.stream().map(String::valueOf).collect(Collectors.joining(",")),
                () -> {
                  if (!run.target().dryRun())
                    run.target().client()
                        .call(destroys ? SecretEndpoints.DESTROY_VERSIONS : SecretEndpoints.DELETE_VERSIONS, request);
                }));
    }
  }

  private Set<String> importedBySomeSource(Stream<String> paths) {
    Map<String, String> candidates = new HashMap<>(
        paths.collect(Collectors.toMap(run.target()::fullPath, path -> path)));
    Set<String> imported = new TreeSet<>();
    if (!candidates.isEmpty()) {
      run.target().client().audit()
          .query(AuditQuery.builder().tenant(run.target().tenant()).operation("secret import").build(), record -> {
            if (record.version() != 0 && candidates.containsKey(record.path()))
              imported.add(candidates.remove(record.path()));
            return !candidates.isEmpty();
          });
    }
    return imported;
  }
}
