package io.spike.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A file with one line for each secret of a folder. Each secret has one key, which is also the secret's name. */
record SecretFile(String name, int secrets) {

  String folder() {
    return "bench/" + name + "/";
  }

  Path in(Path directory) {
    return directory.resolve(name);
  }

  /** The lines that {@code line} gives for the keys, as a template or as the expected content. */
  String lines(UnaryOperator<String> line) {
    return keys().stream().map(line).collect(Collectors.joining("\n", "", "\n"));
  }

  /** What the file must contain after {@link #store}. */
  String content(String version) {
    return lines(key -> value(key, version));
  }

  /** Writes all secrets, and returns when the last write is acknowledged. */
  void store(KvClient client, String version) throws IOException {
    // The server may have closed an idle connection.
    client.disconnect();
    for (String key : keys()) {
      client.call("PUT", "/v1/secret/data/" + folder() + key,
          "{\"data\":{\"" + key + "\":\"" + value(key, version) + "\"}}");
    }
  }

  private String value(String key, String version) {
    return version + "-" + name + "-" + key;
  }

  private List<String> keys() {
    return IntStream.range(0, secrets).mapToObj(number -> "KEY" + number).toList();
  }
}
