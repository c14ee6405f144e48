package io.spike.store.log;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Content;
import io.spike.store.entry.Part;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPart;
import java.util.Optional;

/** Structural validation of a proposal before it is decided, independent of the state. Needs no key. */
final class ProposalForm {

  private ProposalForm() {}

  /**
   * Whether this is a control entry: no expiry, no authorization sequences, and in the system tenant unless it is an
   * audit entry.
   */
  static boolean isControl(Proposal proposal) {
    return proposal.commands().getFirst().command().kind().control();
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
      if (command.command().kind().since() > level || !wellFormed(command, control, ordinal)
          || level >= FeatureLevel.OWN_KEYS
              && !command.command().losesNothing(ordinal == proposal.commands().size() - 1)) {
        return false;
      }
    }
    return true;
  }

  private static boolean wellFormed(EncryptedCommand encrypted, boolean control, int ordinal) {
    Command command = encrypted.command();
    Content content = command.kind().content();
    return command.kind().control() == control
        && command.onlyStream().orElse(encrypted.stream()).equals(encrypted.stream())
        && content.fits(Part.DESCRIPTOR, encrypted.part(Part.DESCRIPTOR).isPresent())
        && content.fits(Part.VALUE, encrypted.part(Part.VALUE).isPresent())
        && content.fits(Part.KEYS, encrypted.part(Part.KEYS).isPresent())
        && encrypted.part(Part.REQUEST).isPresent() == (!control && ordinal == 0)
        && encrypted.parts().stream().allMatch(part -> wellFormed(encrypted, part));
  }

  private static boolean wellFormed(EncryptedCommand command, EncryptedPart part) {
    return switch (part.info().part()) {
      case DESCRIPTOR, VALUE -> Payload.suite(part.stored()) == Payload.AES_256_GCM
          && Payload.epoch(part.stored()) == command.keyEpoch();
      case KEYS -> clearContent(part).filter(WrappedKey::isList).isPresent();
      case REQUEST -> clearContent(part).isPresent();
    };
  }

  private static Optional<byte[]> clearContent(EncryptedPart part) {
    try {
      if (Payload.epoch(part.stored()) != Payload.CLEAR_EPOCH) {
        return Optional.empty();
      }
      return Optional.of(Payload.openClear(part.info().part(), part.info().commitment(), part.stored()));
    } catch (UnopenableException _) {
      return Optional.empty();
    }
  }
}
