package io.spike.nexus.access;

import io.spike.store.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Describes for the API reference who may perform an operation. */
public final class AllowedCallers {

  private AllowedCallers() {}

  public static String of(Operation operation) {
    if (operation == Operation.LOGIN || operation == Operation.LOGIN_OPTIONS)
      return "anyone";
    if (Set.of(Operation.TENANT_OPEN, Operation.TENANT_HOLD_KEY, Operation.TENANT_RETURN_KEY).contains(operation))
      return "the tenant's pilot";
    List<String> callers = new ArrayList<>();
    Permission permission = operation.requiredPermissions().permission();
    if (permission != null)
      callers.addAll(List.of("`" + permission.wireName() + "` policy", "superuser"));
    operation.requiredPermissions().roles().forEach(role -> callers.add(role.name().toLowerCase(Locale.ROOT)));
    if (operation == Operation.CIPHER_ENCRYPT || operation == Operation.CIPHER_DECRYPT)
      callers.add("lite workload");
    if (callers.isEmpty())
      return "any authenticated caller";
    switch (operation.scopedRoles()) {
      case PILOT -> callers.add("scoped pilot");
      case PILOT_AND_AUDITOR -> callers.add("scoped pilot or auditor");
      case NOBODY, AS_OTHERS -> {
      }
    }
    return String.join(", ", callers);
  }
}
