package io.spike.cli.init.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.Routes;
import io.spike.cli.init.spec.Authority;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Server;
import io.spike.cli.line.CommandException;
import io.spike.identity.Identity;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.Tls;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/** Connects to each server, to see which certificate it presents and which CAs it accepts. */
public record ServerProbe(ClusterAccess cluster) {

  private static final int TIMEOUT_MILLIS = 5000;
  /** Servers load changed files every second. */
  private static final Duration RELOAD_TIME = Duration.ofSeconds(4);

  private record Handshake(Certificate presented, boolean isAccepted) {}

  @FunctionalInterface
  private interface Rule {
    Optional<String> findProblem(Host host, Server server, Handshake handshake) throws IOException;
  }

  public void awaitRunning() throws IOException, InterruptedException, CommandException {
    Identity identity = cluster.identity(Role.BOOTSTRAP);
    cluster.waiter().require("not all servers can be reached; correct this, and run the command again:",
        () -> checkAll(identity, (_, _, handshake) -> problemIf(!handshake.isAccepted,
            "refuses this cluster's certificates; check its clock, and install its files")));
  }

  /** Every change of a host's files comes with new certificates, so this covers its settings and its CA bundle too. */
  public void requireCurrentFiles() throws IOException, InterruptedException, CommandException {
    if (cluster.spec().usesSpire())
      return;
    Identity identity = cluster.identity(Role.BOOTSTRAP);
    new Waiter(cluster.console(), RELOAD_TIME).require(
        "not all hosts have their current files; install them, and run the command again:",
        () -> checkAll(identity, this::findOtherCertificate));
  }

  private Optional<String> findOtherCertificate(Host host, Server server, Handshake handshake) throws IOException {
    for (Host owner : cluster.spec().hosts()) {
      if (cluster.setup().certificate(owner, server).read().filter(handshake.presented::equals).isPresent())
        return problemIf(!owner.equals(host),
            "has the files of " + owner.name() + "; check that each name leads to its own machine");
    }
    return Optional.of(Files.exists(cluster.setup().host(host))
        ? "does not have the files in " + cluster.setup().host(host)
        : "cannot be checked, because " + cluster.setup().host(host) + " is missing; run '"
            + cluster.setup().command("renew") + "'");
  }

  /** Tries a certificate from {@code authority} at every server. */
  public void awaitTrust(Authority authority, boolean isExpected)
      throws IOException, InterruptedException, CommandException {
    Identity identity = cluster.setup().caKeys().issueInMemory(authority, cluster.spec().id(Role.BOOTSTRAP.path()),
        cluster.spec().bundle());
    String problem = (isExpected ? "refuses" : "still accepts") + " certificates of CA " + authority.number();
    cluster.waiter().require("not all servers have loaded their CA bundle; read their logs, and run the command again:",
        () -> checkAll(identity, (_, _, handshake) -> problemIf(handshake.isAccepted != isExpected, problem)));
  }

  private static Optional<String> problemIf(boolean isFound, String problem) {
    return isFound ? Optional.of(problem) : Optional.empty();
  }

  /** Omits nodes that have not joined, because they open their port only then. */
  private List<String> checkAll(Identity identity, Rule rule) throws IOException, CommandException {
    List<Host> members = cluster.members();
    List<String> problems = new ArrayList<>();
    for (Host host : cluster.spec().hosts()) {
      for (Server server : members.contains(host) ? List.of(Server.values()) : List.of(Server.KEEPER)) {
        check(identity, host, server, rule).ifPresent(
            problem -> problems
                .add(server.service() + " at " + host.name() + ":" + host.port(server.apiPort()) + " " + problem));
      }
    }
    return problems;
  }

  private Optional<String> check(Identity identity, Host host, Server server, Rule rule) throws IOException {
    Handshake handshake;
    try {
      handshake = connect(identity, host, server);
    } catch (IOException e) {
      return Optional.of(switch (e) {
        case UnknownHostException _ ->
          "has a host name that does not resolve; add it to DNS, or correct --host of 'spike init'";
        case ConnectException _ ->
          "refuses connections; install " + cluster.setup().host(host) + " there, or read the server's log";
        case SSLException _ -> "is another program, or does not have the files in " + cluster.setup().host(host) + " ("
            + e.getMessage() + ")";
        default -> "does not respond (" + e.getMessage() + "); check the machine and its firewall";
      });
    }
    return rule.findProblem(host, server, handshake);
  }

  private Handshake connect(Identity identity, Host host, Server server) throws IOException {
    Roles roles = cluster.roles();
    SSLContext tls = Tls.client(new FixedSource(identity), id -> roles.has(id, server.role()));
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
      socket.connect(new InetSocketAddress(host.name(), host.port(server.apiPort())), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.startHandshake();
      Certificate presented = socket.getSession().getPeerCertificates()[0];
      // With TLS 1.3, a client learns that its certificate was refused only when it reads.
      try {
        socket.getOutputStream()
            .write(("GET " + Routes.HEALTH + " HTTP/1.1\r\nHost: " + host.name() + "\r\nConnection: close\r\n\r\n")
                .getBytes(US_ASCII));
        if (socket.getInputStream().read() < 0)
          throw new EOFException("it closed the connection");
        return new Handshake(presented, true);
      } catch (SSLHandshakeException _) {
        return new Handshake(presented, false);
      }
    }
  }
}
