package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.EventStore;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Header;
import io.spike.store.files.DamagedException;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages a table block that the store reads only when a proposal needs one of its rows. An unreadable row must not be
 * treated as absent: the replica fails before it decides.
 */
class DamagedRowsTest {

  /** Enough that the middle row shares its block with no row that is read earlier. */
  private static final int SECRETS = 400;
  private static final long LATER = 1_000_000;

  /** Encrypts a proposal about an existing secret. */
  @FunctionalInterface
  private interface ProposalFactory {
    byte[] encrypt(StoreFixture f, int tenant, int secret);
  }

  @TempDir
  private Path directory = Path.of("");

  @Test
  void unreadableSecretIsNotTreatedAsAbsent() throws IOException {
    assertFailsBeforeDeciding(Header::stream, (f, tenant, victim) -> f.encrypt(tenant,
        Mutation.of(path(victim), new SecretCommand.WriteSecret(OptionalLong.of(0), 10),
            "{}".getBytes(StandardCharsets.UTF_8))));
  }

  @Test
  void corruptDeduplicationRecordDoesNotLetRetryExecuteAgain() throws IOException {
    assertFailsBeforeDeciding(Header::request,
        (f, tenant, victim) -> f.encrypt(tenant, request(victim), StoreFixture.write(path(victim), "{}")));
  }

  /**
   * @param name selects the key of the row to damage from the entry that wrote the secret
   * @param proposal builds a proposal that needs the row
   */
  private void assertFailsBeforeDeciding(Function<Header, BlindedName> name,
      ProposalFactory proposal) throws IOException {
    Path store = directory.resolve("store");
    byte[] encrypted;
    byte[] damaged;
    long clock;
    try (StoreFixture f = StoreFixture.initialized(store)) {
      int tenant = f.createTenant("acme");
      SortedMap<byte[], Integer> byName = new TreeMap<>(Arrays::compareUnsigned);
      for (int i = 0; i < SECRETS; i++) {
        long written = f.accept(f.encrypt(tenant, request(i), StoreFixture.write(path(i), "{}"))).sequence();
        byName.put(name.apply(f.store.log().requireEntry(written).header()).bytes(), i);
      }
      damaged = List.copyOf(byName.keySet()).get(SECRETS / 2);
      encrypted = proposal.encrypt(f, tenant, byName.getOrDefault(damaged, -1));
      clock = f.clock;
    }
    damage(store, damaged);
    try (EventStore reopened = EventStore.open(store)) {
      List<DamagedException> reported = new ArrayList<>();
      reopened.log().onDamage(reported::add);
      long before = reopened.state().sequence();
      byte[] batch = BatchFrame.encode(clock, List.of(encrypted));
      assertThatThrownBy(() -> reopened.replica().apply(new RaftPosition(1, LATER), batch))
          .hasCauseInstanceOf(DamagedException.class);
      assertThat(reported).isNotEmpty();
      assertThat(reopened.state().sequence()).isEqualTo(before);
    }
  }

  private static String path(int secret) {
    return "secret-" + secret;
  }

  private static String request(int secret) {
    return "first-" + secret;
  }

  /** Flips a bit of the first row whose key ends with {@code name}. The entry itself is in another column family. */
  private static void damage(Path store, byte[] name) throws IOException {
    // RocksDB omits the prefix that a key shares with the previous one.
    byte[] end = Arrays.copyOfRange(name, 2, name.length);
    int rows = 0;
    try (Stream<Path> files = Files.list(store)) {
      for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
        byte[] bytes = Files.readAllBytes(table);
        int at = rowWithKey(bytes, end);
        if (at >= 0) {
          bytes[at + end.length] ^= 1;
          Files.write(table, bytes);
          rows++;
        }
      }
    }
    assertThat(rows).as("damaged rows").isEqualTo(1);
  }

  /**
   * RocksDB follows a key with eight bytes, a type and a sequence number, unlike a name inside an entry.
   */
  private static int rowWithKey(byte[] table, byte[] end) {
    for (int at = 0; at + end.length + 8 <= table.length; at++) {
      if (Arrays.equals(table, at, at + end.length, end, 0, end.length)) {
        return table[at + end.length] <= 1 && table[at + end.length + 7] == 0 ? at : -1;
      }
    }
    return -1;
  }
}
