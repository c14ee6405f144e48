package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which failures use an offline copy, and which delete it. A node's responses have a request ID, and a proxy's do not. */
class OfflineCopyDecisionTest {

  @RegisterExtension
  final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @ParameterizedTest
  @CsvSource(textBlock = """
      node,  401, '',                 deleted
      node,  404, '',                 deleted
      node,  423, '',                 deleted
      node,  503, sealed-by-operator, deleted
      node,  503, '',                 tried
      node,  429, '',                 kept
      node,  500, '',                 kept
      proxy, 404, '',                 tried
      proxy, 502, '',                 tried
      proxy, 403, '',                 kept
      """)
  void onlyOutageUsesCopyAndOnlyDenialDeletesIt(String sender, int status, String cause, String outcome,
      @TempDir Path directory) throws Exception {
    Path copy = Files.writeString(directory.resolve("copy"), "SPIKE offline copy 1\n");
    Files.writeString(directory.resolve("key"), "k".repeat(32));
    nexus.respondUnchecked("/v1/store/secrets?action=get", status, "{}",
        sender.equals("node") ? Headers.REQUEST_ID : "Server", "1", Headers.CAUSE, cause);
    shell.directory = directory;

    String error = shell.run("run --timeout 2s --offline-file copy --offline-key key --file ./out=app/db:password")
        .err();

    assertThat(Files.notExists(copy) ? "deleted" : error.contains("is damaged") ? "tried" : "kept").as(error)
        .isEqualTo(outcome);
  }
}
