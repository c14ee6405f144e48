package io.spike.nexus.access;

import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Relies on a policy that has an end only once this node has compared clocks with a majority, because its own may be slow. */
public record TimedPolicyLookup(Authorizer.PolicyLookup policies, BooleanSupplier knowsTime)
    implements
      Authorizer.PolicyLookup {

  /** The request is neither allowed nor denied. */
  public static final class UnknownTimeException extends RuntimeException {
    public UnknownTimeException() {
      super("this node has not yet compared its clock with the other nodes', which a temporary grant needs; retry");
    }
  }

  @Override
  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission) {
    Optional<ActivePolicy> found = policies.findAllowingPolicy(caller, path, permission);
    if (found.isPresent() && found.get().text().period().isLimited() && !knowsTime.getAsBoolean()) {
      throw new UnknownTimeException();
    }
    return found;
  }
}
