package io.spike.store.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.proto.Access;

/**
 * One answer of a node, or several like ones, as the log keeps them. No value, key or shard.
 *
 * @param actor the caller's SPIFFE ID
 * @param operation what was asked for, a word such as {@code cipher encrypt}
 * @param path what it was about, as sent
 * @param policy the policy or built-in role that allowed it
 * @param address of the caller
 * @param request its id, as sent or given
 * @param time when the request came, clock of the node, nanoseconds since 1970
 * @param outcome stable code of what went wrong; empty when it was done
 * @param version of the secret that was read or written, 0 for none
 * @param count how many answers this stands for, which differ in time and request id alone; the id is the first one's
 * @param last when the last of them came, as {@code time}
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 */
public record AccessRecord(String actor, String operation, String path, String policy, String address, String request,
    long time, String outcome, long version, int count, long last, String presenter) {

  /** Without a presenter. */
  public AccessRecord(String actor, String operation, String path, String policy, String address, String request,
      long time, String outcome, long version, int count, long last) {
    this(actor, operation, path, policy, address, request, time, outcome, version, count, last, "");
  }

  /** One answer about no version. */
  public AccessRecord(String actor, String operation, String path, String policy, String address, String request,
      long time, String outcome) {
    this(actor, operation, path, policy, address, request, time, outcome, 0, 1, time);
  }

  /** Protobuf, the same bytes for the same record. */
  public byte[] encode() {
    Access.Builder out = Access.newBuilder().setActor(actor).setOperation(operation).setPath(path).setPolicy(policy)
        .setClientAddress(address).setRequest(request).setTime(time).setOutcome(outcome).setVersion(version)
        .setPresenter(presenter);
    return (count == 1 ? out : out.setCount(count).setLast(last)).build().toByteArray();
  }

  /** Reads what {@link #encode} wrote. */
  public static AccessRecord decode(byte[] record) throws UnopenableException {
    try {
      Access in = Access.parseFrom(record);
      return new AccessRecord(in.getActor(), in.getOperation(), in.getPath(), in.getPolicy(), in.getClientAddress(),
          in.getRequest(), in.getTime(), in.getOutcome(), in.getVersion(), Math.max(1, in.getCount()),
          in.getLast() == 0 ? in.getTime() : in.getLast(), in.getPresenter());
    } catch (InvalidProtocolBufferException _) {
      throw new UnopenableException("the record of an answer is not one");
    }
  }

  /** What like answers have in common: all but time and request id. */
  public AccessRecord kind() {
    return new AccessRecord(actor, operation, path, policy, address, "", 0, outcome, version, 1, 0, presenter);
  }

  /** Both together, of one {@link #kind}; the request id is this one's. */
  public AccessRecord and(AccessRecord other) {
    return new AccessRecord(actor, operation, path, policy, address, request, Math.min(time, other.time), outcome,
        version, count + other.count, Math.max(last, other.last), presenter);
  }

  /** Whether this identity made the request: as the actor, or by presenting the actor's token. */
  public boolean isBy(String spiffeId) {
    return spiffeId.equals(actor) || spiffeId.equals(presenter);
  }

  /** Without what it was about. */
  @Override
  public String toString() {
    return "AccessRecord[" + request + ", " + operation + "]";
  }
}
