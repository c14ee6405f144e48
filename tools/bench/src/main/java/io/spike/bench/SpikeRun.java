package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code spike run} at a temporary cluster. */
record SpikeRun(DevFile dev, KvClient store, Path directory) implements DeliveryProgram {

  private static final String SECRET_ID_FILE = "secret-id";

  /** Creates the role, and lets it read the secrets. */
  static SpikeRun prepare(Cluster cluster) throws BenchException, IOException, InterruptedException {
    DevFile dev = cluster.devFile().orElseThrow();
    KvClient store = new KvClient(ExternalTls.context(dev.bundle(), null, Map.of()),
        List.of(URI.create(dev.vault()).getPort()), SpikeKvCluster.token(Bench.launcher(), dev), 0);
    store.createKeyAndRole();
    // A grant on an empty folder prints a warning.
    new SecretFile("unused", 1).store(store, "first");
    TimedCommand.run(cluster, "access", "grant", "approle:bench", "bench/", "--as", "reader");
    Path directory = Files.createDirectory(cluster.directory().resolve("run"));
    Files.writeString(directory.resolve(SECRET_ID_FILE), KvClient.SECRET_ID);
    return new SpikeRun(dev, store, directory);
  }

  @Override
  public String name() {
    return "spike run";
  }

  @Override
  public ProcessBuilder command(List<SecretFile> files, boolean watch) throws BenchException {
    ProcessBuilder builder = TimedCommand.isolated(directory, "run", "--addr", dev.vault(), "--ca-bundle",
        dev.bundle().toString(), "--issuer", "approle", "--role-id", "bench", "--secret-id-file",
        directory.resolve(SECRET_ID_FILE).toString());
    if (watch) {
      builder.command().add("--watch");
    }
    for (SecretFile file : files) {
      boolean wholeFolder = file.secrets() > 1;
      if (wholeFolder) {
        builder.command().add(file.folder());
      }
      String template = file.lines(key -> "{{" + (wholeFolder ? "" : file.folder() + key + ":") + key + "|raw}}");
      builder.command().addAll(List.of("--file", file.in(directory) + "=" + template));
    }
    return builder;
  }
}
