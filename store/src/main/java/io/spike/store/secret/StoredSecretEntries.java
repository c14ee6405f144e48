package io.spike.store.secret;

import io.spike.store.entry.Entry;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.LogView;
import java.util.Optional;

/** Reads log entries for a command, limited to those of the secret that the command targets. */
record StoredSecretEntries(LogView log) implements SecretEntries {

  @Override
  public Optional<Entry> entry(long sequence) {
    return log.entry(sequence).filter(entry -> entry.header().tenant() == log.tenant()
        && entry.header().kind().subject() == Subject.SECRET && entry.header().stream().equals(log.stream()));
  }

  @Override
  public boolean hasValue(long sequence) {
    return log.payload(new PayloadKey(sequence, PayloadType.VALUE)).isPresent();
  }
}
