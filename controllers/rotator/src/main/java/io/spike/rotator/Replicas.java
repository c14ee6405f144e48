package io.spike.rotator;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The administrator's sessions on the other hosts of a target's {@code url}. Passwords replicate and connections do not,
 * so a revocation has to end the connections on each server. Not thread-safe.
 */
final class Replicas implements AutoCloseable {

  private final AdminSql primary;
  private final List<Connection> sessions = new ArrayList<>();
  private final List<Replica> reached = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  /** What is known about a user's connections on other servers than the primary. */
  enum Coverage {
    /** No earlier connection is left. */
    COMPLETE,
    /** The listed hosts have no earlier connection, but the database may have other replicas. */
    LISTED_HOSTS,
    /** A listed host may have a connection, or may still accept the old password. */
    FAILED
  }

  private record Replica(String label, AdminSql server) {}

  /** @param admins the administrator's credentials; the first that works is used */
  Replicas(TargetConfig.OfDatabase config, AdminSql primary, List<Values> admins) throws SQLException {
    this.primary = primary;
    List<DatabaseUrl> hosts = config.database().forAnyServer(config.directRoute()).splitByHost();
    if (hosts.size() == 1) {
      return;
    }
    Set<String> serverIds = new HashSet<>(Set.of(primary.serverId()));
    for (int i = 0; i < hosts.size(); i++) {
      String label = "host " + (i + 1) + " of url";
      try {
        sessions.add(DatabaseAdmin.connect(config.database(), hosts.get(i), admins));
        AdminSql server = config.database().adminSql(sessions.getLast(), hosts.get(i));
        if (serverIds.add(server.serverId())) {
          reached.add(new Replica(label, server));
        }
      } catch (RotationException | SQLException e) {
        failures.add("cannot log in at " + label + " (" + e.getMessage() + ")");
      }
    }
  }

  boolean isEmpty() {
    return reached.isEmpty();
  }

  /** One message for each listed host that could not be reached or cleared. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  /**
   * Waits until each replica has the user's latest change, and none of its earlier connections.
   *
   * @param endsConnections false to only count the connections
   */
  void clear(String user, boolean endsConnections) {
    for (Replica replica : List.copyOf(reached)) {
      try {
        new PasswordReset(replica.server, user, endsConnections).followOnReplica(primary);
      } catch (SQLException e) {
        reached.remove(replica);
        failures.add(user + " may still have access at " + replica.label + " (" + Database.describe(e, "") + ")");
      }
    }
  }

  /** Says why there may be replicas besides the listed hosts. They are counted, because servers do not know their addresses. */
  Optional<String> findUnlisted() {
    try {
      AdminSql.Topology root = primary.topology();
      int indirect = 0;
      int listed = 0;
      for (Replica replica : reached) {
        AdminSql.Topology topology = replica.server.topology();
        indirect += topology.followers();
        listed += topology.isFollower() ? 1 : 0;
      }
      // In circular replication, the primary is one of its replicas' followers.
      listed += root.isFollower() && indirect > 0 ? 1 : 0;
      return root.followers() + indirect > listed || root.clusterSize() > reached.size() + 1
          ? Optional.of("the database has replicas that the target's url does not list")
          : Optional.empty();
    } catch (SQLException e) {
      return Optional.of("cannot count the database's replicas (" + Database.describe(e, "") + ")");
    }
  }

  @Override
  public void close() {
    sessions.forEach(DatabaseAdmin::close);
  }
}
