package io.spike.chaos;

import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * A page whose commands {@link GuidesIT} runs.
 *
 * @param sharesCluster whether the page neither sees nor changes anything outside its own paths and identities. Its
 *   values must be its own too, because SPIKE reports the copies of an exposed value.
 * @param programs the third-party programs that it needs
 */
record Guide(String page, boolean sharesCluster, List<String> programs) {

  /** The longest come first, so that the last two end together. */
  static final List<Guide> IN_CI = List.of(
      alone("README.md"),
      alone("docs/guides/incidents.md"),
      // Starts its own clusters, in a subdirectory.
      shared("docs/operations/backups.md"),
      shared("docs/guides/rotation.md", "pg_config", "psql"),
      shared("docs/guides/audit.md"),
      shared("docs/guides/undo.md"),
      shared("docs/guides/secrets.md"),
      shared("docs/guides/access.md"),
      shared("docs/guides/vault.md", "vault"),
      shared("docs/guides/environments.md"),
      shared("docs/guides/config.md"));

  static final List<Guide> NIGHTLY = List.of(
      shared("docs/guides/secret-recipes.md", "openssl"),
      alone("docs/guides/tenants.md"));

  private static Guide alone(String page, String... programs) {
    return new Guide(page, false, List.of(programs));
  }

  private static Guide shared(String page, String... programs) {
    return new Guide(page, true, List.of(programs));
  }

  String name() {
    return page.substring(page.lastIndexOf('/') + 1, page.lastIndexOf('.'));
  }

  ShellTranscript transcript() throws IOException {
    return ShellTranscript.parse(Files.readString(Spike.root().resolve(page)));
  }
}
