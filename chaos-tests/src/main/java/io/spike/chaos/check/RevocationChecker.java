package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that no read or write succeeds once its access has been removed, unless it may have been granted again.
 *
 * @param removal the action that removes access
 */
public record RevocationChecker(Action removal, List<Workload> workloads) implements Checker {

  public static final RevocationChecker REVOKED = new RevocationChecker(Action.REVOKE,
      List.of(Workload.POLICY, Workload.TOKEN, Workload.SUSPENSION));
  public static final RevocationChecker DESTROYED = new RevocationChecker(Action.DESTROY, List.of(Workload.DESTROY));

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    for (Workload workload : workloads) {
      history.operationsByKey(workload).values().forEach(operations -> check(operations, violations));
    }
    return violations;
  }

  private void check(List<Operation> operations, List<String> violations) {
    for (Operation revocation : operations) {
      if (revocation.is(removal) && revocation.is(Outcome.OK)) {
        long nextGrantTime = operations.stream().filter(grant -> grant.is(Action.GRANT) && mayFollow(grant, revocation))
            .mapToLong(Operation::call).min().orElse(Long.MAX_VALUE);
        operations.stream()
            .filter(use -> (use.is(Action.READ) || use.is(Action.PUT)) && use.is(Outcome.OK)
                && use.call() > revocation.end() && use.end() < nextGrantTime)
            .forEach(use -> violations.add(use + " succeeded after " + revocation));
      }
    }
  }

  private static boolean mayFollow(Operation grant, Operation revocation) {
    return grant.is(Outcome.UNKNOWN) || (grant.is(Outcome.OK) && grant.end() > revocation.call());
  }
}
