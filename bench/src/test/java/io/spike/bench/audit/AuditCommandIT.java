package io.spike.bench.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.bench.alone.WorkDirectory;
import io.spike.cli.line.Parser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
class AuditCommandIT {

  @TempDir
  Path temporary;

  @Test
  void auditBenchmarkPrintsAllMeasurements() throws Exception {
    StringWriter out = new StringWriter();
    AuditCommand command = new AuditCommand(new WorkDirectory() {
      @Override
      public Path create() throws java.io.IOException {
        return Files.createTempDirectory(temporary, "audit");
      }

      @Override
      public void delete(Path directory) {}
    });
    command.redirectOutput(new PrintWriter(out), new PrintWriter(out));
    command.readFlags(Parser.parse(command.command(), new String[]{"--records=4000", "--answers=100", "--secrets=10"}));
    assertThat(command.call()).isZero();
    assertThat(out.toString()).contains("full ", "folded ", "bytes per record", "an identity's last hour",
        "who read a secret, ever", "index rebuilt");
  }
}
