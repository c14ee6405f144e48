package io.spike.bench.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Parser;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class PolicyBenchmarkTest {

  @Test
  void measuresAnchoredAndUnanchoredRegexesForEachPolicyCount() throws CommandException {
    StringWriter out = new StringWriter();
    PolicyCommand policy = command("--policies=10,50", "--decisions=50");
    policy.redirectOutput(new PrintWriter(out), new PrintWriter(out));
    assertThat(policy.call()).isZero();
    assertThat(out.toString().lines()).hasSize(9).anyMatch(line -> line.matches("anchored +50 .* us .*"))
        .anyMatch(line -> line.matches("unanchored +10 .* us .*"));
  }

  @Test
  void rejectsSizeOutOfRange() throws CommandException {
    PolicyCommand policy = command("--policies=0");
    assertThatThrownBy(policy::call).hasMessage("--policies must be 1 to 1000000, not 0");
  }

  private static PolicyCommand command(String... arguments) throws CommandException {
    PolicyCommand policy = new PolicyCommand();
    policy.readFlags(Parser.parse(policy.command(), arguments));
    return policy;
  }
}
