package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Matching of paths against patterns, and extraction of their variables. */
class PathTableTest {

  private static PathTable<String> table(String... paths) {
    Map<String, String> byPath = new LinkedHashMap<>();
    for (String path : paths) {
      byPath.put(path, path);
    }
    return new PathTable<>(byPath);
  }

  private static void assertFinds(PathTable<String> table, String path, String pattern, Map<String, String> variables)
      throws Failure {
    assertThat(table.find(path)).as(path).contains(new PathTable.Found<>(pattern, variables));
  }

  @Test
  void exactRouteTakesPrecedenceOverFirstMatchingPattern() throws Exception {
    PathTable<String> table = table("/v1/{mount}/config", "/v1/{mount}/{rest...}", "/v1/secret/config");
    assertFinds(table, "/v1/secret/config", "/v1/secret/config", Map.of());
    assertFinds(table, "/v1/kv/config", "/v1/{mount}/config", Map.of("mount", "kv"));
    assertFinds(table, "/v1/kv/config/", "/v1/{mount}/{rest...}", Map.of("mount", "kv", "rest", "config/"));
  }

  @Test
  void trailingWildcardIsUrlDecodedOnceAndNotNormalized() throws Exception {
    PathTable<String> table = table("/v1/secret/data/{path...}");
    for (Map.Entry<String, String> each : Map
        .of("a", "a", "a/b//c/", "a/b//c/", "..", "..", "a%2Fb+c%20d%2525", "a/b+c d%25",
            "schl%C3%BCssel", "schlüssel")
        .entrySet()) {
      assertFinds(table, "/v1/secret/data/" + each.getKey(), "/v1/secret/data/{path...}",
          Map.of("path", each.getValue()));
    }
    assertThatThrownBy(() -> table.find("/v1/secret/data/%zz")).isInstanceOfSatisfying(Failure.class,
        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.API_BAD_REQUEST));
  }

  @Test
  void pathWithMissingOrExtraSegmentsOrDifferentCaseDoesNotMatch() throws Exception {
    PathTable<String> table = table("/v1/secret/data/{path...}", "/v1/sys/mounts/{mount}");
    for (String path : new String[]{"", "/", "/v1/secret/data", "/v1/secret/data/", "/v1/Secret/data/a",
        "/v1/sys/mounts/",
        "/v1/sys/mounts/a/b", "v1/sys/mounts/a", "//v1/sys/mounts/a"}) {
      assertThat(table.find(path)).as(path).isEmpty();
    }
  }
}
