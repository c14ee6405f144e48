package io.spike.cli.importing;

import com.google.re2j.Pattern;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Warns of the destination's own policies that give an imported role more than the source does. */
final class LocalPolicies {
  private LocalPolicies() {}

  static void warn(ImportRun run, List<VaultRole> roles) throws CommandException {
    ImportTarget target = run.target();
    List<StoredObject> policies = new ArrayList<>(target.read(Kinds.POLICY));
    if (!target.tenant().isEmpty())
      policies.addAll(Kinds.POLICY.read(target.cluster(), ""));
    for (StoredObject policy : policies) {
      String name = policy.values().text("name");
      String grantee = policy.values().text("spiffeidPattern");
      if (name.startsWith(VaultGrant.NAME_PREFIX))
        continue;
      Predicate<VaultRole> applies = grantee.startsWith(PolicyFields.GROUP_PREFIX)
          ? role -> role.hasGroups() && grantee.startsWith(target.groupGrantee(role.method().name(), ""))
          : matches(Pattern.compile(grantee));
      List<String> affected = roles.stream().filter(applies).map(VaultRole::fullName).toList();
      if (!affected.isEmpty())
        run.report().warn("policy " + name,
            "it is not from Vault, but applies to " + String.join(", ", affected) + "; --verify shows what it adds");
    }
  }

  private static Predicate<VaultRole> matches(Pattern ids) {
    return role -> role.ids().idsWith(Map.of()).stream().anyMatch(id -> ids.matcher(id).find());
  }
}
