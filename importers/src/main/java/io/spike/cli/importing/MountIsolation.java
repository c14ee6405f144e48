package io.spike.cli.importing;

import io.spike.cli.config.kind.Kinds;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides where {@code secret/} is imported. By default it is the whole tenant, so a wildcard at its top also matches the
 * folders of later mounts. An isolated import gives it a folder like any other mount, which changes its secrets' paths
 * outside the Vault API.
 */
final class MountIsolation {
  static final String FLAG = "--isolate-mounts";
  private static final int MIN_FEATURE_LEVEL = 7;

  private MountIsolation() {}

  /** Whether an earlier import was isolated. Its alias may still be waiting in a configuration file. */
  static boolean isInPlace(ImportTarget target, ImportReceipts receipts) throws CommandException {
    String path = VaultMount.DEFAULT_PATH;
    if (MountImporter.isRecordedWithOwnFolder(receipts, path))
      return true;
    boolean hasAlias = target.read(Kinds.MOUNT).stream()
        .anyMatch(alias -> alias.values().text("name").equals(path) && alias.values().text("folder").equals(path));
    // An alias that was added by hand moves no imported secret, and pruning would take them all for removed.
    return hasAlias && target.secrets().stream().noneMatch(secret -> isImportedAtTop(receipts, secret));
  }

  /** Throws unless {@code secret/} can get its folder without taking a secret away from Vault clients. */
  static void requirePossible(ImportRun run, Set<String> existingSecrets, Set<String> aliasFolders)
      throws CommandException {
    if (!run.scope().includesMount(VaultMount.DEFAULT_PATH))
      return;
    if (!run.target().hasFeatureLevel(MIN_FEATURE_LEVEL))
      throw new CommandException(ExitCode.NOT_READY,
          FLAG + " needs feature level " + MIN_FEATURE_LEVEL + "; finish the upgrade first.");
    List<String> folders = Stream.concat(aliasFolders.stream(), run.scope().mounts().stream().map(VaultMount::folder))
        .toList();
    Optional<String> hidden = existingSecrets.stream().filter(path -> folders.stream().noneMatch(path::startsWith)
        || isImportedAtTop(run.provenance().receipts(), path)).findFirst();
    if (run.target().tenant().isEmpty() && !run.target().cluster().tenants().isEmpty())
      throw CommandException.usage(
          FLAG + " would hide the tenants from Vault clients that use secret/tenants/; import with --to-tenant"
              + (hidden.isPresent()
                  ? "."
                  : " or, if no client does, run 'spike mount put secret secret --type kv2' first."));
    if (hidden.isPresent())
      throw CommandException.usage(FLAG + " would hide existing secrets from Vault clients, such as "
          + run.target().fullPath(hidden.get()) + "; import into a new tenant with --to-tenant, or omit the flag.");
  }

  private static boolean isImportedAtTop(ImportReceipts receipts, String path) {
    return !path.startsWith(VaultMount.DEFAULT_PATH)
        && Provenance.isRecordedFor(receipts, VaultMount.DEFAULT_PATH, SecretImporter.item(path));
  }

  /** Names the callers whose policies would match the folder of a later mount. */
  static void warnOfWildcards(ImportRun run, GrantPlan plan) {
    String root = run.target().fullPath("");
    PathGlob inFolders = PathGlob.parse("+/*").inside(root);
    List<String> callers = plan.all().stream().filter(planned -> {
      PathGlob paths = planned.grant().paths().glob();
      return paths.literalPrefix().indexOf('/', root.length()) < 0 && paths.overlaps(inFolders);
    }).map(planned -> planned.grantee().title()).distinct().toList();
    if (!callers.isEmpty())
      run.report().warn("mount " + VaultMount.DEFAULT_PATH, "it is the whole tenant here, so the wildcards of "
          + String.join(", ", callers)
          + " also match mounts that you add later; to prevent that, import into an empty tenant with "
          + FLAG);
  }
}
