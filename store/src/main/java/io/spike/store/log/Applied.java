package io.spike.store.log;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Part;
import io.spike.store.proposal.Proposal.EncryptedPart;
import java.util.List;
import java.util.Optional;

/** A newly applied entry with its payloads. */
public record Applied(Entry entry, List<EncryptedPart> payloads) implements StoredEntry {

  @Override
  public Optional<byte[]> stored(Part type) {
    return payloads.stream().filter(each -> each.info().part() == type).findFirst().map(EncryptedPart::stored);
  }
}
