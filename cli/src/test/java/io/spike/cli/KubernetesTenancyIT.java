package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.wire.RawJson;
import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.KubeApiServer;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike tenant manifests} and {@code spike tenancy check --kubernetes} on a real API server. */
@Tag("clients")
class KubernetesTenancyIT {

  private static final String POLICIES = "../deploy/policies/";
  private static final String FIXTURES = "src/test/resources/io/spike/cli/tenancy/";

  private final Shell shell = Shell.real();
  @TempDir
  private Path directory = Path.of("");
  private Path admin = Path.of("");
  /** Has only the shipped role, which cannot read Secrets. */
  private Path checker = Path.of("");

  /** One test, because each step builds on the cluster's state. */
  @Test
  void generatedManifestsIsolateTenantsAndCheckDetectsEachMisconfiguration() throws Exception {
    Prerequisites.requireCommand("kubectl", "kubectl", "apply", "--help");
    shell.environment.put("HOME", directory.toString());
    shell.environment.put("SPIKE_HTTP_CLIENT_TIMEOUT", "2m");
    try (KubeApiServer server = new KubeApiServer(directory)) {
      server.start();
      admin = server.kubeconfig();
      checker = server.kubeconfig(server.serviceAccountToken("audit", "checker", server.url()));

      failedQueriesAndAClusterWithoutTenantsAreErrors();
      applyManifests();
      patch(server, "/api/v1/namespaces/acme-web/pods/web/status",
          "{'status':{'podIPs':[{'ip':'10.1.0.5'}],'podIP':'10.1.0.5'}}");
      quotasDenyPriorityClassesAndCrossNamespaceAffinity(server);
      tenantsHaveOnlyTheirOwnPermissions();
      assertThat(findings()).containsExactly("admission-policy-missing: neither Gatekeeper nor Kyverno is installed");
      eitherEngineCompletesTheIsolation(server);
      eachFaultHasItsFinding(server);
    }
  }

  private void failedQueriesAndAClusterWithoutTenantsAreErrors() {
    assertError(check(admin), ExitCode.NOT_FOUND, "no namespace has the label spike.ist/tenant");
    assertError(check(checker), ExitCode.DENIED, "namespaces is forbidden");
    assertError(check(admin, "--kube-context", "missing"), ExitCode.UNAVAILABLE, "missing");
    assertError(check(admin, "--timeout", "1ms"), ExitCode.UNAVAILABLE, "timed out");
  }

  private void applyManifests() throws Exception {
    Path manifests = Files.writeString(directory.resolve("tenants.yaml"),
        shell.run(
            "tenant manifests acme --namespace acme-web,acme-db --sole-tenant --quota count/jobs.batch=5 --priority-class batch")
            .out()
            + shell.run("tenant manifests globex --profile kubernetes-as-a-service").out()
            + shell.run("tenant manifests 123 --profile software-as-a-service").out());
    succeed("apply", "-f", manifests.toString(), "-f", FIXTURES + "allowed.yaml", "-f",
        POLICIES + "tenancy-check-role.yaml");
    succeed("create", "clusterrolebinding", "checker", "--clusterrole=spike-tenancy-check",
        "--serviceaccount=audit:checker");
  }

  private void quotasDenyPriorityClassesAndCrossNamespaceAffinity(KubeApiServer server) throws Exception {
    String antiAffinity = "'affinity':{'podAntiAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':"
        + "[{'topologyKey':'kubernetes.io/hostname','labelSelector':{}%s}]}},";
    for (String namespace : List.of("acme-web", "globex")) {
      // The API server enforces a quota's status, which is otherwise written by the controller manager.
      for (String quota : List.of("deny-priority-classes", "deny-cross-namespace-affinity")) {
        String path = "/api/v1/namespaces/" + namespace + "/resourcequotas/" + quota;
        RawJson spec = RawJson.parse(server.send("GET", path, "").body().getBytes(UTF_8)).members().getOrDefault("spec",
            RawJson.NULL);
        String pods = spec.members().getOrDefault("hard", RawJson.NULL).members().getOrDefault("pods", RawJson.NULL)
            .text();
        patch(server, path + "/status", "{'status':{'hard':{'pods':'" + pods + "'},'used':{'pods':'0'}}}");
      }
      assertPod(server, namespace, "'priorityClassName':'system-cluster-critical',", 403,
          "exceeded quota: deny-priority-classes");
      for (String others : List.of(",'namespaceSelector':{}", ",'namespaces':['spike']")) {
        assertPod(server, namespace, antiAffinity.formatted(others), 403,
            "exceeded quota: deny-cross-namespace-affinity");
      }
      assertPod(server, namespace, "", 201, "Pending");
      assertPod(server, namespace, antiAffinity.formatted(""), 201, "Pending");
    }
    assertPod(server, "acme-web", "'priorityClassName':'batch',", 201, "Pending");
    assertPod(server, "globex", "'priorityClassName':'batch',", 403, "exceeded quota: deny-priority-classes");
  }

  /** Retries, because admission reads quotas and priority classes from a cache. */
  private static void assertPod(KubeApiServer server, String namespace, String fields, int status, String message) {
    String pod = "{'metadata':{'name':'probe'},'spec':{" + fields
        + "'securityContext':{'runAsNonRoot':true,'seccompProfile':{'type':'RuntimeDefault'}},"
        + "'containers':[{'name':'app','image':'app',"
        + "'securityContext':{'allowPrivilegeEscalation':false,'capabilities':{'drop':['ALL']}}}]}}";
    await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
      HttpResponse<String> response = server.send("POST", "/api/v1/namespaces/" + namespace + "/pods?dryRun=All",
          pod.replace('\'', '"'));
      assertThat(response.body()).contains(message);
      assertThat(response.statusCode()).isEqualTo(status);
    });
  }

  private void tenantsHaveOnlyTheirOwnPermissions() throws Exception {
    for (String line : """
        yes acme-admins acme-db create deployments.apps
        yes acme-admins acme-web get secrets
        yes acme-admins acme-web create rolebindings
        no acme-admins globex get secrets
        no acme-admins acme-web update resourcequotas
        no acme-admins acme-web delete limitranges
        no acme-admins acme-web create networkpolicies
        no acme-admins acme-web patch namespaces/acme-web
        no globex-admins globex create rolebindings
        yes acme-viewers acme-web list pods
        no acme-viewers acme-web get secrets
        no 123-admins 123 list pods""".lines().toList()) {
      String[] words = line.split(" ", -1);
      assertThat(kubectl("auth", "can-i", "--as=user", "--as-group=" + words[1], "-n", words[2], words[3], words[4])
          .out().lines().toList()).as(line).endsWith(words[0]);
    }
    assertThat(kubectl("create", "rolebinding", "more", "--clusterrole=cluster-admin", "--user=user", "-n", "acme-web",
        "--as=user", "--as-group=acme-admins").out()).contains("permissions not currently held");
  }

  private void eitherEngineCompletesTheIsolation(KubeApiServer server) throws Exception {
    succeed("apply", "-f", FIXTURES + "engines.yaml");
    // The new resource types are not served at once.
    await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> succeed("apply", "-f", POLICIES + "kyverno"));
    assertThat(findings()).isEmpty();

    patch(server, "/apis/policies.kyverno.io/v1/validatingpolicies/tenant-nodes",
        "{'spec':{'validationActions':['Audit']}}");
    patch(server, "/apis/policies.kyverno.io/v1/validatingpolicies/tenant-scheduler",
        "{'spec':{'failurePolicy':'Ignore'}}");
    succeed("delete", "validatingwebhookconfiguration", "kyverno");
    succeed("apply", "-f", POLICIES + "gatekeeper/constraints", "-f", POLICIES + "gatekeeper/mutations");
    assertThat(findings()).isEmpty();
  }

  private void eachFaultHasItsFinding(KubeApiServer server) throws Exception {
    succeed("apply", "-f", FIXTURES + "faults.yaml");
    patch(server, "/apis/constraints.gatekeeper.sh/v1beta1/spiketenantnodes/tenant-nodes",
        "{'spec':{'enforcementAction':'dryrun'}}");
    succeed("patch", "validatingwebhookconfiguration", "gatekeeper", "-p",
        "webhooks: [{name: validation.gatekeeper.sh, failurePolicy: Ignore}]");

    assertThat(findings()).containsExactly("namespace-without-quota: bare, partial",
        "namespace-allows-preemption: bare with system-cluster-critical and system-node-critical and urgent, partial with urgent",
        "namespace-allows-cross-affinity: bare, partial",
        "namespace-without-limit-range: bare, partial", "namespace-without-pod-security: bare, partial",
        "namespace-without-default-deny: bare, partial",
        "network-policy-open-ingress: globex/any-address, globex/any-namespace, globex/anyone, globex/from-acme, globex/small-exception",
        "binding-to-everyone: Group system:authenticated through globex/everyone",
        "binding-crosses-tenants: Group acme-viewers through acme-db/tenant-viewer and acme-web/tenant-viewer and "
            + "globex/visitors, ServiceAccount acme-web/default through globex/visitors",
        "binding-outside-tenant: Group globex-admins through cluster-wide, "
            + "Group system:serviceaccounts:globex through kube-system/accounts",
        "spike-in-tenant-namespace: Group acme-admins through acme-web/tenant-admin, User bob through 123/secrets",
        "tenant-can-change-isolation: User alice through acme-db/owner",
        "network-policy-open-egress: globex/anyone, globex/full-range, globex/small-exception, globex/split-range",
        "tenant-node-without-taint: acme-2",
        "pod-on-wrong-node: acme-web/escaped on shared-1, globex/beside-nexus on spike-1, globex/intruder on acme-1",
        "pod-with-foreign-toleration: globex/beside-nexus, globex/intruder, tools/anywhere",
        "admission-policy-missing: Gatekeeper constraint tenant-nodes is not enforced, "
            + "Gatekeeper's webhook is missing or fails open, namespace bare is exempt");
  }

  /** The failed checks, as {@code ID: FINDINGS}. */
  private List<String> findings() throws Exception {
    Result result = check(checker, "--operator", "sre", "-f", "json");
    assertThat(result.err()).isEmpty();
    List<String> findings = new ArrayList<>();
    for (RawJson check : RawJson.parse(result.out().getBytes(UTF_8)).elements()) {
      Map<String, RawJson> fields = check.members();
      if (fields.getOrDefault("result", RawJson.NULL).text().equals("fail"))
        findings.add(fields.getOrDefault("id", RawJson.NULL).text() + ": "
            + fields.getOrDefault("what", RawJson.NULL).text());
    }
    assertThat(result.exitCode()).isEqualTo(findings.isEmpty() ? ExitCode.OK : ExitCode.CHANGES);
    assertThat(shell.connections).hasValue(0);
    return findings;
  }

  private Result check(Path kubeconfig, String... flags) {
    List<String> words = new ArrayList<>(List.of("tenancy", "check", "--kubernetes", "--kubeconfig=" + kubeconfig));
    words.addAll(List.of(flags));
    return shell.run(words.toArray(String[]::new));
  }

  private static void assertError(Result result, int exitCode, String message) {
    assertThat(result.err()).contains(message);
    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(result.out()).isEmpty();
  }

  private static void patch(KubeApiServer server, String object, String json) throws Exception {
    assertThat(server.send("PATCH", object, json.replace('\'', '"')).statusCode()).isEqualTo(200);
  }

  private void succeed(String... arguments) throws Exception {
    Result result = kubectl(arguments);
    assertThat(result.exitCode()).as(result.out()).isZero();
  }

  private Result kubectl(String... arguments) throws Exception {
    ProcessBuilder command = new ProcessBuilder("kubectl", "--kubeconfig=" + admin).redirectErrorStream(true);
    command.command().addAll(List.of(arguments));
    command.environment().put("HOME", directory.toString());
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output, "");
  }
}
