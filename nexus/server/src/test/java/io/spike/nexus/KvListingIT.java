package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretNames;
import io.spike.testkit.BoundarySizes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** KV version 2 listing with a low limit on the secrets that one request scans. */
@ExtendWith(SharedCluster.class)
class KvListingIT {

  private static final String FOLDER = "kv-names/";

  @Test
  void paginationReachesEveryNameDespiteScanLimit(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    KvCaller caller = new KvCaller(cluster, node, node.raft()::submit, () -> {});
    for (String name : List.of("a", "b", "b/below", "c/one", "c/two", "d", "e")) {
      caller.write(FOLDER + name, "v", OptionalLong.empty());
    }
    SecretNames names = new SecretNames(node.store(),
        new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
        new MetadataReader(node.store(), Instant::now), 2, 2);
    assertThatThrownBy(() -> find(caller, names, "", 0)).isInstanceOf(Failure.class)
        .hasMessageContaining("paginate with limit and after");
    String after = "";
    for (String next : List.of("a", "b", "b/", "c/", "d", "e")) {
      assertThat(find(caller, names, after, 1)).containsExactly(next);
      after = next;
    }
    assertThat(find(caller, names, after, 1)).isEmpty();
  }

  @Test
  void limitsAroundFolderSizeReturnEveryNameOnce(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    KvCaller caller = new KvCaller(cluster, node, node.raft()::submit, () -> {});
    SecretNames names = new SecretNames(node.store(),
        new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
        new MetadataReader(node.store(), Instant::now), 100, 100);
    String folder = "kv-page-sizes/";
    Random random = BoundarySizes.random();
    List<String> expected = IntStream.range(10, 30).mapToObj(i -> i + (random.nextBoolean() ? "/" : "")).toList();
    for (String name : expected) {
      caller.write(folder + name.replace("/", "/below"), "v", OptionalLong.empty());
    }
    for (int limit : BoundarySizes.around(expected.size() / 2, expected.size())) {
      List<String> found = new ArrayList<>();
      List<String> page;
      do {
        page = names.folder(caller.call(Operation.SECRET_NAMES, folder), "", folder, false,
            found.isEmpty() ? "" : found.getLast(), limit).value().names();
        found.addAll(page);
      } while (page.size() == limit);
      assertThat(found).isEqualTo(expected);
    }
  }

  private static List<String> find(KvCaller caller, SecretNames names, String after, int limit) throws Exception {
    return names.folder(caller.call(Operation.SECRET_NAMES, FOLDER),
        "", FOLDER, false, after, limit).value().names();
  }
}
