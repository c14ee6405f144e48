package io.spike.cli.importing;

import io.spike.api.secret.TransitPaths;
import io.spike.cli.importing.VerifyReport.Result;
import io.spike.cli.importing.acl.KvOperation;
import io.spike.cli.importing.acl.Permission;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Compares what each caller may do with each secret and transit key on both sides. */
final class AccessVerifier {
  /** Keeps a request to Vault below its limits on the size of JSON. */
  private static final int BATCH = 200;

  private record Question(String path, Permission permission) {}

  private final ImportRun run;
  private final List<VaultCaller> callers;
  private final Set<String> groups;
  private final VerifyReport report;
  private final Set<String> computedCallers = ConcurrentHashMap.newKeySet();

  AccessVerifier(ImportRun run, List<VaultCaller> callers, VerifyReport report) {
    this.run = run;
    this.callers = callers;
    this.groups = callers.stream().flatMap(caller -> caller.groups().stream()).collect(Collectors.toSet());
    this.report = report;
  }

  /** A secret or key that only this cluster has is compared as if Vault had it too. */
  void compare(Set<String> existingSecrets, Set<String> aliasFolders, Set<String> foreignKeys)
      throws IOException, InterruptedException {
    VaultScope scope = run.scope();
    Stream<List<AccessCheck>> items = Stream.of(
        scope.mounts().stream()
            .flatMap(mount -> scope.secrets(mount).stream().map(name -> AccessCheck.ofSecret(mount, name))),
        existingSecrets.stream().filter(path -> scope.mountsOf(path).isEmpty())
            .map(path -> ofLocalSecret(path, aliasFolders)),
        scope.transitKeys().entrySet().stream()
            .flatMap(mount -> mount.getValue().stream().map(key -> AccessCheck.ofKey(mount.getKey(), key))),
        foreignKeys.stream().filter(key -> scope.isWhole() || scope.includesMount(TransitPaths.mountOf(key)))
            .map(key -> AccessCheck.ofKey(TransitPaths.mountOf(key), TransitPaths.keyOf(key))),
        // Policies and settings affect every secret.
        (run.target().tenant().isEmpty()
            ? Stream.of("spike/system/acl", MountBoundaries.SETTINGS)
            : Stream.of(MountBoundaries.SETTINGS))
            .map(path -> AccessCheck.onlyHere(path, Stream.of(Permission.WRITE))))
        .flatMap(each -> each);
    Iterator<List<List<AccessCheck>>> batches = items.gather(Gatherers.windowFixed(BATCH)).iterator();
    while (!callers.isEmpty() && batches.hasNext()) {
      compare(batches.next().stream().flatMap(List::stream).toList());
    }
    callers.forEach(caller -> report.countCaller(!computedCallers.contains(caller.title())));
  }

  private List<AccessCheck> ofLocalSecret(String path, Set<String> aliasFolders) {
    boolean hasAlias = aliasFolders.stream().anyMatch(path::startsWith);
    return run.scope().mounts().stream()
        .filter(mount -> path.startsWith(mount.targetPath("")) && !(hasAlias && mount.targetPath("").isEmpty()))
        .max(Comparator.comparingInt(mount -> mount.targetPath("").length()))
        .map(mount -> AccessCheck.ofSecret(mount, path.substring(mount.targetPath("").length())))
        .orElseGet(() -> AccessCheck.onlyHere(path, Stream.of(KvOperation.values()).map(KvOperation::permission)
            .distinct().filter(_ -> run.scope().isWhole())));
  }

  private void compare(List<AccessCheck> checks) throws IOException, InterruptedException {
    Map<Question, ClusterAccess> here = new ConcurrentHashMap<>();
    ConcurrentTasks.forEach(
        checks.stream().map(check -> new Question(check.path(), check.permission())).distinct().toList(),
        question -> ImportTarget
            .attempt(() -> here.put(question, ClusterAccess.read(run.target(), question.path, question.permission)))
            .or(() -> Optional.ofNullable(here.get(question)).map(ClusterAccess::obstacle)
                .filter(obstacle -> !obstacle.isEmpty()))
            .ifPresent(reason -> report.add(Result.UNKNOWN, "access", reason, question.path)));
    List<String> paths = checks.stream().map(AccessCheck::vaultPath).filter(path -> !path.isEmpty()).distinct()
        .toList();
    ConcurrentTasks.forEach(callers, caller -> {
      Optional<VaultFields> capabilities = paths.isEmpty()
          ? Optional.of(VaultFields.NONE)
          : VaultCapabilities.ask(run.source(), caller, paths);
      if (capabilities.isEmpty())
        computedCallers.add(caller.title());
      for (AccessCheck check : checks) {
        ClusterAccess access = here.get(new Question(check.path(), check.permission()));
        if (access != null)
          caller.variablesFor(check.path())
              .forEach(variables -> compare(caller, variables, check, access, capabilities));
      }
    });
  }

  private void compare(VaultCaller caller, Map<String, String> variables, AccessCheck check, ClusterAccess here,
      Optional<VaultFields> capabilities) {
    Function<AccessCheck, Optional<Boolean>> answer = each -> capabilities.filter(_ -> !each.vaultPath().isEmpty())
        .map(all -> all.texts(each.vaultPath()).contains(each.capability()));
    Predicate<AccessCheck> isAllowed = each -> answer.apply(each)
        .orElseGet(() -> each.isAllowedBy().test(caller.acl(variables)));
    boolean isAllowedHere = here.allows(caller, variables);
    Optional<String> localPolicy = here.findLocalPolicy(caller, groups);
    String path = check.vaultPath().isEmpty() ? check.path() : check.vaultPath();
    if ((isAllowedHere || localPolicy.isPresent()) && !isAllowed.test(check)
        && (check.substitutes().isEmpty() || !check.substitutes().stream().allMatch(isAllowed)))
      report.add(Result.WIDER, caller.title(),
          localPolicy.map(policy -> policy + " allows ").orElse("") + check.capability(), path);
    else if (!isAllowedHere && answer.apply(check).orElseGet(() -> check.mayBeAllowedBy().test(caller.acl(variables))))
      report.add(Result.NARROWER, caller.title(), check.capability(), path);
  }
}
