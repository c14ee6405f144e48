package io.spike.store.proposal;

import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.WrappedKey;
import java.util.List;

/** What a caller asks to be written, in the clear: a command, and what is still to be encrypted with it. Paths are inside the tenant. */
public interface Mutation {

  /** The path, or the name of a tenant or policy, that the descriptor will hold and the stream is blinded from. */
  String path();

  /** What decide will see, once it is {@link Command#completed}. */
  Command command();

  /** The value of kinds that have one, and whatever else a repeated request must say the same; not copied. */
  default byte[] content() {
    return new byte[0];
  }

  /** What was asked for, a word such as {@code read}, where the kind does not say it; empty otherwise. */
  default String operation() {
    return "";
  }

  /** Why, for the descriptor; empty where there is nothing to say. */
  default String reason() {
    return "";
  }

  /**
   * The keys of kinds that have some.
   *
   * @param command this wish's, completed
   */
  default List<WrappedKey> keys(KeyWrapping wrapping, Command command) {
    return List.of();
  }

  /** A wish that is no more than a command about this path. */
  static Mutation of(String path, Command command) {
    return of(path, command, Plain.NOTHING);
  }

  /**
   * The same with a value.
   *
   * @param value of a secret: JSON text, null or an object, UTF-8, at most 1 MiB; of a policy: an encoded {@code PolicyText}; not
   *     copied
   */
  static Mutation of(String path, Command command, byte[] value) {
    return new Plain(path, command, value);
  }

  /** The same for a reason. */
  static Mutation because(String reason, String path, Command command) {
    return because(reason, path, command, Plain.NOTHING);
  }

  /** The same with a value, as {@link #of(String, Command, byte[])}. */
  static Mutation because(String reason, String path, Command command, byte[] value) {
    return new Reasoned(path, command, value, reason);
  }

  /** See {@link #because}. */
  @SuppressWarnings("ArrayRecordComponent") // only wishes without a value are compared
  record Reasoned(String path, Command command, byte[] content, String reason) implements Mutation {}

  /** See {@link #of(String, Command, byte[])}. */
  @SuppressWarnings("ArrayRecordComponent") // only wishes without a value are compared
  record Plain(String path, Command command, byte[] content) implements Mutation {

    private static final byte[] NOTHING = {};
  }
}
