package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.audit.TestAuditLog;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandsTest {

  private static final long SECRET = 4;

  @TempDir
  static Path directory;
  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  private static TestAuditLog log;
  private final Shell offline = Shell.connectedTo(Shell.UNREACHABLE);

  @BeforeAll
  static void start() throws IOException {
    log = TestAuditLog.create(directory.resolve("store"));
  }

  @AfterAll
  static void stop() {
    log.close();
  }

  private static Result online(String command) {
    return nexus.shell().run(command);
  }

  private static Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  @Test
  void signedCheckpointAndVerificationKeyArePrintedVerbatim() {
    String checkpoint = log.bundle(SECRET).checkpoint();
    nexus.respond("/v1/audit/checkpoint", 200, checkpoint).respond("/v1/audit/key", 200, log.key() + "\n");

    assertThat(online("audit checkpoint")).isEqualTo(new Result(ExitCode.OK, checkpoint, ""));
    assertThat(online("audit key")).isEqualTo(new Result(ExitCode.OK, log.key() + "\n", ""));
  }

  private static void respondWithErasedTenant() {
    nexus.respond("/v1/tenants?action=erase", 200, "{'tenants':[{'name':'acme','number':3,'state':'erased','createdAt':"
        + "'2026-01-02T03:04:05Z','class':'','labels':{},'limits':{},'closedToOperator':false,'certificate':4}]}")
        .respond("/v1/audit/prove", 200, log.json(SECRET));
  }

  @Test
  void erasureCertificateDoesNotReplaceEncryptedShard() throws IOException {
    respondWithErasedTenant();
    String message = "-----BEGIN PGP MESSAGE-----\n\nwV4D\n-----END PGP MESSAGE-----\n";
    Path shard = file("alice", message);

    assertThat(online("tenant erase acme --confirm acme -o " + shard).err()).contains("a holder's shard");
    assertThat(shard).hasContent(message);
  }

  @Test
  void erasureCertificateIsOwnerOnlyAndLeavesNoTempFile() throws IOException {
    respondWithErasedTenant();
    Path folder = Files.createDirectory(directory.resolve("certificates"));
    assertThat(online("tenant erase acme --confirm acme -o " + folder.resolve("acme")))
        .isEqualTo(new Result(ExitCode.OK, "Tenant acme is erased.\n", ""));
    assertThat(folder).isDirectoryContaining("glob:**/acme").isDirectoryNotContaining("glob:**/.*");
    assertThat(Files.readString(folder.resolve("acme"))).isEqualTo(log.json(SECRET));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("acme"))))
        .isEqualTo("rw-------");
  }

  @Test
  void proofVerifiesOffline() throws IOException {
    nexus.respond("/v1/audit/prove", 200, log.json(SECRET));
    Path bundle = directory.resolve("bundle.json");
    assertThat(online("audit prove 4 -o " + bundle)).isEqualTo(new Result(ExitCode.OK, "", ""));
    assertThat(nexus.requests).contains("/v1/audit/prove {'sequence':4}");
    assertThat(online("audit prove 4").out()).isEqualTo(Files.readString(bundle));

    Result verified = offline.run("audit verify " + bundle + " --log-key @" + file("key", log.key() + "\n"));
    assertThat(verified.err()).isEmpty();
    assertThat(verified.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(verified.out().replaceAll("/[0-9a-f]{32}/", "/ID/")).isEqualTo("""
        Log        spike/ID/1
        Entry      4, under a signed checkpoint of 8 entries
        Time       2027-01-15T08:00:00.123456003Z
        Kind       SecretWritten
        Tenant     1
        Version    1
        Actor      spiffe://spike.ist/spike/pilot/role/superuser
        Path       db/creds
        Policy     role /spike/pilot/role/superuser
        Address    127.0.0.1:4711
        """);
    assertThat(offline.connections).hasValue(0);
  }

  @Test
  void proofLackingActorAndPathIsPrintedWithIncompleteExitCode() {
    nexus.respond("/v1/audit/prove", 200, log.json(SECRET).replaceFirst("\"parts\":\\[.*?]", "\"parts\":[]"));
    Result result = online("audit prove 4");
    assertThat(result.out()).contains("\"inclusion\"");
    assertThat(result.err()).contains("has no actor or path");
    assertThat(result.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
  }

  @Test
  void verifyRejectsForgedProof() throws IOException {
    Path forged = file("forged.json", log.json(SECRET).replace("\"path\":\"db/creds\"", "\"path\":\"db/other\""));
    assertThat(offline.run("audit verify " + forged + " --log-key " + log.key())).isEqualTo(new Result(
        ExitCode.VERIFICATION_FAILED, "",
        "Error: Verification failed: the record does not match the entry.\n"));
  }

  private static Result consistency(String savedCheckpoint, String response) throws IOException {
    nexus.respond("/v1/audit/consistency", 200, response);
    return online("audit consistency " + file("kept", savedCheckpoint) + " --log-key " + log.key());
  }

  private static Result verificationFailure(String message) {
    return new Result(ExitCode.VERIFICATION_FAILED, "", "Error: " + message + "\n");
  }

  @Test
  void consistencyCheckAcceptsAppendedLogAndPrintsNewCheckpoint() throws IOException {
    String first = log.checkpoints().getFirst();
    String newest = log.checkpoints().getLast();
    assertThat(consistency(first, log.consistency(6))).isEqualTo(new Result(ExitCode.OK, newest,
        "Consistent: the log of 8 entries extends the earlier checkpoint of 6 entries.\n"));
    assertThat(nexus.requests).contains("/v1/audit/consistency {'size':6}");
    assertThat(consistency(newest, log.consistency(8))).isEqualTo(new Result(ExitCode.OK, newest,
        "Consistent: the log of 8 entries extends the earlier checkpoint of 8 entries.\n"));
  }

  @Test
  void consistencyCheckRejectsTruncatedOrForkedLog() throws IOException {
    String first = log.checkpoints().getFirst();
    String newest = log.checkpoints().getLast();
    assertThat(consistency(newest, consistencyResponse(first)))
        .isEqualTo(verificationFailure("Consistency check failed: the log was truncated: its latest"
            + " checkpoint covers 6 entries, but the older one covers 8."));
    try (TestAuditLog fork = log.fork(directory.resolve("fork"))) {
      assertThat(fork.key()).isEqualTo(log.key());
      assertThat(consistency(first, fork.consistency(6)).exitCode()).as("the fork shares this prefix")
          .isEqualTo(ExitCode.OK);
      String forked = "Consistency check failed: the log was forked: cannot prove that the %d entries of its latest checkpoint"
          + " start with the 8 entries of the older one.";
      assertThat(consistency(newest, fork.consistency(8))).isEqualTo(verificationFailure(forked.formatted(10)));
      assertThat(consistency(newest, consistencyResponse(fork.checkpoints().getFirst())))
          .isEqualTo(verificationFailure(forked.formatted(8)));
    }
  }

  private static String consistencyResponse(String checkpoint) {
    return "{'checkpoint':'" + checkpoint.replace("\n", "\\n") + "','consistency':[]}";
  }

  @Test
  void consistencyCheckRejectsForgedCheckpoint() throws IOException {
    String newest = log.checkpoints().getLast();
    String forged = newest.replace("\n8\n", "\n9\n");
    nexus.requests.clear();
    assertThat(consistency(forged, log.consistency(8)))
        .isEqualTo(verificationFailure("Verification failed: in the file '"
            + directory.resolve("kept") + "', the checkpoint is not signed by the log key."));
    assertThat(nexus.requests).isEmpty();
    assertThat(consistency(newest, consistencyResponse(forged)))
        .isEqualTo(
            verificationFailure(
                "Verification failed: in the cluster's response, the checkpoint is not signed by the log key."));
  }

  @Test
  void consistencyCheckValidatesInputBeforeConnecting() throws IOException {
    assertThat(offline.run("audit consistency /no/such")).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: 'spike audit consistency' requires --log-key KEY or --log-key @FILE.\n"));
    assertThat(offline.run("audit consistency /no/such --log-key " + log.key())).isEqualTo(
        new Result(ExitCode.USAGE, "", "Error: the file '/no/such' does not exist.\n"));
    Path empty = file("empty", "");
    assertThat(offline.run("audit consistency " + empty + " --log-key " + log.key())).isEqualTo(
        new Result(ExitCode.USAGE, "",
            "Error: the file '" + empty + "' is not a checkpoint; save one with 'spike audit checkpoint'.\n"));
    assertThat(offline.connections).hasValue(0);
  }

  @Test
  void verifyEscapesLineSeparators() throws IOException {
    Path bundle = file("odd.json", log.json(SECRET + 1));
    assertThat(offline.run("audit verify " + bundle + " --log-key " + log.key()).out())
        .contains("Path       über/<&>\\u2028\"\\\n");
  }

  @Test
  void verifyAndProveReportInvalidInput() throws IOException {
    Path bundle = file("bundle", log.json(SECRET));
    assertThat(offline.run("audit verify " + bundle)).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: 'spike audit verify' requires --log-key KEY or --log-key @FILE.\n"));
    assertThat(offline.run("audit verify " + bundle + " --log-key x")).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: --log-key: the log key is not of the form <name>+<hash>+<key>.\n"));
    assertThat(offline.run("audit verify /no/such --log-key " + log.key())).isEqualTo(
        new Result(ExitCode.USAGE, "", "Error: the file '/no/such' does not exist.\n"));
    assertThat(offline.run("audit prove 0")).isEqualTo(
        new Result(ExitCode.USAGE, "",
            "Error: position: '0' is not a log position such as 1.42 or a sequence number of 1 or more.\n"));
    nexus.respond("/v1/audit/prove", 404, "{'err':'api_not_found'}");
    assertThat(online("audit prove 99").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }
}
