package io.spike.nexus.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingDenialsTest {

  private static final Caller CALLER = new Caller("spiffe://spike.ist/a", "no role", "127.0.0.1");

  @TempDir
  Path directory;

  private static List<Path> files(Path journal) throws IOException {
    try (Stream<Path> files = Files.list(journal)) {
      return files.toList();
    }
  }

  @Test
  void denialsSavedWhileSealedAreEncryptedAndRecordedOnce() throws Exception {
    Path journal = directory.resolve("journal");
    List<Denial> denials = Stream.of("one", "two", "three")
        .map(path -> Denial.of(CALLER, "secret get", path, "request-" + path, 5))
        .map(denial -> denial.resource().equals("two") ? denial.withLogin("idp:\uD83D\uDE00").presentedBy("b") : denial)
        .toList();
    try (EventStore store = EventStore.open(directory.resolve("store"));
        SecretBytes key = SecretBytes.copyAndWipe(Crypto.random(32));
        RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
      store.replica().apply(new RaftPosition(1, 1), BatchFrame.encode(5, List.of(ClusterProposals.initialize(root, 2,
          List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)), Crypto.random(32), FeatureLevel.NEWEST,
          CALLER))));
      new PendingDenials(journal, store.accessRecords()).save(denials);
      assertThat(files(journal)).singleElement()
          .satisfies(file -> assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("spiffe", "three"));
      Files.write(journal.resolve("half.denials.new"), new byte[]{1});

      PendingDenials next = new PendingDenials(journal, store.accessRecords());
      assertThat(files(journal)).as("the partial file is deleted").hasSize(1);
      assertThat(store.sealManager().unseal(key.duplicate())).isTrue();
      List<Denial> recorded = new ArrayList<>();
      next.recordFromPreviousRuns(denial -> recorded.isEmpty() && recorded.add(denial));
      assertThat(recorded).as("the log accepted only one").containsExactly(denials.getFirst());
      next.recordFromPreviousRuns(recorded::add);
      assertThat(recorded).isEqualTo(denials);
      assertThat(files(journal)).isEmpty();
    }
  }
}
