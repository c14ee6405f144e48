package io.spike.store.proposal;

import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.WrappedKey;
import java.util.List;

/**
 * A caller's write request in plaintext: a command and the data to encrypt with it. The descriptor is the encrypted
 * who, what and why of the resulting log entry. Paths are relative to the tenant.
 */
public interface Mutation {

  /**
   * The path, or the name of a tenant or policy, which the descriptor will hold and whose keyed hash identifies the
   * object in the log.
   */
  String path();

  /** The command that the decider sees, after {@link Command#resolve}. */
  Command command();

  /** The value, for kinds that have one, and anything else that a retry must repeat exactly; not copied. */
  default byte[] content() {
    return new byte[0];
  }

  /** Extra input for the request fingerprint; empty for none. */
  default byte[] salt() {
    return new byte[0];
  }

  /** The requested operation, such as {@code read}, if the kind does not imply it; otherwise empty. */
  default String operation() {
    return "";
  }

  /** The reason for the descriptor; empty for none. */
  default String reason() {
    return "";
  }

  /** That of the first mutation applies to the whole proposal. */
  default RotationStep rotationStep() {
    return RotationStep.NONE;
  }

  /** The wrapped keys, for kinds that have some; {@code command} is this mutation's resolved command. */
  default List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
    return List.of();
  }

  /** A mutation that consists only of a command on this path. */
  static Mutation of(String path, Command command) {
    return of(path, command, Plain.NOTHING);
  }

  /**
   * A mutation with a value.
   *
   * @param value for a secret, JSON text (null or an object), UTF-8, at most 1 MiB; for a policy, an encoded {@code
   *     PolicyText}; not copied
   */
  static Mutation of(String path, Command command, byte[] value) {
    return new Plain(path, command, value);
  }

  static Mutation withReason(String reason, String path, Command command) {
    return withReason(reason, path, command, Plain.NOTHING);
  }

  /** A mutation with a reason and a value, as in {@link #of(String, Command, byte[])}. */
  static Mutation withReason(String reason, String path, Command command, byte[] value) {
    return new WithReason(path, command, value, reason);
  }

  /**
   * The first of the mutations that were derived from a request and the state.
   *
   * @param requestHash a hash of the request as its caller sent it. The log recognizes a retry by it, whatever
   *     mutations the retry has
   * @param precondition the proposal is refused unless all of these are still current
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Planned(String path, Command command, byte[] content, byte[] requestHash, List<Revision> precondition,
      String reason, RotationStep rotationStep) implements Mutation {

    public Planned(String path, Command command, byte[] content, byte[] requestHash, List<Revision> precondition) {
      this(path, command, content, requestHash, precondition, "", RotationStep.NONE);
    }
  }

  /** See {@link #withReason}. */
  @SuppressWarnings("ArrayRecordComponent") // only mutations without a value are compared
  record WithReason(String path, Command command, byte[] content, String reason) implements Mutation {}

  /** See {@link #of(String, Command, byte[])}. */
  @SuppressWarnings("ArrayRecordComponent") // only mutations without a value are compared
  record Plain(String path, Command command, byte[] content) implements Mutation {

    private static final byte[] NOTHING = {};
  }
}
