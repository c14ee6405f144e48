package io.spike.store.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.incident.IncidentChange.Evidence;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentCodecTest {

  private static void assertStoredAs(IncidentChange change, String hex) throws IOException {
    assertThat(HexFormat.of().formatHex(IncidentCodec.encode(change))).isEqualTo(hex);
    assertThat(IncidentCodec.decode(HexFormat.of().parseHex(hex))).usingRecursiveComparison().isEqualTo(change);
  }

  @Test
  void storedTextDecidesKindOfEvidence() throws IOException {
    for (var kind : Map.of(Evidence.Kind.TOKENS_EXPIRED, "the tokens have expired", Evidence.Kind.MARKED_NOT_SECRET,
        "marked as not secret").entrySet()) {
      byte[] released = encodeFindings(new Evidence(kind.getValue(), 1, 2, 3));

      assertThat(((IncidentChange.Findings) IncidentCodec.decode(released)).evidence().values())
          .extracting(Evidence::kind).containsExactly(kind.getKey());
      assertThat(encodeFindings(new Evidence(kind.getKey(), "reworded", 1, 2, 3))).isEqualTo(released);
    }
  }

  private static byte[] encodeFindings(Evidence evidence) {
    return IncidentCodec.encode(new IncidentChange.Findings(List.of(), List.of(), Map.of(1L, evidence)));
  }

  @Test
  void levelSixFormatIsStable() throws IOException {
    Finding finding = new Finding(1, Finding.Kind.COPY, 2, "n", 3).addEntry(4).addAccessor("a")
        .addCopy(new Finding.Copy(5, 6, true)).addOrigin(7).addOperation("o").addUses(8, 9, 10, "u");

    assertStoredAs(new IncidentChange.Opening(IncidentChange.SubjectType.PATH, "n", 1, 2, 3, 4),
        "0a0d080312016e1801200228033004");
    assertStoredAs(new IncidentChange.Findings(List.of(finding), List.of(11L),
        Map.of(12L, new IncidentChange.Evidence("e", 13, 14, 15))),
        "12560a36090100000000000000100c180222016e28033201043a016142060805100618014a0807000000000000"
            + "0052016f58086009680a72017512080b000000000000001a12090c00000000000000120165180d200e280f");
    assertStoredAs(new IncidentChange.Decision(List.of(1L), List.of(2L), List.of()),
        "1a140a08010000000000000012080200000000000000");
    assertStoredAs(new IncidentChange.Closing(false), "2200");
    assertStoredAs(new IncidentChange.Decision(List.of(), List.of(), List.of(3L)), "1a0a1a080300000000000000");
    assertStoredAs(new IncidentChange.Closing(true), "22020801");
  }
}
