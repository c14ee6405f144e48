package io.spike.store.proposal;

/**
 * Who made a request and which rule authorized it, as recorded with the log entry for auditing.
 *
 * @param policy the policy or built-in role that allowed or denied the request; for an action that a node takes by
 *     itself, the reason
 * @param address the peer's address as the node saw it, may be empty
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 * @param login the issuer and subject, if the caller logged in through a trusted issuer; otherwise empty
 */
public record Caller(String spiffeId, String policy, String address, String presenter, String login) {

  public Caller(String spiffeId, String policy, String address, String presenter) {
    this(spiffeId, policy, address, presenter, "");
  }

  public Caller(String spiffeId, String policy, String address) {
    this(spiffeId, policy, address, "");
  }
}
