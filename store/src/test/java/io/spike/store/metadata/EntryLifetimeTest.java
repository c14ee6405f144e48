package io.spike.store.metadata;

import static io.spike.store.metadata.EntryLifetime.MARGIN_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.Header;
import io.spike.store.testing.InMemoryLogView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EntryLifetimeTest {

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void entryLastsUntilLaterOfItsLimits() {
    assertThat(removableFrom(new EntryLifetime(log.time + 5, 0))).isEqualTo(log.time + 5 + MARGIN_NANOS);
    assertThat(removableFrom(new EntryLifetime(log.time + 5, 9))).isEqualTo(log.time + 9 + MARGIN_NANOS);
  }

  @Test
  void overflowNeverShortensLifetime() {
    assertThat(List.of(EntryLifetime.UNTIL_REPLACED, new EntryLifetime(-1, 0), new EntryLifetime(1, -1),
        new EntryLifetime(1, Long.MAX_VALUE), new EntryLifetime(Long.MAX_VALUE - 1 - MARGIN_NANOS, 0)))
        .extracting(this::removableFrom).containsOnly(Long.MAX_VALUE);
    assertThat(removableFrom(new EntryLifetime(1, 2 * log.time))).isEqualTo(3 * log.time + MARGIN_NANOS);
  }

  @Test
  void recordThatWasPermanentKeepsNewestEntry() {
    EntryLifetime brief = new EntryLifetime(1, 1);
    Header second = write(brief, Optional.of(log.append(new MetadataEvent.MetadataWritten(), 0, 0)));
    assertThat(List.of(second, write(brief, Optional.of(second)))).allMatch(Header::isTemporary)
        .noneMatch(EntryLifetime::expires);
    assertThat(write(brief, Optional.of(write(brief, Optional.empty())))).matches(EntryLifetime::expires);
  }

  @Test
  void replacedEntryOutlastsItsProposal() {
    Header entry = write(EntryLifetime.UNTIL_REPLACED, Optional.empty());
    assertThat(EntryLifetime.removableFrom(entry, true)).isEqualTo(entry.validUntil() + MARGIN_NANOS);
  }

  @Test
  void permanentEntryHasNoDeletionTime() {
    assertThat(write(EntryLifetime.PERMANENT, Optional.empty()).isTemporary()).isFalse();
  }

  private long removableFrom(EntryLifetime lifetime) {
    return EntryLifetime.removableFrom(write(lifetime, Optional.empty()), false);
  }

  private Header write(EntryLifetime lifetime, Optional<Header> previous) {
    return log.append(new MetadataEvent.MetadataWritten(), 0, lifetime.deletionTime(previous, log.time));
  }
}
