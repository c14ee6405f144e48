package io.spike.client;

import io.spike.api.MemberDetails;
import io.spike.api.MemberRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import java.util.List;

/** Who votes on what the log holds, and who leads; from {@link SpikeClient#members()}, and fails as that does. */
public final class Members {

  private final SpikeClient client;

  Members(SpikeClient client) {
    this.client = client;
  }

  /** Those that vote, and those that ask to. */
  public List<MemberDetails> list() {
    return client.call(OperatorEndpoints.MEMBERS).members();
  }

  /**
   * Lets a node join that runs and asks to; it votes once it has what the others hold. May be repeated until then.
   *
   * @return all as they are now; a conflict, with the reason, where it is refused
   */
  public List<MemberDetails> add(String node) {
    return client.call(OperatorEndpoints.ADD_MEMBER, new MemberRequest(node)).members();
  }

  /** Takes a node out of those that vote, whether it runs or not; as {@link #add}. */
  public List<MemberDetails> remove(String node) {
    return client.call(OperatorEndpoints.REMOVE_MEMBER, new MemberRequest(node)).members();
  }

  /** Has this node lead, or any other than the one that leads for an empty name; as {@link #add}. */
  public List<MemberDetails> lead(String node) {
    return client.call(OperatorEndpoints.OPERATOR_TRANSFER, new MemberRequest(node)).members();
  }
}
