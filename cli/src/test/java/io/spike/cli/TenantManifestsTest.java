package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.io.YamlFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantManifestsTest {

  private final Shell shell = Shell.connectedTo(Shell.UNREACHABLE);

  @Test
  void generatedKubernetesObjectsDependOnNamespaceAndProfileFlags() throws CommandException {
    assertThat(kinds("tenant manifests acme --namespace a --namespace b,a")).filteredOn("Namespace"::equals).hasSize(2);
    assertThat(kinds("tenant manifests acme")).containsExactly("Namespace", "ResourceQuota", "LimitRange",
        "ResourceQuota", "ResourceQuota",
        "NetworkPolicy", "NetworkPolicy", "NetworkPolicy", "NetworkPolicy", "Role", "RoleBinding", "Role",
        "RoleBinding");
    assertThat(kinds("tenant manifests acme --profile software-as-a-service")).hasSize(9).doesNotContain("Role",
        "RoleBinding");
    assertThat(shell.run("tenant manifests acme").out()).doesNotContain("*");
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void flagsOverrideProfile() {
    assertThat(shell
        .run("tenant manifests acme --quota pods=7 --quota requests.nvidia.com/gpu=1 --spike-namespace vault").out())
        .contains("pods: \"7\"", "requests.nvidia.com/gpu: \"1\"", "requests.cpu: \"16\"",
            "kubernetes.io/metadata.name: vault}");
  }

  @Test
  void dnsPolicySupportsOpenShift() {
    assertThat(shell.run("tenant manifests acme --dns-namespace openshift-dns").out())
        .contains("name: openshift-dns}", "{port: 5353, protocol: UDP}").doesNotContain("kube-system");
  }

  @Test
  void namesAreQuotedAsYamlStrings() throws CommandException {
    String group = "cn=a, b: {c} #'d\"";
    List<YamlFile.Mapping> objects = objects(shell.run("tenant", "manifests", "true", "--viewer-group", group));

    assertThat(objects.getLast().fields().get("subjects"))
        .isEqualTo(List.of(Map.of("apiGroup", "rbac.authorization.k8s.io", "kind", "Group", "name", group)));
    assertThat(objects.getLast().fields().get("metadata"))
        .isEqualTo(Map.of("name", "tenant-viewer", "namespace", "true", "labels", Map.of("spike.ist/tenant", "true")));
    assertThat(shell.run("tenant", "manifests", "acme", "--admin-group", "a\nb").err()).contains("control characters");
  }

  /** The example is the file that the gator tests cover. */
  @Test
  void gatekeeperMutationsMatchExample() throws Exception {
    String example = Files.readString(Path.of("../deploy/policies/gatekeeper/mutations/acme.yaml"));

    assertThat(shell.run("tenant manifests acme --sole-tenant --gatekeeper").out())
        .isEqualTo(
            shell.run("tenant manifests acme --sole-tenant").out() + example.substring(example.indexOf("---\n")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      tenant manifests acme-                                             | 'acme-' is not valid in Kubernetes
      tenant manifests a --namespace b,C                                 | 'C' is not valid in Kubernetes
      tenant manifests a --namespace ,                                   | '' is not valid in Kubernetes
      tenant manifests a --namespace b,kube-system                       | reserved for system namespaces
      tenant manifests spike                                             | SPIKE runs in the namespace 'spike'
      tenant manifests a --profile saas                                  | unknown profile 'saas'
      tenant manifests a --profile software-as-a-service --admin-group b | --admin-group has no effect
      tenant manifests a --viewer-group system:authenticated             | includes other tenants
      tenant manifests a --quota cpu=1                                   | unknown resource 'cpu'
      tenant manifests a --quota limits.memory=8GB                       | '8GB' is not a quantity
      tenant manifests a --quota pods=1.5                                | '1.5' is not a whole number
      tenant manifests a --priority-class system-node-critical           | would let the tenant preempt SPIKE
      tenant manifests a --priority-class b,c                            | 'b,c' is not valid in a quota
      tenant manifests a --gatekeeper                                    | --gatekeeper requires --sole-tenant
      tenant manifests a123456789b123456789c123456789d123456789e123456 --sole-tenant --gatekeeper | at most 46 characters
      tenancy check --kube-context a                                     | --kube-context requires --kubernetes
      tenancy check --kubernetes --kubeconfig none --context a           | use --kube-context
      tenancy check --kubernetes --kubeconfig none --addr a              | --kubernetes cannot be used with --addr
      tenancy check --kubernetes --kubeconfig none --level 4             | --level must be between 1 and 3
      """)
  void invalidInputPrintsNothing(String command, String message) {
    Result result = shell.run(command);

    assertThat(result.err()).contains(message);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.out()).isEmpty();
  }

  private List<String> kinds(String command) throws CommandException {
    return objects(shell.run(command)).stream().map(object -> String.valueOf(object.fields().get("kind"))).toList();
  }

  private static List<YamlFile.Mapping> objects(Result result) throws CommandException {
    return YamlFile.mappings("output", result.out(), "an object");
  }
}
