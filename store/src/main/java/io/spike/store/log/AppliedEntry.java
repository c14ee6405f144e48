package io.spike.store.log;

import io.spike.store.entry.Entry;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import java.util.List;
import java.util.Optional;

/**
 * A log entry that was just applied, with its encrypted payloads still in memory, so that listeners need not read them
 * back.
 */
public record AppliedEntry(Entry entry, List<EncryptedPayload> payloads) implements StoredEntry {

  @Override
  public Optional<byte[]> storedPayload(PayloadType type) {
    return payloads.stream().filter(each -> each.info().type() == type).findFirst().map(EncryptedPayload::stored);
  }
}
