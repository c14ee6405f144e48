package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Destroyed values are removed from the files, and each node records that in the log. */
class ErasureTest {

  @TempDir
  Path directory;

  @Test
  void destroyedCiphertextIsErasedFromAllFiles() throws IOException {
    Path live = directory.resolve("a");
    try (StoreFixture f = StoreFixture.initialized(live)) {
      f.put(0, "db", "{\"v\":\"1\"}");
      f.put(0, "db", "{\"v\":\"2\"}");
      byte[] destroyed = stored(f, 1);
      byte[] kept = stored(f, 2);
      f.store.replica().copyTo(directory.resolve("flush-1"));
      assertThat(isIn(live, destroyed)).isTrue();
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))));
      f.store.replica().copyTo(directory.resolve("flush-2"));
      f.store.log().purgeRemoved();
      assertThat(isIn(live, destroyed)).isFalse();
      assertThat(isIn(live, kept)).isTrue();
      f.store.replica().copyTo(directory.resolve("snapshot"));
      assertThat(isIn(directory.resolve("snapshot"), destroyed)).isFalse();
    }
  }

  @Test
  @Tag("slow")
  void repeatedErasuresDoNotAccumulateFiles() throws IOException {
    Path live = directory.resolve("a");
    try (StoreFixture f = StoreFixture.initialized(live)) {
      int erasures = 50;
      for (int i = 0; i < erasures; i++) {
        f.put(0, "db", "{}");
        f.put(0, "db", "{}");
        f.store.log().prepareCopy();
        f.store.log().purgeRemoved();
      }
      try (Stream<Path> files = Files.walk(live)) {
        assertThat(files.filter(file -> file.toString().endsWith(".sst")).count()).isLessThan(erasures);
      }
      assertThat(EventLogReplay.reproducesState(f.store.log(), directory.resolve("replay"))).isTrue();
    }
  }

  @Test
  void destroyErasesVersionAlreadyEvictedByMaxVersions() throws IOException {
    Path live = directory.resolve("a");
    try (StoreFixture f = StoreFixture.initialized(live)) {
      f.put(0, "db", "{\"v\":\"1\"}");
      byte[] destroyed = stored(f, 1);
      for (int version = 2; version <= 12; version++) {
        f.put(0, "db", "{}");
      }
      byte[] kept = stored(f, 3);
      long destroy = f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))))
          .sequence();
      assertThat(f.store.state().requireCluster().lastRemovalSequence()).isEqualTo(destroy);
      f.store.replica().copyTo(directory.resolve("flush"));
      f.store.log().purgeRemoved();
      assertThat(isIn(live, destroyed)).isFalse();
      assertThat(isIn(live, kept)).isTrue();
      assertThat(EventLogReplay.replay(f.store.log(), destroy, directory.resolve("replay")).root())
          .isEqualTo(f.store.state().root());
    }
  }

  @Test
  void destroyErasesVersionEvictedWhileRequestWasInFlight() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "db", "{}");
      long written = f.store.state().sequence();
      byte[] inFlight = f.encrypt(0, "once", Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L))));
      for (int version = 2; version <= 11; version++) {
        f.put(0, "db", "{}");
      }
      long destroyed = f.accept(inFlight).sequence();
      assertThat(f.store.log().hasPayload(written, PayloadType.VALUE)).isFalse();
      Outcome.Accepted again = f
          .accept(f.encrypt(0, "once", Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))));
      assertThat(again.duplicate()).isTrue();
      assertThat(again.sequence()).isEqualTo(destroyed);
    }
  }

  @Test
  void nodeErasureProgressOnlyAdvancesAndIsRecordedWhileSealed() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.put(0, "db", "{}");
      f.accept(f.encrypt(0, Mutation.of("db", new SecretCommand.DestroyVersions(List.of(1L)))));
      long removed = Objects.requireNonNull(f.store.state().cluster()).lastRemovalSequence();
      assertThat(removed).isEqualTo(f.store.state().sequence());
      f.store.sealManager().seal();
      f.accept(f.store.controlProposals().recordNodeErasure("node-1", removed));
      assertThat(f.store.log().purgedSequenceByNode()).isEqualTo(Map.of("node-1", removed));
      f.refuse(f.store.controlProposals().recordNodeErasure("node-1", removed), new Refusal.NothingNew());
      f.refuse(f.store.controlProposals().recordNodeErasure("node-1", f.store.state().sequence() + 1),
          new Refusal.NothingNew());
      assertThat(f.store.log().purgedSequenceByNode()).isEqualTo(Map.of("node-1", removed));
      assertThat(EventLogReplay.replay(f.store.log(), f.store.state().sequence(), directory.resolve("replay")).root())
          .isEqualTo(f.store.state().root());
    }
  }

  private static byte[] stored(StoreFixture f, long version) {
    Secret.Version found = f.store.secrets().find(0, "db").orElseThrow().version(version).orElseThrow();
    return f.store.log().payload(found.sequence(), PayloadType.VALUE).orElseThrow();
  }

  private static boolean isIn(Path directory, byte[] bytes) throws IOException {
    String needle = new String(bytes, StandardCharsets.ISO_8859_1);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(needle)) {
          return true;
        }
      }
    }
    return false;
  }
}
