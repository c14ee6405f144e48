package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code spike tenant advise} and {@code spire-entries}, which need no cluster. */
class TenantAdviceTest {

  private final Shell shell = Shell.connectedTo(Shell.UNREACHABLE);

  @BeforeEach
  void exampleOrg() {
    shell.environment.put("SPIKE_TRUST_ROOT", "example.org");
  }

  @Test
  void spireEntriesForDedicatedClusterMatchGoSpikeGuide() {
    assertThat(shell.run("tenant spire-entries pepsi").out()).contains("""
        spire-server entry create \\
          -spiffeID spiffe://example.org/tenant/pepsi/spike/nexus \\
          -parentID spiffe://example.org/spire/agent/k8s/pepsi-secrets \\
          -selector k8s:ns:pepsi-secrets \\
          -selector k8s:sa:spike-nexus
        """, """
        spire-server entry create \\
          -spiffeID spiffe://example.org/tenant/pepsi/spike/pilot/role/superuser \\
          -parentID spiffe://example.org/spire/agent/k8s/pepsi-secrets \\
          -selector k8s:ns:pepsi-secrets \\
          -selector k8s:sa:spike-pilot
        """);
  }

  /** Without the recover role, nobody could export the recovery shards. */
  @Test
  void spireEntriesGiveEachAdminRoleItsOwnServiceAccount() {
    assertThat(shell.run("tenant spire-entries pepsi --as yaml").out()).containsSubsequence(
        "/tenant/pepsi/spike/pilot/role/superuser\"", "k8s:sa:spike-pilot\"",
        "/tenant/pepsi/spike/pilot/role/recover\"", "k8s:sa:spike-recover\"",
        "/tenant/pepsi/spike/pilot/role/restore\"", "k8s:sa:spike-restore\"");
  }

  @Test
  void spireEntriesForSharedClusterCoverAdminAuditorAndWorkloads() {
    assertThat(shell.run("tenant spire-entries pepsi --shared --as yaml").out()).contains("""
        apiVersion: spire.spiffe.io/v1alpha1
        kind: ClusterSPIFFEID
        metadata:
          name: spike-pilot-scope-tenants-pepsi
        spec:
          spiffeIDTemplate: "spiffe://{{ .TrustDomain }}/spike/pilot/scope/tenants/pepsi"
          namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: pepsi-secrets
          workloadSelectorTemplates:
            - "k8s:sa:spike-pilot"
        """, "/tenant/pepsi/workload/default", "/scope/tenants/pepsi/role/auditor");
    assertThat(shell.run("tenant spire-entries pepsi --shared --part team-a").out())
        .contains("-spiffeID spiffe://example.org/spike/pilot/scope/tenants/pepsi/team-a \\", "team-a/role/auditor")
        .doesNotContain("workload");
    assertThat(shell.run("tenant spire-entries Pepsi").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.run("tenant spire-entries pepsi --part team-a").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource({"--isolation yes --external yes, Use one deployment per tenant",
      "--isolation yes --external no, 'Use one deployment with a scoped pilot per tenant'",
      "--isolation no --operator yes, 'Use one deployment and isolate tenants with policies'",
      "--isolation no --operator no, 'Use one deployment with a scoped pilot per tenant'"})
  void recommendedTenancyModelDependsOnRequirementFlags(String flags, String advice) {
    assertThat(shell.run("tenant advise " + flags).out()).startsWith(advice);
  }

  @Test
  void nonInteractiveAdviseCommandNamesMissingFlag() {
    assertThat(shell.run("tenant advise --isolation yes").err())
        .isEqualTo("Error: Are they external customers or competitors? Specify --external yes or --external no.\n");
    assertThat(shell.connections).hasValue(0);
  }
}
