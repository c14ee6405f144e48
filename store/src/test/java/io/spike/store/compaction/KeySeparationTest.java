package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.spike.store.EventStore;
import io.spike.store.IssuerAccess;
import io.spike.store.SecretValueAccess;
import io.spike.store.StoredTransitKeys;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.secret.Secret;
import io.spike.store.transit.TransitKey;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries of all kinds are encrypted alike, so each reader must refuse the sequences of other kinds. */
class KeySeparationTest {

  @Test
  void eachReaderDecryptsOnlyItsOwnKindOfEntry(@TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory); TransitKey key = TransitKey.generate(1, 0, false)) {
      EventStore store = c.store;
      String name = RecordKind.TRANSIT_KEY.name("k");
      long keyEntry = c.writeRecord(c.acme, name, EntryLifetime.PERMANENT, key.encoded());
      c.fixture.put(c.acme, "db/creds", "{}");
      long secretEntry = store.secrets().find(c.acme, "db/creds").orElseThrow().lastSequence();
      SecretValueAccess values = SecretValueAccess.of(store);

      assertThat(values.value(new Secret.Version(0, secretEntry, 0, 0, 0))).isPresent();
      assertThat(StoredTransitKeys.of(store).readContent(keyEntry)).isEqualTo(key.encoded());
      assertThat(store.transitKeys().findAt(keyEntry)).isPresent().isEqualTo(store.transitKeys().find(c.acme, "k"));

      assertThatIllegalArgumentException().isThrownBy(() -> store.metadata().readContent(secretEntry));
      assertThatIllegalArgumentException().isThrownBy(() -> StoredTransitKeys.of(store).readContent(secretEntry));
      assertThatIllegalArgumentException().isThrownBy(() -> IssuerAccess.of(store).definition(secretEntry));
      assertThatIllegalArgumentException().isThrownBy(() -> store.metadata().readContent(keyEntry));
      assertThatIllegalArgumentException().isThrownBy(() -> store.metadata().find(c.acme, name));
      assertThatIllegalArgumentException().isThrownBy(() -> store.metadata().read(c.acme, RecordKind.TRANSIT_KEY, "k"));
      assertThatIllegalArgumentException().isThrownBy(() -> values.value(new Secret.Version(0, keyEntry, 0, 0, 0)));
    }
  }
}
