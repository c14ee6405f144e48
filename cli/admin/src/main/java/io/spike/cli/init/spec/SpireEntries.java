package io.spike.cli.init.spec;

import io.spike.identity.Role;
import java.util.List;
import java.util.stream.Stream;

/** Derives shell scripts that register a cluster's identities with SPIRE. A script passes its arguments to {@code spire-server}. */
public final class SpireEntries {

  public static final String FILE = "spire-entries.sh";
  public static final String FINISH_FILE = "spire-entries-for-finish.sh";
  /** As in the package's settings. */
  public static final String SOCKET = "unix:///run/spire/agent/public/api.sock";

  private SpireEntries() {}

  public static String forCluster(ClusterSpec spec) {
    StringBuilder script = start("Registers the services and the administrator.");
    for (Host host : spec.hosts()) {
      script.append(entry(spec, host, Role.KEEPER.path(), Server.KEEPER.service(), ""));
      script.append(
          entry(spec, host, Role.NEXUS.path(), Server.NEXUS.service(), host.isAddress() ? "" : " -dns " + host.name()));
      for (Companion companion : Companion.values()) {
        script.append(entry(spec, host, companion.path(), companion.service(), ""));
      }
    }
    return script + entry(spec, spec.hosts().getFirst(), ClientRole.SUPERUSER.path(spec.admin()), spec.admin(), "");
  }

  /** @param needsSudo whether the command also runs as root, to read the backups */
  public static String forFinish(ClusterSpec spec, boolean needsSudo) {
    StringBuilder script = start(
        "Lets the administrator handle the root key for one hour, as 'spike init finish' requires.");
    String expiry = " -entryExpiry $(($(date +%s) + 3600))";
    List<String> paths = List.of(Role.BOOTSTRAP.path(), ClientRole.RECOVER.path(spec.admin()),
        ClientRole.RESTORE.path(spec.admin()));
    paths.forEach(path -> script.append(entry(spec, spec.hosts().getFirst(), path, spec.admin(), expiry)));
    if (needsSudo)
      Stream.concat(paths.stream(), Stream.of(ClientRole.SUPERUSER.path(spec.admin())))
          .forEach(path -> script.append(entry(spec, spec.hosts().getFirst(), path, "root", expiry)));
    return script.toString();
  }

  private static StringBuilder start(String purpose) {
    return new StringBuilder("""
        #!/bin/sh
        # %s
        # Run it on the SPIRE server, with any flags such as -socketPath. Existing entries are kept.
        create() {
          if output=$(spire-server entry create "$@" 2>&1); then echo "Registered $2 on $4."; return; fi
          case $output in
            *AlreadyExists*) ;;
            *) echo "$output" >&2; exit 1 ;;
          esac
        }
        """.formatted(purpose));
  }

  private static String entry(ClusterSpec spec, Host host, String path, String user, String flags) {
    return "create -spiffeID " + spec.id(path) + " -parentID " + spec.id("/node/" + host.name())
        + " -selector unix:user:" + user + flags + " \"$@\"\n";
  }
}
