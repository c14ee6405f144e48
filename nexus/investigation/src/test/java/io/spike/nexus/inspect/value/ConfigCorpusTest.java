package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.ValuesJson;
import io.spike.nexus.inspect.value.ValueMatch.Side;
import io.spike.nexus.inspect.value.ValueTable.Filter;
import io.spike.testkit.ConfigCorpus;
import io.spike.testkit.ConfigCorpus.Config;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures noise and misses on model-labelled configurations, with each of them in turn as the one that was read. */
class ConfigCorpusTest {

  private final KeyedHash hash = KeyedHash.withRandomKey();

  private Side side(String json) {
    return new Side(VersionValues.of(hash, each -> ValuesJson.forEachScalar(json.getBytes(UTF_8), each), false),
        Set.of());
  }

  private static Set<String> exposedKeys(Side source, Side holder, boolean isSameSecret) {
    return new ValueMatch(source, holder, true, isSameSecret).keys(false).ofHolder();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @Tag("slow")
  void atMostOneRowInTenIsNoiseAndNoCopyIsMissed(long seed) {
    List<Config> configs = ConfigCorpus.generate(seed);
    List<Side> sides = configs.stream().map(config -> side(config.values())).toList();
    ValueTable table = new ValueTable(Long.MAX_VALUE);
    for (int id = 0; id < sides.size(); id++) {
      assertThat(table.add(id, new ValueTable.Postings(sides.get(id).values()))).isTrue();
    }
    table.sort();
    int copies = 0;
    int unfiltered = 0;
    List<String> noise = new ArrayList<>();
    List<String> missed = new ArrayList<>();
    for (int source = 0; source < sides.size(); source++) {
      Set<Integer> candidates = table.probesOf(sides.get(source), true).stream()
          .flatMap(probe -> Arrays.stream(table.find(probe, Filter.CREDENTIALS)).boxed()).collect(Collectors.toSet());
      for (int holder = 0; holder < sides.size(); holder++) {
        if (holder == source) {
          continue;
        }
        Set<String> keys = exposedKeys(sides.get(source), sides.get(holder), false);
        assertThat(keys.isEmpty() || candidates.contains(holder)).as("the index yields every match").isTrue();
        boolean isCopy = configs.get(source).sharesCredentialWith(configs.get(holder));
        copies += isCopy ? 1 : 0;
        unfiltered += sides.get(holder).values().keysEqualTo(sides.get(source).values()).isEmpty() || isCopy ? 0 : 1;
        if (isCopy == keys.isEmpty()) {
          (isCopy ? missed : noise).add(source + " in " + holder + " " + keys);
        }
      }
    }
    System.out.printf("seed %d: %d copies, %d missed, %d rows of noise; %d if all equal values counted%n", seed, copies,
        missed.size(), noise.size(), unfiltered);
    assertThat(copies).isGreaterThan(100);
    assertThat(missed).isEmpty();
    assertThat(noise).hasSizeLessThanOrEqualTo((copies + noise.size()) / 10);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void onlyChangedCredentialsClearSecret(long seed) {
    List<Config> configs = ConfigCorpus.generate(seed).stream().filter(config -> !config.credentials().isEmpty())
        .toList();
    assertThat(configs).noneMatch(config -> exposedKeys(side(config.values()), side(config.edited()), true).isEmpty());
    List<Config> stuck = configs.stream()
        .filter(config -> !exposedKeys(side(config.values()), side(config.rotated()), true).isEmpty()).toList();
    System.out.printf("seed %d: %d of %d stay listed after a rotation%n", seed, stuck.size(), configs.size());
    assertThat(stuck.size()).isLessThanOrEqualTo(configs.size() / 10);
  }
}
