package io.spike.nexus.upgrade;

import io.spike.api.UpgradeFinding;
import io.spike.api.text.ShellWord;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the secrets of one tenant whose newest version is deleted while an older one is live. Release 0.4.0 served the
 * older one, and only a person knows whether the deletion was meant to undo a write. Reads no values.
 *
 * @param name the tenant's name; empty for the system tenant
 */
record DeletedNewestVersions(EventStore store, LogState view, int tenant, String name,
    Consumer<UpgradeFinding> findings) {

  private static final String RULE = "deleted-newest-version";
  private static final String TENANTS = "tenants/";
  private static final String AFTER_TENANTS = "tenants0";
  private static final int PAGE_SIZE = 1000;
  private static final int MAX_EXAMINED = 200_000;
  private static final int MAX_LISTED = 100;

  /** Returns the number of secrets that it examined. */
  int check() {
    Cutoff cutoff = findCutoff();
    String root = name.isEmpty() ? "" : TENANTS + name + "/";
    int maxListed = OperatorLockout.isClosedToOperators(view, tenant) ? 0 : MAX_LISTED;
    int examined = 0;
    int found = 0;
    String from = root;
    List<String> page;
    while (!(page = store.secrets().firstPaths(root, from, cutoff.sequence, PAGE_SIZE)).isEmpty()) {
      if (examined >= MAX_EXAMINED) {
        findings.accept(UpgradeFinding.withoutHold(UpgradeFinding.NOT_CHECKED, name, "", "only the first " + examined
            + " secrets were checked for a deleted newest version; " + manualSearch(root)));
        break;
      }
      for (String path : page) {
        if (name.isEmpty() && path.startsWith(TENANTS)) {
          from = AFTER_TENANTS;
          break;
        }
        from = path + "\0";
        examined++;
        Secret secret = store.secrets().find(tenant, TenantPath.parse(path).path()).orElse(null);
        if (secret != null && secret.current() != 0 && secret.current() != secret.highest()
            && secret.updated() <= cutoff.time && ++found <= maxListed) {
          report(path, secret);
        }
      }
    }
    if (found > maxListed) {
      findings.accept(new UpgradeFinding(RULE, name, "", maxListed == 0
          ? "some secrets have a deleted newest version, so reads do not find them once the upgrade is finalized; "
              + "the tenant is closed to operators, so its pilot must " + manualSearch(root)
          : (found - maxListed) + " more secrets have a deleted newest version; repair those listed, and check again"));
    }
    return examined;
  }

  private void report(String path, Secret secret) {
    String word = ShellWord.of(path);
    findings.accept(new UpgradeFinding(RULE, name, path, "version " + secret.highest()
        + " is deleted, so once the upgrade is finalized, only Go SPIKE's clients get version " + secret.current()
        + ", and the sync controller deletes any copies of the secret."
        + PolicyPatternChecks.step("To serve it to all", "spike secret rollback " + word + " -v " + secret.current())
        + PolicyPatternChecks.step("To keep the secret deleted", "spike secret delete " + word + " --all")));
  }

  private static String manualSearch(String root) {
    return "review 'spike secret list " + (root.isEmpty() ? "" : root + " ")
        + "--deleted', and run 'spike secret rollback PATH -v N' or 'spike secret delete PATH --all'";
  }

  /** The end of the upgrade. Later deletions are made under the new rule, and need no review. */
  private record Cutoff(long sequence, long time) {}

  private Cutoff findCutoff() {
    long upgrade = UpgradeEntry.sequenceOf(store, FeatureLevel.NO_VERSION_FALLBACK);
    return upgrade == 0 || upgrade > view.sequence()
        ? new Cutoff(view.sequence(), Long.MAX_VALUE)
        : new Cutoff(upgrade, store.log().requireEntry(upgrade).header().logTime());
  }
}
