package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** A line of {@code scale-steps.txt}, which describes the format and the tags. */
record ScaleStep(String action, List<String> tags) {

  static List<ScaleStep> all() throws IOException {
    try (InputStream table = Objects.requireNonNull(ScaleStep.class.getResourceAsStream("scale-steps.txt"))) {
      return new String(table.readAllBytes(), UTF_8).lines().filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> line.split(" +# ", 2))
          .map(cells -> new ScaleStep(cells[0], cells.length > 1 ? List.of(cells[1].split(" ", -1)) : List.of()))
          .toList();
    }
  }

  boolean has(String tag) {
    return tags.contains(tag);
  }

  boolean isPage() {
    return action.startsWith("page ");
  }

  List<String> pageRequests() {
    return List.of(action.split(": ", 2)[1].split("; ", -1));
  }

  boolean accepts(int exitCode) {
    return tags.stream().anyMatch(tag -> tag.matches("\\d+")) ? has(Integer.toString(exitCode)) : exitCode == 0;
  }

  String title() {
    return isPage() ? action.split(": ", 2)[0] : action.replace("spike ", "").replace("tenants/", "");
  }
}
