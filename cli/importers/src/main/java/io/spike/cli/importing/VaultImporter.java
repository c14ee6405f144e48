package io.spike.cli.importing;

import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imports from a Vault or OpenBao, or verifies an import. The source is only read. For one run. */
final class VaultImporter {
  /**
   * @param mounts empty for all
   * @param appliesConfiguration false to only validate and collect it
   */
  record Options(List<String> mounts, IssuerOverrides overrides, boolean appliesConfiguration,
      boolean recreatesKeys) {}

  private final Console console;
  private final IssuerOverrides overrides;
  private final VaultListing listing;
  private final VaultScope scope;
  private final VaultInventory inventory;
  private final ImportRun run;
  private final NavigableSet<String> existingSecrets;
  private final Set<String> aliasFolders;
  private final SecretImporter secrets;
  private final TransitMounts transit;
  private final IssuerImporter issuers;
  private final GrantPlan plan;
  private final GrantImporter grants;
  private final MountImporter aliases;

  /** Reads the inventory of both sides, and writes nothing. */
  VaultImporter(VaultApi source, ImportTarget target, Options options, ImportReport report, Console console)
      throws IOException, InterruptedException, CommandException {
    this.console = console;
    this.overrides = options.overrides();
    try (Progress _ = Progress.start(console, "reading the source's inventory")) {
      listing = new VaultListing(source, report);
      ImportReceipts receipts = ImportReceipts.load(target.client(), target.tenant());
      existingSecrets = target.secrets();
      ImportedPolicies policies = new ImportedPolicies(target);
      scope = new MountIsolation(source, target, receipts, policies, existingSecrets)
          .apply(VaultScope.read(source, listing, options.mounts()));
      inventory = VaultInventory.read(listing, scope, options.overrides(), target, report);
      run = new ImportRun(source, scope, target, Provenance.load(listing, scope, receipts),
          new ConfigWrites(target.cluster(), options.appliesConfiguration()), new Pruning(report), report);
      secrets = new SecretImporter(run);
      transit = new TransitMounts(run, options.recreatesKeys());
      plan = new GrantPlan(inventory, target, policies, report);
      grants = new GrantImporter(run, plan, policies);
      issuers = new IssuerImporter(run, inventory.methods(), grants::hasUncomparedPolicies);
      aliases = new MountImporter(run);
      aliasFolders = aliases.existingFolders();
    }
  }

  ConfigWrites configuration() {
    return run.writes();
  }

  /** @param approval null unless it prunes */
  void runImport(Pruning.@Nullable Approval approval) throws IOException, InterruptedException, CommandException {
    findDifferences();
    try {
      if (approval == null)
        run.pruning().reportAll();
      else if (!prune(approval))
        return;
      run.target().createTenant();
      importSecrets();
      transit.importKeys();
      createConfiguration();
    } catch (IOException e) {
      // The source has failed, so this cluster can still record what it got.
      saveReceipts();
      throw e;
    }
    saveReceipts();
    LocalPolicies.warn(run, inventory.roles().stream().filter(issuers::isImported).toList());
    run.report().markComplete();
  }

  /** The target must be in a dry run. */
  void verify(List<SampleJwt> samples, VerifyReport differences)
      throws IOException, InterruptedException, CommandException {
    findDifferences();
    run.pruning().reportAll();
    transit.differences().forEach(each -> differences.add(VerifyReport.Result.DIFFERENT, each.what(), each.reason()));
    issuers.blockedOnlyHere().forEach(login -> differences.add(VerifyReport.Result.NARROWER, "login " + login,
        "it is blocked only here; disable its entity in Vault, or run 'spike auth unblock'"));
    issuers.verifySettings(differences);
    createConfiguration();
    run.writes().pending()
        .forEach(title -> differences.add(VerifyReport.Result.MISSING, title, "an import would create or extend it"));
    // Before the slow comparisons, during which a sample JWT could expire.
    new LoginVerifier(run, inventory.methods(), differences).verify(samples, issuers::isImported);
    try (Progress _ = Progress.start(console, "comparing access")) {
      new AccessVerifier(run, VaultCaller.allOf(inventory, issuers::isImported), differences).compare(existingSecrets,
          aliasFolders, transit.foreignKeys());
    }
    // Last, to notice as many of the writes that Vault accepted meanwhile as possible.
    ValueVerifier values = new ValueVerifier(run, differences);
    forEachSecret("comparing values", mount -> name -> values.compare(mount, name));
    for (VaultMount mount : scope.mounts()) {
      if (!listing.secrets(mount).equals(scope.secrets(mount)))
        differences.add(VerifyReport.Result.UNKNOWN, "mount " + mount.path(),
            "its secrets changed meanwhile; stop writes to Vault, and import again");
    }
    run.report().markComplete();
  }

  /** What the token could not see would look as if the source had removed it. */
  private void findDifferences() throws IOException, InterruptedException {
    Set<String> selected = scope.mounts().stream().map(mount -> mount.targetPath("")).collect(Collectors.toSet());
    Predicate<String> isInScope = path -> scope.isWhole()
        || selected.contains(Stream.concat(aliasFolders.stream(), selected.stream())
            .filter(folder -> !folder.isEmpty() && path.startsWith(folder)).findFirst().orElse(""));
    for (VaultMount mount : scope.mounts()) {
      secrets.reportSettings(mount);
    }
    if (knowsAccess() && listing.isComplete("auth/") && listing.isComplete("identity/")) {
      issuers.findDifferences();
      grants.findDifferences(boundaries(), isInScope);
    }
    issuers.findUnblocked();
    overrides.record(inventory.methods(), run, issuers::isInPlace);
    if (scope.mounts().stream().map(VaultMount::path).allMatch(listing::isComplete))
      new RemovedSecrets(run, existingSecrets).findSecrets(isInScope);
    if (scope.transitKeys().keySet().stream().allMatch(listing::isComplete))
      transit.reportRemoved();
    aliases.findDifferences();
  }

  private boolean knowsAccess() {
    return Stream.of("sys/auth", VaultPolicies.PATH).allMatch(listing::isComplete);
  }

  private boolean prune(Pruning.Approval approval) throws IOException, InterruptedException, CommandException {
    if (!listing.isComplete("") || run.provenance().vault().isEmpty())
      run.pruning()
          .refuse("--prune needs a token that may list and read everything, and that has Vault's default policy");
    for (VaultMount mount : scope.mounts()) {
      new RemovedSecrets(run, existingSecrets).findVersions(mount);
    }
    boolean mayContinue = run.pruning().apply(approval);
    saveReceipts();
    return mayContinue;
  }

  private void importSecrets() throws IOException, InterruptedException {
    scope.mounts().forEach(mount -> console.hint(mount.path() + " has " + scope.secrets(mount).size() + " secrets"));
    forEachSecret("importing", mount -> {
      boolean knowsAccess = knowsAccess();
      ExcessGrants excess = grants.findExcess(mount, knowsAccess);
      return name -> secrets.importSecret(mount, name,
          excess.onSecret(run.target().fullPath(mount.targetPath(name)))
              .filter(_ -> knowsAccess || !existingSecrets.contains(mount.targetPath(name))));
    });
  }

  private void forEachSecret(String activity, Function<VaultMount, ConcurrentTasks.Task<String>> tasks)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.start(console, activity, "secrets",
        scope.secretsByMount().values().stream().mapToLong(Set::size).sum())) {
      for (VaultMount mount : scope.mounts()) {
        ConcurrentTasks.Task<String> task = tasks.apply(mount);
        ConcurrentTasks.forEach(scope.secrets(mount), name -> {
          task.run(name);
          progress.advance(1);
        });
      }
    }
  }

  /** After the secrets, so that no client finds a mount whose secrets are still missing. */
  private void createConfiguration() throws CommandException {
    Map<String, String> obstacles = new HashMap<>();
    for (VaultMount mount : scope.mounts()) {
      if (!mount.targetPath("").isEmpty())
        grants.findExcess(mount, knowsAccess()).inFolder(run.target().fullPath(mount.targetPath(""))).ifPresent(
            policy -> obstacles.put(mount.path(),
                "policy '" + policy + "' of an earlier import would grant access to what is written there"));
      else if (existingSecrets.stream()
          .anyMatch(path -> !secrets.isFrom(mount, path) && aliasFolders.stream().noneMatch(path::startsWith)
              && scope.mountsOf(path).isEmpty()))
        obstacles.put(mount.path(),
            "it would turn secret/ into KV version 1 for this tenant's other clients too; if that is fine, run "
                + "'spike mount put secret / --type kv1" + run.target().tenantFlag() + "'");
    }
    issuers.createMissing();
    grants.createMissing(boundaries(), issuers::isImported);
    aliases.createMissing(obstacles, plan, grants::reachesFromOutside);
  }

  private MountBoundaries boundaries() {
    return MountBoundaries.of(scope, run.target(), aliasFolders, existingSecrets, secrets::isFrom,
        transit.foreignKeys());
  }

  private void saveReceipts() {
    if (!run.target().dryRun())
      run.provenance().receipts().save();
  }
}
