package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.importing.acl.KvAccess;
import io.spike.cli.importing.acl.PathRange;
import io.spike.cli.importing.acl.TransitAccess;
import io.spike.cli.importing.acl.Translation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The policies that say what the source's do, each as if its mount were the only one. */
final class GrantPlan {
  private static final int MAX_NAME_BYTES = 240;

  record Planned(Grantee grantee, String mount, VaultGrant grant) {}

  private final ImportTarget target;
  private final ImportReport report;
  private final Map<String, Planned> byName = new LinkedHashMap<>();
  private final Map<String, List<Planned>> byPattern = new HashMap<>();
  private final IdentityHashMap<Grantee, Set<Translation.Loss>> losses = new IdentityHashMap<>();

  /** Reports what each role and group loses. */
  GrantPlan(VaultInventory inventory, ImportTarget target, ImportedPolicies existing, ImportReport report) {
    this.target = target;
    this.report = report;
    VaultScope scope = inventory.scope();
    Grantees grantees = new Grantees(inventory.policies(), inventory.identities(), target, report,
        CapturedValues.choose(inventory.policies(), existing));
    List<Grantee> all = inventory.methods().stream().flatMap(method -> grantees.of(method).stream()).toList();
    for (Grantee grantee : all) {
      for (VaultMount mount : scope.mounts()) {
        KvAccess access = new KvAccess(grantee.acl(), mount.path(), mount.versioned(), scope.secrets(mount));
        add(grantee, mount.path(), mount.folder(), access.translate());
      }
      scope.transitKeys().keySet()
          .forEach(mount -> add(grantee, mount, "", new TransitAccess(grantee.acl(), mount).translate()));
    }
    // The last grantee of a name stands for most of its logins. The others report only what they lose besides.
    Map<String, Grantee> typical = all.stream()
        .collect(Collectors.toMap(Grantee::name, each -> each, (_, last) -> last));
    for (Grantee grantee : all) {
      Grantee parent = grantee.parent();
      Grantee usual = parent != null && !parent.name().equals(grantee.name())
          ? parent
          : typical.getOrDefault(grantee.name(), grantee);
      report(grantee, usual.title().equals(grantee.title()) ? Set.of() : lossesOf(usual));
    }
  }

  Collection<Planned> all() {
    return byName.values();
  }

  Optional<Planned> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** What the callers of a SPIFFE ID pattern may do in the selected mounts. */
  List<VaultGrant> grantsOf(String pattern, Predicate<String> mounts) {
    return byPattern.getOrDefault(pattern, List.of()).stream().filter(each -> mounts.test(each.mount))
        .map(Planned::grant).toList();
  }

  private void add(Grantee grantee, String mount, String folder, Translation translation) {
    List<VaultGrant> inherited = new ArrayList<>();
    for (Grantee parent = grantee.parent(); parent != null; parent = parent.parent()) {
      inherited.addAll(grantsOf(parent.pattern(), mount::equals));
    }
    translation.grants().forEach((range, permissions) -> {
      PathRange paths = range.inside(target.fullPath(folder));
      Planned planned = new Planned(grantee, mount,
          new VaultGrant(unusedName(grantee, paths), grantee.pattern(), paths, permissions));
      byPattern.computeIfAbsent(grantee.pattern(), _ -> new ArrayList<>()).add(planned);
      if (!planned.grant.excessOver(inherited).isEmpty())
        byName.put(planned.grant.name(), planned);
    });
    lossesOf(grantee).addAll(translation.losses());
  }

  private Set<Translation.Loss> lossesOf(Grantee grantee) {
    return losses.computeIfAbsent(grantee, _ -> new LinkedHashSet<>());
  }

  private void report(Grantee grantee, Set<Translation.Loss> reported) {
    lossesOf(grantee).stream().filter(loss -> !reported.contains(loss))
        .collect(Collectors.groupingBy(Translation.Loss::reason, TreeMap::new,
            Collectors.groupingBy(Translation.Loss::paths, TreeMap::new,
                Collectors.mapping(Translation.Loss::capability, Collectors.joining(", ")))))
        .forEach((reason, byPaths) -> report.skip("access of " + grantee.title(), byPaths.entrySet().stream()
            .map(each -> each.getValue() + " on '" + each.getKey() + "'")
            .collect(Collectors.joining("; ", "it loses all or part of ", ": " + reason))));
  }

  private String unusedName(Grantee grantee, PathRange paths) {
    String base = VaultGrant.NAME_PREFIX + grantee.name() + " " + paths.glob();
    // A group's name does not show its tenant, which a cut path might not either.
    String hash = " " + HexFormat.of().toHexDigits(base.hashCode());
    while (base.getBytes(UTF_8).length > MAX_NAME_BYTES) {
      base = base.substring(0, base.offsetByCodePoints(base.length(), -hash.length() - 1)) + hash;
    }
    String name = base;
    for (int number = 2; byName.containsKey(name); number++) {
      name = base + " (" + number + ")";
    }
    return name;
  }
}
