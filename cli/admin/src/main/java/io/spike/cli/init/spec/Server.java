package io.spike.cli.init.spec;

import io.spike.identity.Role;
import java.util.List;
import java.util.Locale;

/** The servers of a host, in the order in which they start. */
public enum Server {
  KEEPER(Role.KEEPER, "/var/lib/spike-keeper"), NEXUS(Role.NEXUS, "/var/lib/spike/nexus");

  public static final String CONFIG_ROOT = "/etc/spike";

  private final Role role;
  private final String dataDirectory;

  Server(Role role, String dataDirectory) {
    this.role = role;
    this.dataDirectory = dataDirectory;
  }

  public Role role() {
    return role;
  }

  /** Its subcommand, which also names its directories. */
  public String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name of its systemd unit, Unix user and group. */
  public String service() {
    return "spike-" + command();
  }

  public String configDirectory() {
    return CONFIG_ROOT + "/" + command();
  }

  /** The package's settings file, which overrides the generated one. */
  public String overridesFile() {
    return configDirectory() + ".env";
  }

  public String dataDirectory() {
    return dataDirectory;
  }

  public Port apiPort() {
    return this == KEEPER ? Port.KEEPER : Port.API;
  }

  public String healthVariable() {
    return "SPIKE_" + name() + "_HEALTH_PORT";
  }

  public List<Port> ports() {
    return this == KEEPER
        ? List.of(Port.KEEPER, Port.KEEPER_HEALTH)
        : List.of(Port.TOKEN, Port.API, Port.NEXUS_HEALTH, Port.RAFT);
  }
}
