package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery files match upstream SPIKE's byte for byte. */
class OperatorCommandsTest {

  private static final String RECOVER = "/v1/operator/recover";
  private static final String RESTORE = "/v1/operator/restore";
  private static final String SEAL = "/v1/operator/seal";
  private static final String ROTATE = "/v1/operator/rotate";
  private static final String UNSEAL = "/v1/operator/unseal";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  @TempDir
  Path directory;

  @BeforeEach
  void setUp() {
    shell.directory = directory;
  }

  private static String numbers(int value) {
    return "[" + String.join(",", Collections.nCopies(32, String.valueOf(value))) + "]";
  }

  private static String text(int index, String hex) {
    return "spike:" + index + ":" + hex.repeat(32);
  }

  @Test
  void recoverCommandWritesEachRecoveryShardToOwnerOnlyFile() throws IOException {
    nexus.respond(RECOVER, 200, "{'shards':{'1':" + numbers(1) + ",'2':" + numbers(171) + "}}");
    Result result = shell.run("operator shards export --dir shards");
    assertThat(result.err()).isEmpty();
    assertThat(result.exitCode()).isEqualTo(0);
    Path shards = directory.resolve("shards");
    assertThat(result.out()).startsWith("\n").endsWith("\n\n").contains("  " + shards + "\n")
        .doesNotContain("spike:", "0101");
    assertThat(nexus.requests).containsExactly(RECOVER + " {}");
    assertThat(Files.readString(shards.resolve("spike.recovery.1.txt"))).isEqualTo(text(1, "01"));
    assertThat(Files.readString(shards.resolve("spike.recovery.2.txt"))).isEqualTo(text(2, "ab"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shards.resolve("spike.recovery.1.txt"))))
        .isEqualTo("rw-------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(shards))).isEqualTo("rwx------");
  }

  @Test
  void recoverIntoNonEmptyDirectoryRequiresForce() throws IOException {
    nexus.respond(RECOVER, 200, "{'shards':{'1':" + numbers(1) + "}}");
    shell.environment.put("SPIKE_PILOT_RECOVERY_DIR", directory.toString());
    Path shards = Files.createDirectory(directory.resolve("recover"));
    Files.writeString(shards.resolve("spike.recovery.3.txt"), "old");
    Files.writeString(shards.resolve("notes"), "kept");
    Result rejected = shell.run("operator shards export");
    assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(rejected.err()).contains(shards + " is not empty; use --force");
    assertThat(nexus.requests).as("shards that cannot be saved are not requested").isEmpty();

    nexus.respond(RECOVER, 401, "{'shards':null,'err':'access_unauthorized'}");
    assertThat(shell.run("operator shards export --force").exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(shell.run("operator shards export --force").err()).contains("needs the recover role");
    assertThat(shards.resolve("spike.recovery.3.txt")).as("a failure keeps the old files").hasContent("old");

    nexus.respond(RECOVER, 200, "{'shards':{'1':" + numbers(1) + "}}");
    assertThat(shell.run("operator shards export --force").exitCode()).isEqualTo(0);
    try (var files = Files.list(shards)) {
      assertThat(files.map(file -> file.getFileName().toString())).containsExactlyInAnyOrder("notes",
          "spike.recovery.1.txt");
    }
  }

  @Test
  void restoreReadsShardFromStdinAndShowsProgress() {
    nexus.respond(RESTORE, 200, "{'collected':1,'remaining':1,'restored':false}");
    shell.input = (text(2, "Ab") + "\n").getBytes(UTF_8);
    Result partial = shell.run("operator shards submit");
    assertThat(partial.err()).isEmpty();
    assertThat(partial.exitCode()).isEqualTo(0);
    assertThat(partial.out()).contains("Shards collected:  1\n", "Shards remaining:  1\n");
    assertThat(nexus.requests).containsExactly(RESTORE + " {'id':2,'shard':" + numbers(171) + "}");

    nexus.respond(RESTORE, 200,
        "{'collected':1,'remaining':1,'restored':false,'note':'shard 2 was already submitted'}");
    assertThat(shell.run("operator shards submit").err()).isEqualTo("spike: shard 2 was already submitted\n");
    nexus.respond(RESTORE, 200, "{'collected':2,'remaining':0,'restored':true}");
    assertThat(shell.run("operator shards submit").out()).contains("SPIKE is now restored and ready to use.");
  }

  @Test
  void restoreRejectsInvalidRecoveryShardWithoutPrintingIt() {
    shell.input = "spike:2:secret".getBytes(UTF_8);
    Result malformed = shell.run("operator shards submit");
    assertThat(malformed.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(malformed.err()).contains("invalid recovery shard").doesNotContain("secret");
    assertThat(nexus.requests).isEmpty();

    shell.input = text(2, "ab").getBytes(UTF_8);
    nexus.respond(RESTORE, 400, "{'collected':0,'remaining':0,'restored':false,'err':'api_bad_request'}",
        "X-Spike-Message", "shard 2 is not valid for root epoch 1");
    Result wrong = shell.run("operator shards submit");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(wrong.err()).contains("shard 2 is not valid for root epoch 1").doesNotContain("abab");
    assertThat(shell.run("operator shards submit " + text(2, "ab")).exitCode()).as("a shard is rejected as an argument")
        .isEqualTo(ExitCode.USAGE);
  }

  @Test
  void rootKeyRotationPrintsNewEpochAndProgress() {
    nexus.respond(ROTATE, 200, "{'epoch':2,'rotation':'waits for something'}").respond(Routes.CLUSTER, 200,
        "{'rootKey':{'epoch':1,'recovery':1}}");
    Result rotated = shell.run("operator rotate root");
    assertThat(rotated.out()).isEqualTo("The root key is now at epoch 2: waits for something.\n");
    assertThat(rotated.err()).contains("existing backups can be decrypted only with the old recovery shards",
        "spike operator rotate all", "run 'spike operator shards export' now")
        .doesNotContain("never exported");
    nexus.respond(ROTATE, 200, "{'epoch':3}");
    assertThat(shell.run("operator rotate root --drop-old-recovery --yes").out())
        .isEqualTo("The root key is now at epoch 3.\n");
    assertThat(nexus.requests).filteredOn(request -> request.startsWith(ROTATE)).containsExactly(
        ROTATE + " {'key':'root','tenant':'','dropOldRecovery':false}",
        ROTATE + " {'key':'root','tenant':'','dropOldRecovery':true}");
    nexus.respond(ROTATE, 409, "{'epoch':0,'err':'entity_exists'}", "X-Spike-Message", "it is being rotated already");
    Result again = shell.run("operator rotate root");
    assertThat(again.exitCode()).isNotZero();
    assertThat(again.err()).contains("it is being rotated already").hasLineCount(1);
    assertThat(shell.run("operator rotate nothing").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void tenantKeyRotationPrintsNewEpoch() {
    nexus.respond(ROTATE, 200, "{'epoch':2,'rotation':'something goes on'}");
    assertThat(shell.run("operator rotate tenant acme").out())
        .isEqualTo("The key of epoch 2 of acme is current: something goes on.\n");
    assertThat(shell.run("operator rotate tenant").out())
        .isEqualTo("The key of epoch 2 of the system tenant is current: something goes on.\n");
    assertThat(nexus.requests).containsExactly(ROTATE + " {'key':'tenant','tenant':'acme','dropOldRecovery':false}",
        ROTATE + " {'key':'tenant','tenant':'','dropOldRecovery':false}");
    assertThat(shell.run("operator rotate tenant a b").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void cipherKeyRotationPrintsNewEpoch() {
    nexus.respond(ROTATE, 200, "{'epoch':2}");
    assertThat(shell.run("operator rotate cipher acme").out())
        .isEqualTo("The cipher key of epoch 2 of acme is current.\n");
    assertThat(shell.run("operator rotate cipher").out())
        .isEqualTo("The cipher key of epoch 2 of the system tenant is current.\n");
    assertThat(nexus.requests).containsExactly(ROTATE + " {'key':'cipher','tenant':'acme','dropOldRecovery':false}",
        ROTATE + " {'key':'cipher','tenant':'','dropOldRecovery':false}");
    assertThat(shell.run("operator rotate cipher a b").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void sealRequiresConfirmationButUnsealDoesNot() {
    nexus.respond(SEAL, 200, "{}").respond(UNSEAL, 200, "{}");
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("operator seal").out()).endsWith("(y/N): Operation canceled.\n");
    shell.input = new byte[0];
    Result noInput = shell.run("operator seal");
    assertThat(noInput.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(noInput.err()).contains("no confirmation on standard input; use --yes to skip the prompt.");
    assertThat(nexus.requests).isEmpty();
    assertThat(shell.run("operator seal --yes").out()).isEqualTo("The cluster is sealed.\n");
    assertThat(shell.run("operator unseal").out()).isEqualTo("The cluster is unsealed.\n");
    assertThat(nexus.requests).containsExactly(SEAL + " {}", UNSEAL + " {}");
    nexus.respond(UNSEAL, 503, "{'err':'state_not_ready'}", "X-Spike-Reason", "sealed");
    assertThat(shell.run("operator unseal --timeout 200ms").exitCode()).isEqualTo(ExitCode.NOT_READY);
  }

  private static String member(String name, String state, String reason) {
    return "{'name':'" + name + "','state':'" + state
        + "','leads':false,'address':'','raftAddress':'a:1','zone':'','reason':'" + reason + "'}";
  }

  @Test
  void memberAdditionWaitsForRequestAndPromotion() {
    String add = "/v1/cluster/members?action=add";
    nexus.respond(add, 409, "{'err':'entity_exists'}", "X-Spike-Cause", "node-not-waiting");
    nexus.respond("/v1/cluster/members", 200, "{'members':[" + member("nexus-4", "voter", "") + "]}");
    AtomicInteger requests = new AtomicInteger();
    nexus.onRequest(_ -> {
      if (requests.incrementAndGet() == 2)
        nexus.respond(add, 200, "{'members':[" + member("nexus-4", "asking", "waiting for approval") + "]}");
    });

    Result result = shell.run("operator members add nexus-4");

    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(result.err()).contains("waiting for node nexus-4").hasLineCount(1);
    assertThat(result.out()).contains("voter");
  }

  @Test
  void memberAdditionWithoutWaitReportsCurrentState() {
    String add = "/v1/cluster/members?action=add";
    nexus.respond(add, 409, "{'err':'entity_exists'}", "X-Spike-Cause", "node-not-waiting");
    assertThat(shell.run("operator members add nexus-4 --wait 0").exitCode()).isEqualTo(ExitCode.CONFLICT);

    nexus.respond(add, 200, "{'members':[" + member("nexus-4", "asking", "waiting for approval") + "]}");
    Result result = shell.run("operator members add nexus-4 --wait 0");

    assertThat(result.out()).contains("joining").doesNotContain("approval");
    assertThat(result.err()).contains("was admitted");
  }

  @Test
  void memberRemovalPrintsServerWarning() {
    nexus.respond("/v1/cluster/members?action=remove", 200, "{'members':[],'warning':'records may be lost'}");

    assertThat(shell.run("operator members remove nexus-2").err()).isEqualTo("spike: records may be lost\n");
  }

  @Test
  void rootKeyRotationPromptsBeforeDiscardingLastRecoveryShards() {
    nexus.respond(ROTATE, 200, "{'epoch':2}").respond(Routes.CLUSTER, 200, "{'rootKey':{'epoch':1,'recovery':0}}");
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("operator rotate root").err()).contains("backups of that epoch can never be restored");

    nexus.respond(Routes.CLUSTER, 200, "{'rootKey':{'epoch':1,'recovery':1}}");
    assertThat(shell.run("operator rotate root --drop-old-recovery").err())
        .contains("nobody has valid recovery shards");
    assertThat(nexus.requests).containsOnly(Routes.CLUSTER);

    assertThat(shell.run("operator rotate root --drop-old-recovery --yes").out()).contains("epoch 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"operator rotate root", "tenant seal acme", "operator holders threshold 1", "operator seal"})
  void scriptWithoutYesChangesNothing(String command) {
    nexus.respond(Routes.CLUSTER, 200, "{'rootKey':{'epoch':1,'recovery':0}}").respond("/v1/tenants?action=get", 200,
        "{'tenants':[{'name':'acme','state':'active','shards':5,'threshold':3}]}");
    shell.input = "y\n".getBytes(UTF_8);

    Shell.Result result = shell.run(command);

    assertThat(nexus.requests).allMatch(request -> request.equals(Routes.CLUSTER) || request.contains("action=get"));
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("--yes");
  }

  @Test
  void sealingTenantThatHoldsItsOwnKeyAsksForConfirmation() {
    String held = "{'tenants':[{'name':'acme','state':'%s','shards':5,'threshold':3}]}";
    nexus.respond("/v1/tenants?action=get", 200, held.formatted("active")).respond("/v1/tenants?action=seal", 200,
        held.formatted("sealed"));
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);

    assertThat(shell.run("tenant seal acme").err()).contains("takes 3 of its key holders' 5 shards");
    assertThat(nexus.requests).noneMatch(request -> request.contains("action=seal"));
    assertThat(shell.run("tenant seal acme --yes").out()).isEqualTo("Tenant acme is sealed.\n");
  }
}
