package io.spike.store.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.proto.Access;
import java.nio.ByteBuffer;

/**
 * An audit record of one served request, or of several that differ only in time and request ID. Contains no secret
 * value, key or shard.
 *
 * @param actor the caller's SPIFFE ID
 * @param operation the requested operation, such as {@code cipher encrypt}
 * @param path the request path, as sent
 * @param policy the policy or built-in role that allowed it
 * @param address the caller's address
 * @param request the request ID, as sent or assigned
 * @param time arrival time by the node's clock, nanoseconds since 1970
 * @param outcome stable error code; empty on success
 * @param version the secret version read or written, 0 for none
 * @param count number of responses represented, which differ only in time and request ID; the ID is the first one's
 * @param lastTime arrival time of the last of them
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
 * @param keptUntil until when the caller keeps an offline copy of the version, nanoseconds since 1970; 0 for no copy
 */
public record AccessRecord(String actor, String operation, String path, String policy, String address, String request,
    long time, String outcome, long version, int count, long lastTime, String presenter, String login,
    long keptUntil) {

  /** The longest time between the first and the last request of an access record. Queries rely on it. */
  public static final long MAX_SPAN_NANOS = 10L * 60 * 1_000_000_000;
  /** The operation that reads a secret's values. */
  public static final String READ = "secret get";

  /** A record without an offline copy. */
  public AccessRecord(String actor, String operation, String path, String policy, String address, String request,
      long time, String outcome, long version, int count, long lastTime, String presenter, String login) {
    this(actor, operation, path, policy, address, request, time, outcome, version, count, lastTime, presenter, login,
        0);
  }

  public AccessRecord(String actor, String operation, String path, String policy, String address, String request,
      long time, String outcome, long version, int count, long lastTime) {
    this(actor, operation, path, policy, address, request, time, outcome, version, count, lastTime, "", "");
  }

  /** A single response that involves no version. */
  public AccessRecord(String actor, String operation, String path, String policy, String address, String request,
      long time, String outcome) {
    this(actor, operation, path, policy, address, request, time, outcome, 0, 1, time);
  }

  /** Deterministic protobuf encoding. */
  public byte[] encode() {
    Access.Builder out = Access.newBuilder().setActor(actor).setOperation(operation).setPath(path).setPolicy(policy)
        .setClientAddress(address).setRequest(request).setTime(time).setOutcome(outcome).setVersion(version)
        .setPresenter(presenter).setLogin(login).setKeptUntil(keptUntil);
    return (count == 1 ? out : out.setCount(count).setLast(lastTime)).build().toByteArray();
  }

  public static AccessRecord decode(byte[] record) throws DecryptionException {
    try {
      Access in = Access.parseFrom(record);
      return new AccessRecord(in.getActor(), in.getOperation(), in.getPath(), in.getPolicy(), in.getClientAddress(),
          in.getRequest(), in.getTime(), in.getOutcome(), in.getVersion(), Math.max(1, in.getCount()),
          in.getLast() == 0 ? in.getTime() : in.getLast(), in.getPresenter(), in.getLogin(), in.getKeptUntil());
    } catch (InvalidProtocolBufferException _) {
      throw new DecryptionException("malformed access record");
    }
  }

  /** The fields that equivalent records share: all except times and request ID. */
  public AccessRecord mergeKey() {
    return new AccessRecord(actor, operation, path, policy, address, "", 0, outcome, version, 1, 0, presenter, login,
        Long.signum(keptUntil));
  }

  /** Whether its repeats may wait for a count: it is a successful read that declares no offline copy. */
  public boolean isCountable() {
    return operation.equals(READ) && outcome.isEmpty() && version > 0 && keptUntil == 0;
  }

  /** A hash of the {@link #mergeKey}. A caller cannot choose it to match that of another record. */
  public long fingerprint() {
    return ByteBuffer.wrap(Crypto.sha256(mergeKey().encode())).getLong();
  }

  /** Whether a merge would stay within {@link #MAX_SPAN_NANOS}. */
  public boolean canMerge(AccessRecord other) {
    return Math.max(lastTime, other.lastTime) - Math.min(time, other.time) <= MAX_SPAN_NANOS;
  }

  /** Merges two records of the same {@link #mergeKey}, keeping this one's request ID. */
  public AccessRecord merge(AccessRecord other) {
    return new AccessRecord(actor, operation, path, policy, address, request, Math.min(time, other.time), outcome,
        version, count + other.count, Math.max(lastTime, other.lastTime), presenter, login,
        Math.max(keptUntil, other.keptUntil));
  }

  /** Whether this identity made the request: as the actor, or by presenting the actor's token. */
  public boolean isBy(String spiffeId) {
    return spiffeId.equals(actor) || spiffeId.equals(presenter);
  }

  /** Omits the path. */
  @Override
  public String toString() {
    return "AccessRecord[" + request + ", " + operation + "]";
  }
}
