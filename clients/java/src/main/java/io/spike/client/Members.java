package io.spike.client;

import io.spike.api.MemberDetails;
import io.spike.api.MemberRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import java.util.List;

/** Cluster membership and leadership. Obtained from {@link SpikeClient#members()}; throws the same exceptions. */
public final class Members {

  private final SpikeClient client;

  Members(SpikeClient client) {
    this.client = client;
  }

  /** Lists the voters and the nodes waiting to join. */
  public List<MemberDetails> list() {
    return client.call(OperatorEndpoints.MEMBERS).members();
  }

  /**
   * Adds a running node that is waiting to join. It becomes a voter once it has caught up; until then the call may be
   * repeated. Fails with a conflict that gives the reason if the change is rejected.
   *
   * @return the current members
   */
  public List<MemberDetails> add(String node) {
    return client.call(OperatorEndpoints.ADD_MEMBER, new MemberRequest(node)).members();
  }

  /** Removes a voter, whether or not it is running. Otherwise like {@link #add}. */
  public List<MemberDetails> remove(String node) {
    return client.call(OperatorEndpoints.REMOVE_MEMBER, new MemberRequest(node)).members();
  }

  /** Transfers leadership to the named node, or to any other node if the name is empty. Otherwise like {@link #add}. */
  public List<MemberDetails> lead(String node) {
    return client.call(OperatorEndpoints.OPERATOR_TRANSFER, new MemberRequest(node)).members();
  }
}
