package io.spike.cli.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plugin's arguments and decisions, with a stub of kubectl. RunbooksIT runs it on real pods. */
class KubectlPluginIT {

  private static final String RESTORED = "echo restored > results; echo The cluster is restored to position 1.9.";
  private static final String KUBECTL = """
      #!/usr/bin/env bash
      cd
      echo "$*" >> calls
      case $* in
        'get statefulsets '*) echo spike ;;
        'get cronjob/spike-from-target '*) echo found ;;
        *BACKUP_TARGET*) echo /backups ;;
        'get pods '*) echo pod,node,,time,true,True, ;;
        get*) echo 1 ;;
        *'backup restore'*) [[ $* != *--shard=-* ]] || cat > input; . ./restore ;;
        *'sh -c '*/tmp/spike-result-*) [ ! -e results ] || { cat results; rm results; } ;;
        *'operator restore') cat > submitted; echo unsealed > results; echo SPIKE is now restored ;;
      esac
      """;

  @TempDir
  Path directory;

  @BeforeEach
  void writeFiles() throws Exception {
    assertThat(Files.writeString(directory.resolve("kubectl"), KUBECTL).toFile().setExecutable(true)).isTrue();
    Files.writeString(directory.resolve("shard"), "secret-shard");
    Files.writeString(directory.resolve("file"), "");
  }

  /** @param restore a script that stands in for {@code spike operator backup restore} */
  private Helm.Result run(String arguments, String restore) throws Exception {
    Files.writeString(directory.resolve("restore"), restore);
    return Helm.offline(directory).run("env PATH=" + directory + ":/usr/bin:/bin " + Helm.CHART + "/bin/kubectl-spike "
        + arguments.replace("~", directory.toString()));
  }

  private String calls() throws Exception {
    return Files.readString(directory.resolve("calls"));
  }

  @Test
  void restorePassesFlagsAsArgumentsAndShardsAsInput() throws Exception {
    assertThat(
        run("restore --from-target --to 2026-01-02T03:04:05Z --except 1.5 --log-key=a+b= ~/shard",
            RESTORED).succeeded())
        .contains("restored to position", "now restored");

    assertThat(calls()).doesNotContain("secret-shard")
        .contains("--to=2026-01-02T03:04:05Z --except=1.5 --log-key=a+b= --from=/backups");
    assertThat(directory.resolve("input")).hasContent("secret-shard");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --yes     | echo the target is down; exit 2 | 2
      --yes     | exit 0                          | 1
      --to=1.5  | echo canceled > results         | 1
      --yes     | exit 9                          | 9
      --dry-run | exit 0                          | 0
      --dry-run | exit 10                         | 10
      """)
  void nothingIsRetriedOrUnsealedWithoutRestore(String flag, String restore, int status) throws Exception {
    assertThat(run("restore --from-target " + flag + " ~/shard", restore).status()).isEqualTo(status);
    assertThat(calls()).containsOnlyOnce("backup restore").doesNotContain("operator restore");
  }

  @Test
  void restoreIsRetriedUntilNodesAreReady() throws Exception {
    assertThat(
        run("restore ~/file ~/shard", "if mkdir first; then echo nexus-unavailable > results; exit 6; fi; " + RESTORED)
            .succeeded())
        .contains("now restored");
  }

  @Test
  void resultCodesDecideInsteadOfText() throws Exception {
    assertThat(
        run("restore ~/file ~/shard", "echo started > results; echo The cluster is restored to position 1.9.").failed())
        .contains("without a result");
    assertThat(run("restore ~/file ~/shard", "echo restored > results; echo Reworded.").succeeded())
        .contains("now restored");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      restore --from-target --from /backups | name one target
      restore --from                        | --from needs a value
      restore --to= ~/file                  | --to needs a value
      restore --final 1.5 ~/file            | --final requires --from-target
      restore --from-target --shard ~/shard | without --shard
      operator shards export --dir shards   | kubectl spike save-shards
      operator recover                      | kubectl spike save-shards
      operator shards submit                | kubectl spike unseal
      operator restore                      | kubectl spike unseal
      operator raft export file             | kubectl spike recover-quorum
      unseal --rehearsal                    | unknown flag
      operator backup restore --final 1.5   | kubectl spike restore
      """)
  void invalidArgumentsAreRejectedBeforeAnyRequest(String arguments, String message) throws Exception {
    assertThat(run(arguments, "").failed()).contains(message);
    assertThat(directory.resolve("calls")).doesNotExist();
  }

  @Test
  void shardFromPipeIsReadOnce() throws Exception {
    Files.writeString(directory.resolve("restore"), RESTORED);
    Path script = Files.writeString(directory.resolve("script"),
        Helm.CHART + "/bin/kubectl-spike restore --from-target <(echo decrypted)");

    Helm.offline(directory).run("env PATH=" + directory + ":/usr/bin:/bin bash " + script).succeeded();

    assertThat(directory.resolve("input")).content().startsWith("decrypted");
    assertThat(directory.resolve("submitted")).hasContent("decrypted");
  }

  @ParameterizedTest
  @CsvSource({"challenge, spike-recover", "shard, spike-from-target"})
  void holderCommandsRunInPodOfTheirRole(String command, String template) throws Exception {
    run("operator holders " + command + " alice", "").succeeded();

    assertThat(calls()).contains("cronjob/" + template, "spike operator holders " + command + " alice");
  }
}
