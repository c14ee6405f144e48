package io.spike.cli.init.spec;

import io.spike.identity.Role;
import java.util.Locale;

/** The clients of the cluster that the Debian package can run on each host. */
public enum Companion {
  /** Has no access until it gets a grant. */
  ROTATOR("/spike/rotator"),
  /** The timer that runs {@code spike status --check}. */
  CHECK(Role.AUDITOR.path() + "/spike-check");

  public static final String TARGETS_FILE = Server.CONFIG_ROOT + "/targets.yaml";

  private final String path;

  Companion(String path) {
    this.path = path;
  }

  /** The path of its SPIFFE ID. */
  public String path() {
    return path;
  }

  public String directoryName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name of its systemd unit, Unix user and group. */
  public String service() {
    return "spike-" + directoryName();
  }

  public String configDirectory() {
    return Server.CONFIG_ROOT + "/" + directoryName();
  }
}
