package io.spike.nexus.compromise;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CompromisePlan;
import io.spike.api.CompromiseRequest;
import io.spike.api.CompromiseResponse;
import io.spike.api.ErrorCode;
import io.spike.api.cluster.NodeSurvey;
import io.spike.api.cluster.ServerReport;
import io.spike.keeper.ServerReports;
import io.spike.nexus.access.Credential;
import io.spike.nexus.backup.OpenPgpKeys;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.seal.RootRotations;
import io.spike.nexus.seal.ServerSurvey;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Plans and starts a recovery from a compromise. One log entry starts it, and the leader's tasks do the rest. Thread-safe. */
public record CompromiseRecovery(EventStore store, LogReader reader, ServerSurvey survey,
    RootRotations rotations, RecoveryProgress progress) {

  public Result<CompromiseResponse> check(Call call, CompromiseRequest request) throws Exception {
    authorize(call);
    CompromiseResponse response = progress.describe();
    return new Result<>(request.equals(CompromiseRequest.PROGRESS)
        ? response
        : response.withPlan(plan(store.state().requireCluster(), request)), store.state().position());
  }

  public Result<CompromiseResponse> start(Call call, CompromiseRequest request) throws Exception {
    Caller caller = authorize(call);
    try {
      if (!hasStarted(request)) {
        startAsPlanned(call, caller, request);
      }
    } catch (Failure | IllegalStateException e) {
      // A concurrent attempt of the same request may have won.
      if (!hasStarted(request)) {
        throw e;
      }
    }
    return new Result<>(progress.describe(), store.state().position());
  }

  private Caller authorize(Call call) throws Exception {
    if (call.principal().credential().method() != Credential.Method.CERTIFICATE) {
      throw call.permissions().explainedDenial("tokens may be forged after a compromise; use a superuser's X.509-SVID");
    }
    reader.catchUp(call.deadline());
    return call.permissions().authorize(store.state());
  }

  private boolean hasStarted(CompromiseRequest request) {
    return store.compromisedKeys().latestRecovery()
        .filter(recovery -> request.plan().startsWith(recovery.rootEpoch() + "-"))
        .isPresent();
  }

  private void startAsPlanned(Call call, Caller caller, CompromiseRequest request) throws Exception {
    Cluster cluster = store.state().requireCluster();
    CompromisePlan plan = plan(cluster, request);
    if (!plan.certificateProblems().isEmpty()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "no key was replaced, because old certificates may still work: " + plan.certificateProblems().getFirst());
    }
    if (!plan.id().equals(request.plan())) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "no key was replaced, because the root key, the members or the holders "
          + "are not those of the confirmed plan; review a new plan");
    }
    rotations.start(cluster, caller, RotationMode.AFTER_COMPROMISE, call.requestId(), call.deadline());
  }

  private CompromisePlan plan(Cluster cluster, CompromiseRequest request) throws Exception {
    // Certificates are checked against the system clock.
    Instant now = Instant.now();
    CertificateCheck check = CertificateCheck.of(request, now);
    // Otherwise even the cluster's first CA would count as new, and all of its SVIDs as expired.
    Instant created = Clocks.instant(store.log().requireEntry(1).header().logTime()).truncatedTo(ChronoUnit.SECONDS);
    if (check.isolatedAt().isBefore(created)) {
      throw Failure.badRequest("the time of the isolation is before this cluster was created, at " + created
          + "; state when the attacker lost access");
    }
    List<NodeSurvey> surveys = survey.run();
    List<ServerReport> nodes = surveys.stream().map(NodeSurvey::node).toList();
    List<ServerReport> keepers = surveys.stream().flatMap(each -> each.keepers().stream()).toList();
    List<ServerReport> servers = Stream.concat(nodes.stream(), keepers.stream()).toList();
    // The holders are read only now, when no old recover certificate can change them anymore.
    reader.catchUpNow(Call.deadlineFromNow());
    HolderRegistration registration = HolderRegistration.of(store.metadata().holders());
    List<String> holders = registration.holders().stream()
        .map(holder -> holder.name() + " " + OpenPgpKeys.encryptionFingerprint(holder.key())
            + (holder.isConfirmed() ? "" : " (once confirmed)"))
        .toList();
    int threshold = registration.threshold();
    String id = (cluster.rootEpoch() + 1) + "-" + HexFormat.of()
        .formatHex(Crypto.sha256(List.of(names(nodes), names(keepers), holders, threshold).toString().getBytes(UTF_8)));
    return new CompromisePlan(id, check.findProblems(servers, now), names(nodes), names(keepers),
        servers.stream().flatMap(server -> server.authorities().stream()).distinct().map(ServerReports::decode)
            .map(CertificateCheck::describe).toList(),
        holders, threshold, !registration.canReceiveNewKey(cluster),
        store.state().tenants().values().stream().filter(tenant -> tenant.state() != Tenant.State.ERASED).count());
  }

  private static List<String> names(List<ServerReport> servers) {
    return servers.stream().map(ServerReport::name).distinct().toList();
  }
}
