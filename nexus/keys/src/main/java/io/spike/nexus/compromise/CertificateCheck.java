package io.spike.nexus.compromise;

import io.spike.api.CompromiseRequest;
import io.spike.api.cluster.ServerReport;
import io.spike.keeper.ServerReports;
import io.spike.nexus.call.Failure;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a certificate from the time of a compromise can still obtain the root key from any server. Pure. */
record CertificateCheck(Instant isolatedAt, List<X509Certificate> oldAuthorities, Duration svidLifetime) {

  /** Issuers backdate certificates, which makes them look longer-lived than they are. */
  private static final Duration MAX_BACKDATING = Duration.ofMinutes(5);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  static CertificateCheck of(CompromiseRequest request, Instant now) throws Failure {
    Instant isolatedAt = request.isolatedAt();
    if (isolatedAt == null || isolatedAt.isAfter(now.plus(MAX_CLOCK_SKEW))) {
      throw Failure.badRequest("the time of the isolation must be in the past; isolate the compromised machines first");
    }
    long seconds = request.svidLifetimeSeconds();
    if (seconds < 0 || seconds > Integer.MAX_VALUE || request.oldAuthorities().isEmpty() == (seconds == 0)) {
      throw Failure.badRequest("send either the old CA's certificates or a valid SVID lifetime");
    }
    try {
      return new CertificateCheck(isolatedAt, request.oldAuthorities().stream().map(ServerReports::decode).toList(),
          Duration.ofSeconds(seconds));
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("each old authority must be an X.509 certificate, as Base64 of DER");
    }
  }

  /** One clause for each cause, with its next step; empty only if every server has shown that it refuses old certificates. */
  List<String> findProblems(List<ServerReport> servers, Instant now) {
    Set<String> problems = new LinkedHashSet<>();
    Map<String, Set<String>> serversByProblem = new LinkedHashMap<>();
    for (ServerReport server : servers) {
      if (!server.failure().isEmpty()) {
        problems.add(server.failure());
      }
      findProblems(server)
          .forEach(problem -> serversByProblem.computeIfAbsent(problem, _ -> new LinkedHashSet<>()).add(server.name()));
    }
    serversByProblem.forEach((problem, names) -> problems.add(String.join(", ", names) + ": " + problem));
    Instant lastExpiry = isolatedAt.plus(svidLifetime);
    if (oldAuthorities.isEmpty() && now.isBefore(lastExpiry)) {
      problems.add("stolen SVIDs are valid until " + lastExpiry.truncatedTo(ChronoUnit.SECONDS)
          + "; wait until then, or replace the CA");
    }
    return List.copyOf(problems);
  }

  private Stream<String> findProblems(ServerReport server) {
    if (oldAuthorities.isEmpty()) {
      return server.svidSeconds() > svidLifetime.plus(MAX_BACKDATING).toSeconds()
          ? Stream.of("the server's own SVID was issued for " + server.svidSeconds() / 60
              + " minutes, which exceeds the stated lifetime; state the longest lifetime, or replace the CA")
          : Stream.empty();
    }
    return server.authorities().stream().map(ServerReports::decode).flatMap(trusted -> findProblem(trusted).stream());
  }

  private Optional<String> findProblem(X509Certificate trusted) {
    if (oldAuthorities.stream().anyMatch(old -> accepts(trusted, old))) {
      return Optional.of("the trusted CA " + describe(trusted) + " has the old CA's key, or has issued the old CA; "
          + "remove it from the bundle, and wait 30 seconds");
    }
    return trusted.getNotBefore().toInstant().isBefore(isolatedAt.truncatedTo(ChronoUnit.SECONDS))
        ? Optional.of("the trusted CA " + describe(trusted) + " is from before the isolation, and may have issued "
            + "stolen certificates; if it is new and only backdated, state an earlier time; otherwise replace it, and "
            + "then remove it from the bundle")
        : Optional.empty();
  }

  private static boolean accepts(X509Certificate trusted, X509Certificate old) {
    try {
      old.verify(trusted.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return trusted.getPublicKey().equals(old.getPublicKey());
    }
  }

  static String describe(X509Certificate authority) {
    return authority.getSubjectX500Principal().getName() + " (valid from " + authority.getNotBefore().toInstant() + ")";
  }
}
