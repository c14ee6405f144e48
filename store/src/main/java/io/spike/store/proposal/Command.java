package io.spike.store.proposal;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A proposed change as the replicated state machine sees it: without names and values, which are encrypted. A decider
 * is the function that accepts or rejects it; a stream is the log entries about one object.
 *
 * <p>If the proposer already knows all of the event's data, the command is the {@link io.spike.store.entry.Event}
 * itself, and the decider only accepts or rejects it. Otherwise it is a separate record from which the decider builds
 * the event. Each subject has its own sealed type in its package.
 */
public interface Command {

  /** The kind of entry that this produces if accepted. */
  EntryKind kind();

  /** The feature level from which all nodes interpret this command alike. */
  default int minFeatureLevel() {
    return kind().minFeatureLevel();
  }

  /**
  * Whether a suspended tenant accepts it, from {@link io.spike.store.cluster.FeatureLevel#REVOCATIONS}. Its content is
  * encrypted, so the proposer must ensure that it only takes access away.
  */
  default boolean canRevokeAccess() {
    return switch (kind()) {
      case POLICY_WRITTEN, POLICY_DELETED, ISSUER_WRITTEN, ISSUER_DELETED, NOTE_WRITTEN -> true;
      default -> false;
    };
  }

  /** Sets the body of the wire format. */
  void writeTo(io.spike.store.proto.Command.Builder out);

  /** Turns this into an event or rejects it, using only the log. */
  Decision decide(LogView log);

  /** The single stream that such commands go to; empty if there are many. */
  default Optional<BlindedName> fixedStream() {
    return Optional.empty();
  }

  /**
   * Whether this command is still well-formed once the log has reached {@link
   * io.spike.store.cluster.FeatureLevel#STRICT_VALIDATION}.
   *
   * @param isLast whether it is the proposal's last command
   */
  default boolean passesStrictValidation(boolean isLast) {
    return true;
  }

  /** The stored payloads that replace those named by the event, in the same order. */
  default List<byte[]> reencryptedPayloads() {
    return List.of();
  }

  /**
   * This command, completed with data that is known only at encryption time.
   *
   * @param path the mutation's path
   */
  default Command resolve(String path, EncryptionContext context) {
    return this;
  }

  /** The fields that a retry must share with the original request, besides path and content. */
  default RequestFingerprint fingerprint() {
    return RequestFingerprint.of(kind(), List.of());
  }

  /**
   * The request fields covered by its fingerprint. A retry may see a different log state, so nothing that
   * {@link #resolve} adds is included.
   *
   * @param numbers usually version numbers
   * @param expectedVersion the version that the caller saw; empty for none
   */
  record RequestFingerprint(EntryKind kind, List<Long> numbers, OptionalLong expectedVersion) {

    public static RequestFingerprint of(EntryKind kind, List<Long> numbers) {
      return new RequestFingerprint(kind, numbers, OptionalLong.empty());
    }
  }
}
