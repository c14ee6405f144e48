package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle;
import io.spike.api.wire.Codecs;
import io.spike.cli.Shell.Result;
import io.spike.cli.audit.FakeWitness;
import io.spike.cli.audit.TestAuditLog;
import io.spike.cli.line.ExitCode;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Requesting and verifying a witness's cosignature on checkpoints. */
class CheckpointWitnessTest {

  private static final String CHECKPOINT = "/v1/audit/checkpoint";

  @TempDir
  private Path directory;
  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private FakeWitness witness;
  private TestAuditLog log;
  private final Shell shell = nexus.shell();

  @BeforeEach
  void start() throws Exception {
    witness = new FakeWitness();
    log = TestAuditLog.create(directory.resolve("store"));
  }

  @AfterEach
  void stop() {
    log.close();
    witness.close();
  }

  private Result signed(String command) {
    return shell.run(command + " --witness " + witness.url() + " --witness-key " + witness.key());
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  @Test
  void witnessCaFlagTrustsPrivateCa() throws Exception {
    nexus.respond(CHECKPOINT, 200, log.checkpoints().getFirst());
    Path ca = Files.write(directory.resolve("ca"), FakeNexus.AUTHORITY.x509Bundle().getFirst().getEncoded());
    try (SvidSource identity = FakeNexus.AUTHORITY.svidSource(FakeNexus.NEXUS);
        FakeWitness secure = new FakeWitness(Tls.server(identity, _ -> true))) {
      String command = "audit checkpoint --witness " + secure.url() + " --witness-key " + secure.key();
      assertThat(shell.run(command).exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(shell.run(command + " --witness-ca " + ca).out()).contains("witness.example.org/w1");
    }
    assertThat(signed("audit checkpoint --witness-ca " + ca).err()).contains("with an https:// URL");
  }

  @Test
  @Tag("slow")
  void witnessCosignsOnlyCheckpointsThatExtendPreviousOne() {
    String first = log.checkpoints().getFirst();
    String newest = log.checkpoints().getLast();
    nexus.respond(CHECKPOINT, 200, first);
    assertThat(signed("audit checkpoint").out()).startsWith(first + "\u2014 witness.example.org/w1 ").hasLineCount(6);

    nexus.respond(CHECKPOINT, 200, newest).respond("/v1/audit/consistency {'size':6,'to':8}", 200, log.consistency(6));
    assertThat(signed("audit checkpoint").out()).startsWith(newest + "\u2014 witness.example.org/w1 ");
    assertThat(signed("audit checkpoint").exitCode()).as("the same checkpoint is signed again").isZero();

    nexus.respond(CHECKPOINT, 200, first);
    assertThat(signed("audit checkpoint")).isEqualTo(new Result(ExitCode.VERIFICATION_FAILED, "",
        "Error: Cosigning failed: the witness witness.example.org/w1 has signed a checkpoint of 8 entries, but the cluster's latest has 6: the log was truncated.\n"));
  }

  @Test
  void forkedLogIsNotCosigned() throws IOException {
    nexus.respond(CHECKPOINT, 200, log.checkpoints().getLast());
    assertThat(signed("audit checkpoint").exitCode()).isZero();
    try (TestAuditLog fork = log.fork(directory.resolve("fork"))) {
      for (String head : fork.checkpoints()) {
        nexus.respond(CHECKPOINT, 200, head).respond("/v1/audit/consistency", 200, fork.consistency(8));
        assertThat(signed("audit checkpoint").err())
            .startsWith("Error: Cosigning failed: the checkpoint of ")
            .endsWith(" entries is inconsistent with one that the witness witness.example.org/w1 signed earlier.\n");
      }
    }
  }

  @Test
  @Tag("slow")
  void cosignedProofVerifiesInJavaAndPython() throws Exception {
    nexus.respond("/v1/audit/prove", 200, log.json(4)).respond("/v1/audit/span", 200, log.span(2, 5));
    for (String command : new String[]{"audit prove 4", "audit prove 2 5"}) {
      Path bundle = file("bundle.json", signed(command).out());
      String verify = "audit verify " + bundle + " --log-key " + log.key();
      Shell offline = Shell.connectedTo(Shell.UNREACHABLE);
      assertThat(offline.run(verify).exitCode()).as("the cosignature is optional").isZero();
      assertThat(offline.run(verify + " --witness-key " + witness.key()).out())
          .endsWith("Witness    witness.example.org/w1, 2027-01-15T08:00:00Z\n");
      assertThat(python(bundle)).startsWith("proven")
          .endsWith(", signed by witness.example.org/w1 at " + FakeWitness.TIME + "\n");
    }

    Path alone = file("alone.json", log.json(4));
    assertThat(shell.run("audit verify " + alone + " --log-key " + log.key() + " --witness-key " + witness.key()))
        .isEqualTo(new Result(ExitCode.VERIFICATION_FAILED, "",
            "Error: Verification failed: the checkpoint is not signed by the witness witness.example.org/w1.\n"));
    assertThat(python(alone)).startsWith("not proven");
    String head = Codecs.of(AuditBundle.class).decode(signed("audit prove 4").out().getBytes(StandardCharsets.UTF_8))
        .checkpoint();
    char last = head.charAt(head.length() - 10);
    Path forged = file("forged.json", signed("audit prove 4").out().replace(head.substring(head.length() - 10).strip(),
        (last == 'A' ? 'B' : 'A') + head.substring(head.length() - 9).strip()));
    assertThat(
        shell.run("audit verify " + forged + " --log-key " + log.key() + " --witness-key " + witness.key()).err())
        .startsWith(
            "Error: Verification failed: the checkpoint has an invalid signature from witness witness.example.org/w1");
    assertThat(python(forged)).startsWith("not proven");
  }

  private String python(Path bundle) throws Exception {
    Process process = Prerequisites
        .start(new ProcessBuilder("python3", "../examples/verify.py", log.key(), "--witness", witness.key(),
            bundle.toString()).redirectErrorStream(true));
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void invalidWitnessOptionsAreReported() {
    assertThat(shell.run("audit checkpoint --witness https://w.example.org").err())
        .isEqualTo("Error: --witness and --witness-key must be used together.\n");
    assertThat(shell.run("audit checkpoint --witness-key x").err())
        .isEqualTo("Error: --witness-key: the witness key is not of the form <name>+<hash>+<key>.\n");
    assertThat(shell.run("audit checkpoint --witness ftp://x --witness-key " + witness.key()).err())
        .isEqualTo("Error: --witness: 'ftp://x' is not an https:// URL.\n");
    assertThat(shell.run("audit checkpoint --witness https://x --witness-key " + log.key()).err())
        .isEqualTo("Error: --witness-key: the witness key has signature type 1, expected 4.\n");
    nexus.respond(CHECKPOINT, 200, log.checkpoints().getLast());
    assertThat(shell.run("audit checkpoint --witness " + witness.url() + "/no --witness-key " + witness.key()).err())
        .endsWith(
            "refused to sign: HTTP status 404. Check that it is configured with the key from 'spike audit key'; a restore changes the log's name (origin).\n");
  }
}
