package io.spike.api;

import java.time.Instant;

/**
 * Something that was done, answered or denied. Texts are empty where the log does not say it.
 *
 * @param position of the entry that tells of it
 * @param ordinal its place among the records of that entry, from 0
 * @param time when it came
 * @param last when the last of them came, where there are several
 * @param count how many like ones this stands for
 * @param tenant name, empty for the system tenant
 * @param actor SPIFFE ID
 * @param operation such as {@code secret get}
 * @param path of a secret as commands take it, the name of a policy or tenant, or what stands for the operation
 * @param version of a secret that was read or written, 0 for none
 * @param policy the role, or the policy and its version, that decided
 * @param outcome empty when it was done, {@code denied}, or another stable code
 * @param node that answered
 * @param request id; an entry of its own has it blinded, and tells it only to whom asks for it
 * @param address of the caller
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 */
@Json
public record AuditRecord(Position position, @OmitEmpty long ordinal, Instant time, Instant last, long count,
    String tenant, String actor, String operation, String path, long version, String policy, String outcome,
    String node, String request, String address, @OmitEmpty String presenter) {

  /** Without a presenter. */
  public AuditRecord(Position position, long ordinal, Instant time, Instant last, long count, String tenant,
      String actor, String operation, String path, long version, String policy, String outcome, String node,
      String request, String address) {
    this(position, ordinal, time, last, count, tenant, actor, operation, path, version, policy, outcome, node, request,
        address, "");
  }
}
