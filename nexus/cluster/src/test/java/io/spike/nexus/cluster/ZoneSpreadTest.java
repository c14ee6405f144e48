package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SealState;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is the zone of one node; a dot is a node without a zone. */
class ZoneSpreadTest {

  private static List<String> zones(String letters) {
    return Arrays.stream(letters.split("")).map(letter -> letter.equals(".") ? "" : letter).toList();
  }

  @ParameterizedTest
  @CsvSource({"abc, false", "aab, true", "aabbc, false", "aaabc, true", "aabb, true", "..., false", "aa., true",
      "aa, false",
      "a, false"})
  void warnsWhenZoneLossWouldBreakQuorum(String letters, boolean warns) {
    assertThat(ZoneSpread.quorumRisk(zones(letters)).isPresent()).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"abc, 2, false", "aab, 2, true", "aabbc, 3, false", "aaabc, 3, true", "a, 1, false"})
  void warnsWhenZoneLossWouldLeaveTooFewShards(String letters, int threshold, boolean warns) {
    assertThat(ZoneSpread.unsealRisk(zones(letters), threshold).isPresent()).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"3, true, true, ''", "1, false, false, ''", "3, true, false, zones-not-checked",
      "5, false, true, zones-not-checked", "4, false, false, zones-not-checked zone-indispensable"})
  void unknownZonesAreReported(int nodes, boolean nodesHaveZones, boolean keepersHaveZones, String codes) {
    assertThat(ZoneSpread.missingZones(nodes, nodesHaveZones, keepersHaveZones).stream()
        .map(problem -> problem.code().wire()).collect(Collectors.joining(" "))).isEqualTo(codes);
  }

  private static int fitness(SealState seal, String reason, String zone, String leading) {
    return new NodeStatus(seal, "", "", reason, List.of(), true, 0, zone, -1, -1,
        DiskSpace.AMPLE, List.of(), false, List.of(), BackupReport.NONE).leaderPriority(leading);
  }

  @Test
  void healthyNodeInPreferredZoneRanksHighestForLeadership() {
    assertThat(List.of(fitness(SealState.UNSEALED, "", "a", "a"), fitness(SealState.UNSEALED, "", "b", "a"),
        fitness(SealState.UNSEALED, "its disk is nearly full", "a", "a"), fitness(SealState.SEALED, "", "a", "a")))
        .containsExactly(3, 2, 1, 0);
    assertThat(fitness(SealState.UNSEALED, "", "b", "")).as("without a preferred zone")
        .isEqualTo(fitness(SealState.UNSEALED, "", "", ""));
  }
}
