package io.spike.store.projection;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PathIndexTest {

  private final PathIndex index = new PathIndex();

  @Test
  void loadedAndAddedPathsAreSortedTogether() {
    index.add(SortedPaths.of(runs(List.of(new SecretPath("c/1", 3), new SecretPath("a/1", 4)),
        List.of(new SecretPath("a/3", 2), new SecretPath("b", 1)))));
    for (String path : new String[]{"a/2", "a/4", "a", "c/0", "d"}) {
      index.add(new SecretPath(path, 5));
    }
    assertThat(index.find("", 5)).containsExactly("a", "a/1", "a/2", "a/3", "a/4", "b", "c/0", "c/1", "d");
    assertThat(index.find("a/", 5)).containsExactly("a/1", "a/2", "a/3", "a/4");
    assertThat(index.find("a/3", 5)).containsExactly("a/3");
    assertThat(index.find("b/", 5)).isEmpty();
    assertThat(index.find("d", 5)).containsExactly("d");
    assertThat(index.find("e", 5)).isEmpty();
  }

  @Test
  void findExcludesPathsCreatedAfterGivenLogPosition() {
    index.add(SortedPaths.of(runs(List.of(new SecretPath("a", 2), new SecretPath("b", 1), new SecretPath("c", 3)))));
    index.add(new SecretPath("bb", 4));
    assertThat(index.find("", 2)).containsExactly("a", "b");
    assertThat(index.find("", 3)).containsExactly("a", "b", "c");
    assertThat(index.find("", 4)).containsExactly("a", "b", "bb", "c");
  }

  @Test
  void clearRemovesAllPaths() {
    index.add(SortedPaths.of(runs(List.of(new SecretPath("a", 1)))));
    index.add(new SecretPath("b", 2));
    index.clear();
    assertThat(index.find("", 2)).isEmpty();
  }

  /** Includes characters that UTF-8 orders differently, and enough paths for a parallel merge. */
  @Test
  void largeIndexSortsNonAsciiPathsInJavaStringOrder() {
    String[] letters = {"a", "b", "/", "\u00e9", "\u4e00", "\ue000", "\uffee", "\ud83d\ude00", "\ud83d\ude01"};
    Random random = new Random(1);
    Set<String> paths = new TreeSet<>();
    while (paths.size() < 40_000) {
      paths.add(random.ints(1 + random.nextInt(8), 0, letters.length).mapToObj(i -> letters[i]).collect(joining()));
    }
    List<SecretPath> shuffled = new ArrayList<>(
        paths.stream().map(path -> new SecretPath(path, path.length())).toList());
    Collections.shuffle(shuffled, random);
    index.add(SortedPaths.of(IntStream.range(0, 40).mapToObj(i -> run(shuffled.subList(i * 1000, (i + 1) * 1000)))
        .toArray(PathRun[]::new)));
    assertThat(index.find("", 16)).isEqualTo(List.copyOf(paths));
    assertThat(index.find("a\ue000", 4))
        .isEqualTo(paths.stream().filter(path -> path.startsWith("a\ue000") && path.length() <= 4).toList());
  }

  /** Adds enough paths to create and merge arrays while another thread reads. */
  @Test
  void pathsStaySortedDuringMerges() throws Exception {
    List<String> paths = new ArrayList<>(IntStream.range(0, 70_000).mapToObj(i -> "p/" + i).toList());
    Collections.shuffle(paths, new Random(2));
    index.add(SortedPaths.of(runs(IntStream.range(0, 4000).mapToObj(i -> new SecretPath(paths.get(i), i)).toList())));
    CompletableFuture<Void> reads = CompletableFuture.runAsync(() -> {
      for (int seen = 4000; seen < paths.size();) {
        List<String> found = index.find("p/1", Long.MAX_VALUE);
        assertThat(found).isSorted().doesNotHaveDuplicates();
        assertThat(index.anyMatch("", paths.get(seen - 1)::equals)).isTrue();
        seen = index.find("", Long.MAX_VALUE).size();
      }
    });
    for (int i = 4000; i < paths.size(); i++) {
      index.add(new SecretPath(paths.get(i), i));
    }
    reads.get(1, TimeUnit.MINUTES);
    assertThat(index.find("", Long.MAX_VALUE)).isEqualTo(paths.stream().sorted().toList());
    assertThat(index.find("p/6", 50_000)).isEqualTo(
        paths.subList(0, 50_001).stream().filter(path -> path.startsWith("p/6")).sorted().toList());
  }

  @Test
  void backgroundMergingKeepsNumberOfSortedArraysSmall() throws InterruptedException {
    add(40 * PathRun.MAX_PATHS);
    awaitMerges();
    assertThat(index.arrayCount()).isLessThan(7);
    assertThat(index.find("", Long.MAX_VALUE)).hasSize(40 * PathRun.MAX_PATHS);
  }

  /** Each round resets a little later after the merge starts, so that some rounds interrupt it. */
  @Test
  @Tag("slow")
  void replacingContentsDiscardsInFlightMerge() throws InterruptedException {
    for (int later = 0; later < PathRun.MAX_PATHS; later += 64) {
      add(8 * PathRun.MAX_PATHS + later);
      index.clear();
      index.add(SortedPaths.of(runs(List.of(new SecretPath("new", 1)))));
      awaitMerges();
      assertThat(index.find("", Long.MAX_VALUE)).containsExactly("new");
    }
  }

  private void add(int count) {
    for (int i = 0; i < count; i++) {
      index.add(new SecretPath("p/" + i, i));
    }
  }

  private static void awaitMerges() throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("path-index")) {
        thread.join();
      }
    }
  }

  @SafeVarargs
  private static PathRun[] runs(List<SecretPath>... runs) {
    return Arrays.stream(runs).map(PathIndexTest::run).toArray(PathRun[]::new);
  }

  private static PathRun run(List<SecretPath> paths) {
    return PathRun.of(paths.toArray(SecretPath[]::new), paths.size());
  }
}
