package io.spike.store.log;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.PayloadLayout;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import java.util.List;
import java.util.Optional;

/** Checks that a proposal is structurally valid before it is applied, independent of the state. Needs no key. */
final class ProposalValidator {

  private ProposalValidator() {}

  /**
   * Whether this is a control proposal, which a node submits to run the cluster: no expiry, no authorization sequences,
   * and in the system tenant unless it is an audit entry.
   */
  static boolean isControl(Proposal proposal) {
    return proposal.commands().getFirst().command().kind().isControl();
  }

  /**
   * Whether kinds, payloads, suites and unencrypted commitments are consistent and the feature level allows such
   * entries. Every version treats as malformed what a version that supports only {@code level} cannot read.
   */
  static boolean isWellFormed(Proposal proposal, int level) {
    boolean control = isControl(proposal);
    boolean anyTenant = proposal.commands().getFirst().command().kind().subject() == Subject.AUDIT;
    if (control && (proposal.commands().size() != 1 || proposal.validUntil() != 0
        || proposal.tenant() != 0 && !anyTenant)) {
      return false;
    }
    for (int ordinal = 0; ordinal < proposal.commands().size(); ordinal++) {
      EncryptedCommand command = proposal.commands().get(ordinal);
      if (levelToRead(command.command()) > level || !hasValidPayloads(command, control, ordinal)
          || (level < FeatureLevel.COMPROMISE_RECOVERY && hasTokenKey(command))
          || level >= FeatureLevel.STRICT_VALIDATION
              && !command.command().passesStrictValidation(ordinal == proposal.commands().size() - 1)) {
        return false;
      }
    }
    return true;
  }

  /** A version cannot decode a tenant setting that it does not know. */
  private static int levelToRead(Command command) {
    return command.kind().subject() == Subject.TENANT ? command.minFeatureLevel() : command.kind().minFeatureLevel();
  }

  private static boolean hasValidPayloads(EncryptedCommand encrypted, boolean control, int ordinal) {
    Command command = encrypted.command();
    PayloadLayout layout = command.kind().payloadLayout();
    return command.kind().isControl() == control
        && command.fixedStream().orElse(encrypted.stream()).equals(encrypted.stream())
        && layout.permits(PayloadType.DESCRIPTOR, encrypted.payload(PayloadType.DESCRIPTOR).isPresent())
        && layout.permits(PayloadType.VALUE, encrypted.payload(PayloadType.VALUE).isPresent())
        && layout.permits(PayloadType.KEYS, encrypted.payload(PayloadType.KEYS).isPresent())
        && encrypted.payload(PayloadType.REQUEST).isPresent() == (!control && ordinal == 0)
        && encrypted.payloads().stream().allMatch(payload -> isValidPayload(encrypted, payload));
  }

  private static boolean isValidPayload(EncryptedCommand command, EncryptedPayload payload) {
    return switch (payload.info().type()) {
      case DESCRIPTOR, VALUE -> Payload.suite(payload.stored()) == Payload.AES_256_GCM
          && Payload.epoch(payload.stored()) == command.keyEpoch();
      case KEYS -> unencryptedContent(payload).filter(WrappedKey::isValidEncoding).isPresent();
      case REQUEST -> unencryptedContent(payload).isPresent();
    };
  }

  private static Optional<byte[]> unencryptedContent(EncryptedPayload payload) {
    try {
      if (Payload.epoch(payload.stored()) != Payload.CLEAR_EPOCH) {
        return Optional.empty();
      }
      return Optional.of(Payload.readUnencrypted(payload.info().type(), payload.info().commitment(), payload.stored()));
    } catch (DecryptionException _) {
      return Optional.empty();
    }
  }

  /** Earlier versions cannot decode such a key, and refuse the proposal as malformed. */
  private static boolean hasTokenKey(EncryptedCommand command) {
    return command.payload(PayloadType.KEYS).flatMap(ProposalValidator::unencryptedContent).map(WrappedKey::decode)
        .orElse(List.of()).stream().anyMatch(WrappedKey::isTokenKey);
  }
}
