package io.spike.chaos.cluster;

import io.spike.chaos.http.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three holders of recovery shards, each with a GnuPG home directory. They keep nothing but their keys. */
public record GpgHolders(Cluster cluster, Operator operator) {

  private static final String RECOVERER = "/spike/pilot/role/recover";
  private static final String ROUTE = "/v1/operator/holders/";

  public void register() throws IOException, InterruptedException {
    for (String name : List.of("alice", "bob", "carol")) {
      Shell.run("mkdir", "-m", "700", homeOf(name));
      gpg(name, "", "--quick-generate-key", name, name.equals("alice") ? "default" : "future-default");
      operator.sendOrThrow(RECOVERER,
          Call.post(ROUTE + "add", Map.of("name", name, "publicKey", gpg(name, "", "--armor", "--export"))));
      String challenge = operator.sendOrThrow(RECOVERER, Call.post(ROUTE + "challenge", Map.of("name", name))).json()
          .path("message").asString();
      operator.sendOrThrow(RECOVERER, Call.post(ROUTE + "confirm", Map.of("proof", gpg(name, challenge, "--decrypt"))));
    }
    Await.until("the holders' shards are stored, so that the cluster accepts secrets",
        () -> operator.status().path("rootKey").path("recovery").asLong() > 0);
  }

  /** Has two of the holders fetch their newest shards from the bucket, and decrypt them. */
  public List<String> decryptShards() throws IOException, InterruptedException {
    List<String> shards = new ArrayList<>();
    for (String name : List.of("alice", "carol")) {
      String output = cluster.runCli("/holder",
          List.of("operator", "holders", "shard", name, "--from", ArchiveServer.URL));
      shards.add(gpg(name, output, "--decrypt"));
    }
    return shards;
  }

  private static String gpg(String name, String input, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Shell.toArguments("gpg", "--homedir", homeOf(name), "--batch", "--quiet",
        "--pinentry-mode", "loopback", "--passphrase", ""));
    command.addAll(List.of(arguments));
    try {
      return Shell.runWithInput(new ProcessBuilder(command), input);
    } finally {
      Shell.run("gpgconf", "--homedir", homeOf(name), "--kill", "gpg-agent");
    }
  }

  private static Path homeOf(String name) {
    return Cluster.DIRECTORY.resolve("gpg-" + name);
  }
}
