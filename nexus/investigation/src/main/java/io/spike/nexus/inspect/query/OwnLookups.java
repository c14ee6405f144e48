package io.spike.nexus.inspect.query;

import io.spike.nexus.access.Operation;
import io.spike.store.audit.AccessRecord;
import io.spike.store.proposal.Caller;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the records that a caller causes by browsing. It relies on nothing that a request claims, so nobody can
 * hide a request from someone else's query.
 */
final class OwnLookups {

  /** None of these reads a value or changes anything. */
  private static final Set<String> OPERATIONS = Stream.of(Operation.SECRET_NAMES, Operation.SECRET_METADATA,
      Operation.POLICY_LIST, Operation.POLICY_GET, Operation.POLICY_HISTORY, Operation.POLICY_EXPLAIN,
      Operation.POLICY_LINT, Operation.ISSUER_LIST, Operation.TENANT_GET, Operation.TENANT_LIST, Operation.AUDIT_QUERY,
      Operation.INCIDENT_READ)
      .map(Operation::auditName).collect(Collectors.toUnmodifiableSet());

  private OwnLookups() {}

  /** People can share an ID and a credential can be stolen, so the login, presenter and address must match too. */
  static boolean includes(Caller caller, AccessRecord record) {
    return OPERATIONS.contains(record.operation()) && record.outcome().isEmpty()
        && record.actor().equals(caller.spiffeId()) && record.login().equals(caller.login())
        && record.presenter().equals(caller.presenter()) && record.address().equals(caller.address());
  }
}
