package io.spike.store.proposal;

import io.spike.store.entry.Blinded;
import io.spike.store.entry.EntryKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What is proposed, as decide sees it: without names and values, which are encrypted.
 *
 * <p>Where whoever proposes knows all the facts, the command is the {@link io.spike.store.entry.Event} itself, and decide says yes or
 * no. Otherwise it is a record of its own, of which decide makes the event. Each subject has a sealed type of its own in its package.
 */
public interface Command {

  /** The kind of entry that this gives when it is accepted. */
  EntryKind kind();

  /** The feature level that the log must have reached before this means the same to every node. */
  default int since() {
    return kind().since();
  }

  /** Sets the body of the form that travels. */
  void write(io.spike.store.proto.Command.Builder out);

  /** Turns this into an event or refuses it, by the log alone. */
  Decision decide(LogView log);

  /** The one stream that such commands go to; empty where there are many. */
  default Optional<Blinded> onlyStream() {
    return Optional.empty();
  }

  /**
   * Whether this can be taken at all once the log has reached {@link io.spike.store.cluster.FeatureLevel#OWN_KEYS}.
   *
   * @param isLast whether no other command of the proposal follows
   */
  default boolean losesNothing(boolean isLast) {
    return true;
  }

  /** Payloads that take the place of those that the event names, in its order; as they are stored. */
  default List<byte[]> renewed() {
    return List.of();
  }

  /**
   * This command with what only whoever encrypts it can know.
   *
   * @param path of the wish
   */
  default Command completed(String path, LogAtEncryption log) {
    return this;
  }

  /** What a repeated request must have in common with the first, besides path and content. */
  default RequestFingerprint asked() {
    return RequestFingerprint.of(kind(), List.of());
  }

  /**
   * What was asked for, as the fingerprint of a request takes it. Who repeats a request may find another log, so nothing that
   * {@link #completed} adds is part of it.
   *
   * @param kind of command
   * @param numbers of versions, mostly
   * @param expectedVersion that the caller saw; empty for none
   */
  record RequestFingerprint(EntryKind kind, List<Long> numbers, OptionalLong expectedVersion) {

    /** Whatever version there is. */
    public static RequestFingerprint of(EntryKind kind, List<Long> numbers) {
      return new RequestFingerprint(kind, numbers, OptionalLong.empty());
    }
  }
}
