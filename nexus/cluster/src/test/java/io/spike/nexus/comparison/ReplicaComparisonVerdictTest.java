package io.spike.nexus.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a majority of all members decides, and only against a minority. */
class ReplicaComparisonVerdictTest {

  /**
   * The votes of nodes 1, 2, 3 and so on, as node 1 sees them: a letter is a digest, x an unreadable state, - an
   * abstention and ? no vote yet.
   */
  @ParameterizedTest
  @CsvSource({"aaa, agreed", "aab, agreed 3", "baa, minority 2", "aa?, agreed", "a??, open", "?aa, agreed",
      "-aa, agreed",
      "ab?, disputed", "ab-, disputed", "abc, disputed", "a--, open", "xaa, minority 2", "xa?, disputed",
      "aax, agreed 3",
      "axx, disputed", "xxx, disputed", "ab, disputed", "aa, agreed", "a, agreed", "aabb, disputed", "baaa, minority 3",
      "aabbb, minority 3", "aabbc, disputed", "???, open"})
  void replicaDigestsYieldAgreedMinorityDisputedOrUndecidedVerdict(String votes, String expected) {
    Map<String, ComparisonVote> votesByNode = new HashMap<>();
    for (int i = 0; i < votes.length(); i++) {
      char vote = votes.charAt(i);
      if (vote != '?') {
        votesByNode.put(String.valueOf(i + 1), switch (vote) {
          case 'x' -> new ComparisonVote.DataUnreadable();
          case '-' -> new ComparisonVote.Abstains();
          default -> new ComparisonVote.Hashed(String.valueOf(vote));
        });
      }
    }
    assertThat(text(ComparisonVerdict.of(votes.length(), "1", votesByNode))).isEqualTo(expected);
  }

  private static String text(ComparisonVerdict verdict) {
    return switch (verdict) {
      case ComparisonVerdict.Agreed(Set<String> dissenters) -> ("agreed " + String.join("", dissenters)).strip();
      case ComparisonVerdict.Outvoted(int size) -> "minority " + size;
      case ComparisonVerdict.Disputed _ -> "disputed";
      case ComparisonVerdict.Undecided _ -> "open";
    };
  }

  /** Checks every combination of five votes. */
  @Test
  void noCombinationOfDigestsFencesMajorityOfNodes() {
    for (int code = 0; code < 4 * 4 * 4 * 4 * 4; code++) {
      Map<String, ComparisonVote> votes = new HashMap<>();
      for (int node = 0, left = code; node < 5; node++, left /= 4) {
        votes.put(String.valueOf(node),
            left % 4 == 3 ? new ComparisonVote.DataUnreadable() : new ComparisonVote.Hashed(String.valueOf(left % 4)));
      }
      Set<String> fenced = new HashSet<>(votes.keySet());
      fenced.removeIf(node -> !(ComparisonVerdict.of(5, node, votes) instanceof ComparisonVerdict.Outvoted));
      assertThat(fenced).as("votes %s", votes).hasSizeLessThan(3);
    }
  }

  @Test
  void digestReportRoundTripsAndRejectsMalformedBytes() {
    byte[] hash = new byte[32];
    Arrays.fill(hash, (byte) 7);
    ComparisonReport report = new ComparisonReport("nexus-1", -5, 77, List.of(
        new ComparisonFinding(70, ComparisonVote.Hashed.of(hash), Optional.empty()),
        new ComparisonFinding(71, new ComparisonVote.Abstains(), Optional.of(new ComparisonVote.DataUnreadable())),
        new ComparisonFinding(72, ComparisonVote.Hashed.of(hash), Optional.of(ComparisonVote.Hashed.of(hash)))));
    byte[] bytes = report.encode();
    assertThat(ComparisonReport.decode(bytes)).isEqualTo(report);
    for (int length = 0; length < bytes.length; length++) {
      byte[] cut = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> ComparisonReport.decode(cut)).isInstanceOf(IllegalArgumentException.class);
    }
    bytes[0] = 9;
    assertThatThrownBy(() -> ComparisonReport.decode(bytes)).isInstanceOf(IllegalArgumentException.class);
  }
}
