package io.spike.cli.helm;

import static io.spike.cli.helm.Manifest.named;
import static io.spike.cli.helm.Manifest.ofKind;
import static io.spike.cli.helm.Manifest.pod;
import static io.spike.cli.helm.Manifest.pods;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.config.Option;
import io.spike.client.ClientSettings;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.ServerCertificate;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.keeper.KeeperSettings;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.nexus.config.AuditStorageConfig;
import io.spike.nexus.config.NexusConfig;
import io.spike.testkit.process.KubeApiServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

@Tag("clients")
class HelmChartIT {

  private static final String PROFILE = "-f " + Helm.CHART + "/profiles/";
  private static final String SYNC = "--set sync.enabled=true,sync.cluster=prod,sync.bindings.web=acme ";
  private static final String DEFAULTS = "";
  private static final String TARGET = "--set backup.existingClaim=backups ";
  private static final String PRODUCTION = TARGET + "--set identity.perNamespace=true " + PROFILE;
  private static final String ENTERPRISE = PRODUCTION + "enterprise.yaml ";
  private static final String SMALL = PRODUCTION + "small.yaml --set keeper.sealer.keySecret.name=sealer ";
  private static final String KAAS = PRODUCTION
      + "kaas.yaml --set networkPolicy.extraClients[0].ipBlock.cidr=10.0.0.0/8 --set-json nexus.extraEnv=[] ";
  private static final String SAAS = PRODUCTION
      + "saas.yaml --set tenancy.tenant=acme,tenancy.soleTenantNodes=true ";
  private static final String OPTIONS = SYNC
      + """
          --set trustDomain=example.org,identity.mode=files,identity.files.bundleConfigMap=roots,sync.rollout=true
          --set backup.bucket.url=s3://bucket/spike,backup.bucket.credentialsSecret=keys,backup.bucket.caConfigMap=s3
          --set networkPolicy.egress.nexus[0].ports[0].port=443,nexus.leaderZone=east,runtimeClassName=gvisor
          --set keeper.sealer.program=/sealer/run,keeper.extraVolumes[0].name=sealer,keeper.extraVolumes[0].configMap.name=kms
          --set keeper.extraVolumeMounts[0].name=sealer,keeper.extraVolumeMounts[0].mountPath=/sealer
          --set monitoring.dashboard.enabled=true,monitoring.podMonitor.enabled=true,monitoring.prometheusRule.enabled=true
          --set identity.files.certManager.enabled=true,identity.files.certManager.issuerRef.name=ca
          --set identity.perNamespace=false
          --set identity.files.secrets.keeper=mine,nexus.replicas=4,keeper.replicas=5,keeper.threshold=4
          """;
  private static final String MINIMAL = SYNC + """
      --set nexus.replicas=1,keeper.replicas=2 --set-json networkPolicy.clients=[] --set-json networkPolicy.dns=[]
      --set-json networkPolicy.monitoring=[] --set-json networkPolicy.egress.sync=[]
      """;
  private static final String TERMS = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
      + ".nodeSelectorTerms";
  private static final String CUSTOM_SAAS = SAAS + "--set pilot.enabled=true "
      + "--set %1$s[0].matchExpressions[0].key=ssd,%1$s[1].matchExpressions[0].key=nvme".formatted(TERMS);
  private static final Pattern NEEDS_A_CRD = Pattern
      .compile("(?m)^kind: (ClusterSPIFFEID|Certificate|Issuer|PodMonitor|PrometheusRule)$");
  static final List<String> VARIANTS = List.of(DEFAULTS, SMALL, ENTERPRISE, KAAS, SAAS, OPTIONS);
  private static final Map<String, Role> ROLES = Map.of("nexus", Role.NEXUS, "keeper", Role.KEEPER, "bootstrap",
      Role.BOOTSTRAP, "pilot", Role.SUPERUSER, "recover", Role.RECOVER, "restore", Role.RESTORE, "test", Role.AUDITOR);
  private static final Map<String, String> RENDERED = new HashMap<>();

  @TempDir
  Path directory;

  private List<Manifest> render(String options) throws Exception {
    return Manifest.parse(template(options));
  }

  private String template(String options) throws Exception {
    String yaml = RENDERED.get(options);
    if (yaml == null) {
      yaml = Helm.offline(directory).release("template", "spike", "--api-versions v1/Pod " + options).succeeded();
      RENDERED.put(options, yaml);
    }
    return yaml;
  }

  /** As the kubelet would set it in the first pod, on a cluster that gives pods no zone label. */
  private static Map<String, String> environment(List<Manifest> manifests, String role) {
    Manifest pod = pod(manifests, role);
    Map<String, String> fields = Map.of("metadata.name", "spike-" + pod.text("containers.name") + "-0",
        "metadata.namespace", "spike");
    Map<String, String> environment = new HashMap<>();
    for (Manifest variable : pod.all("containers.env")) {
      String key = variable.text("valueFrom.configMapKeyRef.key");
      String value = key.isEmpty()
          ? fields.getOrDefault(variable.text("valueFrom.fieldRef.fieldPath"), variable.text("value"))
          : named(manifests, "ConfigMap", variable.text("valueFrom.configMapKeyRef.name")).text("data." + key);
      for (Map.Entry<String, String> earlier : environment.entrySet()) {
        value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
      }
      environment.put(variable.text("name"), value);
    }
    environment.keySet().removeAll(List.of("NEXUS_MEMBERS", "POD_NAME"));
    return environment;
  }

  @Test
  void sealerValuesConfigureKeeperRoleAndEgress() throws Exception {
    String kms = "arn:aws:kms:eu-west-1:1:key/k";
    List<Manifest> manifests = render("--set keeper.sealer.awsKms.key=" + kms
        + ",keeper.sealer.awsKms.roleArn=arn:role,keeper.sealer.previous.keySecret.name=old");
    assertThat(KeeperSettings.parse(List.of(), environment(manifests, "keeper")).sealer())
        .isEqualTo(new SealerSettings(new SealerAddress.AwsKms(kms, "eu-west-1", null),
            new SealerAddress.KeyFile(Path.of("/run/spike/previous-sealer-secret/key")), "spike-keeper-0",
            Path.of("/data/shards.sealed")));
    assertThat(named(manifests, "ServiceAccount", "spike-keeper").text("metadata.annotations")).contains("arn:role");
    assertThat(named(manifests, "NetworkPolicy", "spike-sealer").text("spec")).contains("443", "169.254.170.23/32");

    manifests = render("--set keeper.sealer.pkcs11.keyLabel=a;b,keeper.sealer.pkcs11.module=/m.so"
        + ",keeper.sealer.pkcs11.pinSecret=pin,keeper.sealer.pkcs11.slot=1234567890");
    assertThat(KeeperSettings.parse(List.of(), environment(manifests, "keeper")).sealer())
        .extracting(SealerSettings::current).isEqualTo(new SealerAddress.Pkcs11(Path.of("/m.so"), 1234567890, false,
            "a;b", Path.of("/run/spike/sealer-secret/pin")));
  }

  @Test
  void endpointValuesConfigureCertificateAndRoutes() throws Exception {
    List<Manifest> manifests = render("--set endpoint.host=spike.example.org,endpoint.certificate.issuerRef.name=acme"
        + ",endpoint.ingress.enabled=true,endpoint.gateway.parentRefs[0].name=public");
    assertThat(NexusConfig.read(List.of(), environment(manifests, "nexus")).logins().certificate()).isEqualTo(
        new ServerCertificate.Files(Path.of("/run/spike/endpoint/tls.crt"), Path.of("/run/spike/endpoint/tls.key")));
    assertThat(pod(manifests, "nexus").text("volumes"))
        .contains(named(manifests, "Certificate", "spike-endpoint").text("spec.secretName"));
    assertThat(named(manifests, "Ingress", "spike-endpoint").text("spec.rules.http.paths.backend.service.port.name"))
        .isEqualTo("token");
    assertThat(named(manifests, "TLSRoute", "spike-endpoint").text("spec.rules.backendRefs.port")).isEqualTo("8200");
  }

  @Test
  void continuousBackupNeedsItsValueAndTarget() throws Exception {
    String variable = "SPIKE_BACKUP_CONTINUOUS";
    for (String options : List.of(SMALL, ENTERPRISE, KAAS, SAAS)) {
      assertThat(environment(render(options), "nexus")).containsEntry(variable, "true");
      assertThat(Helm.offline(directory).release("template", "spike", options.replace(TARGET, "")).failed())
          .contains("require a backup target");
    }
    String earlierValues = TARGET + "--set backup.continuous=null,recovery.fromTarget=null,require.backupTarget=true";
    for (String options : List.of(OPTIONS, earlierValues)) {
      assertThat(environment(render(options), "nexus")).doesNotContainKey(variable);
    }
  }

  @Test
  void onlyTargetRestorePodDependsOnBackupTarget() throws Exception {
    for (String options : List.of(OPTIONS, ENTERPRISE)) {
      List<Manifest> manifests = render(options);
      Manifest nexus = pod(manifests, "nexus");
      Manifest restore = targetRestorePod(manifests);
      assertThat(nexus.all("containers.env"))
          .filteredOn(variable -> variable.text("name").matches("SPIKE_NEXUS_BACKUP_(?!KEEP|INTERVAL).*")).isNotEmpty()
          .isSubsetOf(restore.all("containers.env"));
      assertThat(nexus.texts("containers.volumeMounts.mountPath"))
          .filteredOn(path -> path.matches(".*/(bucket.*|backups)"))
          .isNotEmpty().isSubsetOf(restore.texts("containers.volumeMounts.mountPath"));
      assertThat(restore.all("containers.resources.limits")).isEqualTo(nexus.all("containers.resources.limits"));
      assertThat(named(manifests, "CronJob", "spike-restore").toString()).doesNotContain("bucket", "backup");
    }
  }

  @Test
  void targetRestorePodGetsAwsRoleEgressAndItsOwnSettings() throws Exception {
    List<Manifest> manifests = render(OPTIONS
        + """
            --set nexus.serviceAccountAnnotations.eks\\.amazonaws\\.com/role-arn=arn:role,networkPolicy.eksPodIdentity={nexus}
            --set recovery.fromTarget.scratchSize=30Gi,recovery.fromTarget.resources.limits.memory=3Gi
            --set recovery.extraVolumes[0].name=bucket,recovery.extraVolumes[0].secret.secretName=read-only
            --set recovery.extraVolumeMounts[0].name=bucket,recovery.extraVolumeMounts[0].mountPath=/run/spike/bucket
            """);
    assertThat(named(manifests, "ServiceAccount", "spike-restore").text("metadata.annotations")).contains("arn:role");
    assertThat(named(manifests, "ServiceAccount", "spike-recover").text("metadata.annotations")).isEmpty();
    Manifest policy = named(manifests, "NetworkPolicy", "spike-from-target");
    assertThat(policy.text("spec.egress.ports.port")).isEqualTo("443,80");
    assertThat(policy.all("spec.podSelector.matchLabels"))
        .isEqualTo(
            named(manifests, "CronJob", "spike-from-target").all("spec.jobTemplate.spec.template.metadata.labels"));
    Manifest pod = targetRestorePod(manifests);
    assertThat(pod.text("volumes.ephemeral")).contains("30Gi");
    assertThat(pod.text("containers.resources.limits.memory")).isEqualTo("3Gi");
    assertThat(pod.texts("volumes.secret.secretName")).contains("read-only").doesNotContain("keys");
  }

  private static Manifest targetRestorePod(List<Manifest> manifests) {
    return pod(List.of(named(manifests, "CronJob", "spike-from-target")), "restore");
  }

  @Test
  void lintFindsNothing() throws Exception {
    assertThat(Helm.offline(directory).run("helm lint --strict --set image.repository=spike " + Helm.CHART).succeeded())
        .contains("0 chart(s) failed");
  }

  @ParameterizedTest
  @FieldSource("VARIANTS")
  void serversAcceptEnvironmentVariablesRenderedByChart(String options) throws Exception {
    List<Manifest> manifests = render(options);
    Map<String, String> nexus = environment(manifests, "nexus");
    NexusConfig config = NexusConfig.read(List.of(), nexus);
    assertThat(named(manifests, "StatefulSet", "spike-keeper").text("spec.replicas"))
        .isEqualTo(String.valueOf(config.shares()));
    assertThat(NexusConfig.options().stream().map(Option::variable)).containsAll(nexus.keySet());
    assertThat(KeeperSettings.parse(List.of(), environment(manifests, "keeper")).health()).isNotNull();
    assertThat(environment(manifests, "bootstrap"))
        .containsEntry("SPIKE_NEXUS_KEEPER_PEERS", nexus.get("SPIKE_NEXUS_KEEPER_PEERS"))
        .containsEntry("SPIKE_NEXUS_SHAMIR_THRESHOLD", String.valueOf(config.threshold()));

    // Commands ignore a variable that they do not know, so a misspelled one shows only against the reference.
    String reference = Files.readString(Path.of("../docs/reference/configure.md"));
    for (String role : List.of("bootstrap", "recover", "restore", "test")) {
      Map<String, String> environment = environment(manifests, role);
      assertThat(environment.keySet()).filteredOn(name -> !name.equals("HOME"))
          .allMatch(name -> reference.contains("`" + name + "`"));
      assertThat(SvidConfig.from(environment).usesFiles()).isEqualTo(config.common().svid().usesFiles());
      assertThat(Roles.from(environment).ids(Role.NEXUS)).isEqualTo(config.roles().ids(Role.NEXUS));
      assertThat(ClientSettings.parse(List.of(environment.getOrDefault("SPIKE_ADDR", "").split(",", -1))))
          .hasSize(Integer.parseInt(named(manifests, "StatefulSet", "spike-nexus").text("spec.replicas")));
    }
  }

  @ParameterizedTest
  @FieldSource("VARIANTS")
  void podsRunWithLeastPrivilegeAndReadOnlyRootFilesystem(String options) throws Exception {
    List<Manifest> manifests = render(options);
    assertThat(manifests).extracting(manifest -> manifest.text("kind"))
        .noneMatch(kind -> kind.startsWith("ClusterRole"));
    assertThat(pods(manifests)).hasSizeGreaterThan(5).allSatisfy(pod -> {
      String role = pod.text("containers.name");
      assertThat(pod.text("serviceAccountName")).isEqualTo("spike-" + role);
      assertThat(pod.text("automountServiceAccountToken")).isEqualTo(String.valueOf(role.equals("sync")));
      assertThat(pod.text("enableServiceLinks")).isEqualTo("false");
      assertThat(pod.text("containers.securityContext.readOnlyRootFilesystem")).isEqualTo("true");
      assertThat(pod.texts("containers.volumeMounts.name")).doesNotContain("ca");
      assertThat(pod.all("containers.livenessProbe.httpGet")).isEmpty();
    });
    assertThat(pod(manifests, "recover").all("volumes")).filteredOn(volume -> volume.text("name").equals("shards"))
        .extracting(volume -> volume.text("emptyDir.medium")).containsExactly("Memory");
  }

  @Test
  void onlyNexusGetsFederatedBundles() throws Exception {
    List<Manifest> manifests = render(
        CUSTOM_SAAS + " --set identity.spire.clusterSPIFFEIDs.federatesWith[0]=partner.example");
    assertThat(named(manifests, "ClusterSPIFFEID", "spike.spike-nexus").texts("spec.federatesWith"))
        .containsExactly("partner.example");
    assertThat(named(manifests, "ClusterSPIFFEID", "spike.spike-keeper").texts("spec.federatesWith")).isEmpty();
  }

  @Test
  void eachPodGetsItsSpiffeIdWithEveryCertificateSource() throws Exception {
    List<Manifest> selfSigned = render(DEFAULTS);
    List<Manifest> spire = render(CUSTOM_SAAS);
    List<Manifest> files = render(OPTIONS);
    ROLES.forEach((name, role) -> {
      assertThat(pod(selfSigned, name).texts("initContainers.args")).contains("--spiffe-id=" + id(selfSigned, role));
      Manifest entry = named(spire, "ClusterSPIFFEID", "spike.spike-" + name);
      assertThat(entry.text("spec.spiffeIDTemplate")).isEqualTo(id(spire, role).toString()).contains("/tenant/acme/");
      assertThat(entry.texts("spec.workloadSelectorTemplates")).containsExactly("k8s:ns:spike", "k8s:sa:spike-" + name);
      Manifest certificate = named(files, "Certificate", "spike-" + name);
      assertThat(certificate.text("spec.uris")).isEqualTo(id(files, role).toString());
      assertThat(pod(files, name).texts("volumes.secret.secretName")).contains(certificate.text("spec.secretName"));
    });
    assertThat(pod(files, "keeper").text("volumes.secret.secretName")).isEqualTo("mine");
    assertThat(pod(selfSigned, "nexus").texts("initContainers.args")).contains("--dns-name=spike-nexus.spike.svc");
  }

  @Test
  void identitiesPerNamespaceHaveNoRoleInOtherReleases() throws Exception {
    Roles production = Roles
        .from(environment(render(CUSTOM_SAAS + " --set identity.perNamespace=false"), "nexus"));
    List<Manifest> rehearsal = render(CUSTOM_SAAS + " --set identity.spire.clusterSPIFFEIDs.ttl=4h");
    ROLES.forEach((name, role) -> {
      Manifest entry = named(rehearsal, "ClusterSPIFFEID", "spike.spike-" + name);
      SpiffeId id = SpiffeId.parse(entry.text("spec.spiffeIDTemplate"));
      assertThat(id).isEqualTo(id(rehearsal, role));
      assertThat(id.path()).startsWith("/release/spike/");
      assertThat(production.of(id)).isEmpty();
      assertThat(entry.text("spec.ttl")).isEqualTo("4h");
    });
  }

  @Test
  void repairCommandsReachUnreadyPods() throws Exception {
    List<Manifest> manifests = render(DEFAULTS);
    assertThat(named(manifests, "Service", "spike-nexus-headless").text("spec.publishNotReadyAddresses"))
        .isEqualTo("true");
    for (String role : List.of("pilot", "recover", "restore")) {
      assertThat(environment(manifests, role).getOrDefault("SPIKE_ADDR", "").split(",", -1))
          .allMatch(address -> address.contains(".spike-nexus-headless."));
    }
  }

  /** The only SPIFFE ID that Nexus accepts for the role. */
  private static SpiffeId id(List<Manifest> manifests, Role role) {
    List<SpiffeId> ids = Roles.from(environment(manifests, "nexus")).ids(role);
    assertThat(ids).hasSize(1);
    return ids.getFirst();
  }

  @Test
  void unknownZonesAreAcceptedOnlyIfTheSchedulerGuaranteesASafeSpread() throws Exception {
    String accepted = "SPIKE_ACCEPTED_PROBLEMS";

    assertThat(environment(render(DEFAULTS), "nexus")).doesNotContainKey(accepted);
    assertThat(environment(render(ENTERPRISE), "nexus")).containsEntry(accepted, "zones-not-checked");
    assertThat(environment(
        render(ENTERPRISE + "--set keeper.replicas=5,keeper.threshold=4,nexus.acceptedProblems[0]=no-backup"), "nexus"))
        .containsEntry(accepted, "no-backup");
  }

  @Test
  void disruptionBudgetsKeepRaftQuorumAndEnoughUnsealShards() throws Exception {
    assertDisruptions(render(DEFAULTS), "2", "2", "RollingUpdate");
    assertDisruptions(render(OPTIONS), "3", "4", "RollingUpdate");
    assertDisruptions(render(MINIMAL), "1", "2", "OnDelete");
  }

  private static void assertDisruptions(List<Manifest> manifests, String quorum, String threshold, String strategy) {
    assertThat(named(manifests, "PodDisruptionBudget", "spike-nexus").text("spec.minAvailable")).isEqualTo(quorum);
    assertThat(named(manifests, "PodDisruptionBudget", "spike-keeper").text("spec.minAvailable")).isEqualTo(threshold);
    assertThat(named(manifests, "StatefulSet", "spike-keeper").text("spec.updateStrategy.type")).isEqualTo(strategy);
    assertThat(pod(manifests, "keeper").text("containers.readinessProbe.httpGet.path")).isEqualTo("/ready");
  }

  @Test
  void productionProfilesEnforceTopologySpreadAndGuaranteedResources() throws Exception {
    assertThat(pod(render(DEFAULTS), "nexus").texts("topologySpreadConstraints.whenUnsatisfiable"))
        .containsExactly("ScheduleAnyway", "ScheduleAnyway");
    for (String profile : List.of(ENTERPRISE, KAAS, SAAS)) {
      List<Manifest> manifests = render(profile);
      assertThat(ofKind(manifests, "Deployment")).isEmpty();
      for (Manifest pod : List.of(pod(manifests, "nexus"), pod(manifests, "keeper"))) {
        assertThat(pod.texts("topologySpreadConstraints.whenUnsatisfiable")).containsExactly("DoNotSchedule",
            "DoNotSchedule");
        assertThat(pod.all("containers.resources.limits")).isEqualTo(pod.all("containers.resources.requests"));
        assertThat(named(manifests, "PriorityClass", pod.text("priorityClassName")).text("value")).isEqualTo("1000000");
      }
    }
  }

  @Test
  void smallProfileIsProtectedWithoutSpireOrZones() throws Exception {
    List<Manifest> manifests = render(SMALL);
    assertThat(environment(manifests, "nexus")).containsEntry("SPIKE_BACKUP_CONTINUOUS", "true")
        .containsEntry("SPIKE_ACCEPTED_PROBLEMS", "zone-indispensable,zones-not-checked")
        .containsKey("SPIKE_NEXUS_AUDIT_SIZE_LIMIT").doesNotContainKey("SPIFFE_ENDPOINT_SOCKET");
    assertThat(ofKind(manifests, "Deployment")).isEmpty();
    for (String server : List.of("nexus", "keeper")) {
      assertThat(pod(manifests, server).all("topologySpreadConstraints"))
          .filteredOn(constraint -> constraint.text("whenUnsatisfiable").equals("DoNotSchedule"))
          .extracting(constraint -> constraint.text("topologyKey")).containsExactly("kubernetes.io/hostname");
    }
    assertThat(Helm.offline(directory).release("template", "spike", PRODUCTION.replace(TARGET, "") + "small.yaml")
        .failed())
        .contains("backup.bucket.url", "keeper.sealer");
  }

  @Test
  void smallProfileHasOwnCaThatNoPodMounts() throws Exception {
    List<Manifest> manifests = render(SMALL);
    Manifest ca = named(manifests, "Certificate", "spike-issuer");
    assertThat(ca.text("spec.privateKey.rotationPolicy")).isEqualTo("Never");
    assertThat(named(manifests, "Issuer", ca.text("spec.issuerRef.name")).text("spec")).contains("selfSigned");
    for (String role : ROLES.keySet()) {
      Manifest certificate = named(manifests, "Certificate", "spike-" + role);
      assertThat(named(manifests, "Issuer", certificate.text("spec.issuerRef.name")).text("spec.ca.secretName"))
          .isEqualTo(ca.text("spec.secretName"));
      assertThat(pod(manifests, role).texts("volumes.secret.secretName")).contains(certificate.text("spec.secretName"))
          .doesNotContain(ca.text("spec.secretName"));
    }

    // The values of an earlier release have no "require".
    List<Manifest> external = render(SMALL + "--set identity.files.certManager.issuerRef.name=mine,require=null");
    assertThat(ofKind(external, "Issuer")).isEmpty();
    assertThat(ofKind(external, "Certificate")).extracting(each -> each.text("spec.issuerRef.name"))
        .containsOnly("mine");
  }

  @Test
  void everyNodeAffinityTermRequiresTenantLabel() throws Exception {
    List<Manifest> manifests = render(CUSTOM_SAAS);
    assertThat(pods(manifests)).isNotEmpty().allSatisfy(pod -> {
      assertThat(pod.all(TERMS)).extracting(term -> term.text("matchExpressions.key"))
          .containsExactly("ssd,spike.ist/tenant", "nvme,spike.ist/tenant");
      assertThat(pod.text("tolerations.value")).isEqualTo("acme");
    });
  }

  @Test
  void networkPolicyAdmitsOnlyServerAndBootstrapPodsToKeepers() throws Exception {
    List<Manifest> manifests = render(DEFAULTS);
    Manifest deny = named(manifests, "NetworkPolicy", "spike-default-deny");
    assertThat(deny.text("spec.policyTypes")).isEqualTo("Ingress,Egress");
    assertThat(deny.all("spec.ingress")).isEmpty();
    assertThat(deny.texts("spec.egress.ports.port")).containsOnly("53", "5353");
    assertThat(named(manifests, "NetworkPolicy", "spike-keeper").all("spec.ingress"))
        .filteredOn(rule -> !rule.text("ports.port").equals("8601")).flatMap(rule -> rule.all("from"))
        .extracting(peer -> peer.text("podSelector.matchExpressions.values")).containsExactly("nexus,bootstrap");
  }

  @Test
  void extraNetworkPeersAndEnvironmentValuesDoNotReplaceProfileDefaults() throws Exception {
    assertThat(named(render(KAAS), "NetworkPolicy", "spike-nexus").all("spec.ingress"))
        .filteredOn(rule -> rule.text("from.ipBlock.cidr").equals("10.0.0.0/8"))
        .extracting(rule -> rule.text("from.namespaceSelector.matchExpressions.key"))
        .containsExactly("spike.ist/tenant");
    assertThat(NexusConfig.read(List.of(), environment(render(DEFAULTS), "nexus")).autoCreateTenants()).isFalse();
  }

  @Test
  void emptyNetworkPolicyPeerListDoesNotAllowAllTraffic() throws Exception {
    List<Manifest> manifests = render(MINIMAL);
    assertThat(ofKind(manifests, "NetworkPolicy"))
        .filteredOn(policy -> !policy.text("metadata.name").endsWith("-api-server"))
        .flatMap(
            policy -> Stream.concat(policy.all("spec.ingress").stream(), policy.all("spec.egress").stream()).toList())
        .isNotEmpty().allMatch(rule -> rule.all("from.podSelector").size() + rule.all("to.podSelector").size() == 1);
  }

  @Test
  void rotatorGetsItsTargetsAndOnlyTheirEgress() throws Exception {
    String target = "--set rotator.enabled=true,rotator.targets.db.kind=postgresql,rotator.targets.db.secrets.a[0]=app ";
    List<Manifest> manifests = render(target + "--set networkPolicy.egress.rotator[0].ports[0].port=5432");
    assertThat(named(manifests, "ConfigMap", "spike-rotator").text("data")).contains("targets:", "kind: postgresql");
    assertThat(environment(manifests, "rotator")).containsKeys("SPIKE_ADDR", "SPIKE_ROTATOR_TARGETS");
    assertThat(pod(manifests, "rotator").text("automountServiceAccountToken")).isEqualTo("false");
    assertThat(named(manifests, "NetworkPolicy", "spike-rotator").text("spec.egress.ports.port")).isEqualTo("5432");
    assertThat(render("--set rotator=null")).as("an earlier chart's values").hasSameSizeAs(render(DEFAULTS));
  }

  @Test
  void syncControllerHasMinimalRbacRules() throws Exception {
    List<String> rules = List.of("spike leases create", "spike leases/spike-sync get,update,patch",
        "web secrets get,list,watch,create,update,delete", "web events create");
    assertThat(rules(render(DEFAULTS))).isEmpty();
    assertThat(rules(render(MINIMAL))).isEqualTo(rules);
    assertThat(rules(render(OPTIONS))).hasSize(5).containsAll(rules)
        .contains("web deployments,statefulsets,daemonsets list,patch");
  }

  @Test
  void syncRbacModesRenderNothingInBoundNamespaces() throws Exception {
    assertThat(ofKind(render(MINIMAL), "ClusterRole")).isEmpty();
    List<Manifest> manual = render(SYNC + "--set sync.rbac=manual,sync.namespaceSelector=a=b");
    assertThat(rules(manual)).allMatch(rule -> rule.startsWith("spike leases"));
    assertThat(ofKind(manual, "ClusterRoleBinding")).extracting(binding -> binding.text("roleRef.name"))
        .containsExactly("spike.spike-sync.namespaces");
    assertThat(named(manual, "ClusterRole", "spike.spike-sync.namespaces").text("rules.verbs")).isEqualTo("list,watch");
    List<Manifest> cluster = render(SYNC + "--set sync.rbac=cluster");
    assertThat(rules(cluster)).isEqualTo(rules(manual));
    assertThat(named(cluster, "ClusterRoleBinding", "spike.spike-sync").text("subjects.name")).isEqualTo("spike-sync");
    assertThat(rules(render(SYNC + "--set sync.rbac=null"))).as("an earlier chart's values")
        .isEqualTo(rules(render(MINIMAL)));
  }

  @Test
  void openShiftProfileLeavesUserIdsToCluster() throws Exception {
    List<Manifest> manifests = render(ENTERPRISE + PROFILE + "openshift.yaml");
    assertThat(pods(manifests)).isNotEmpty().allSatisfy(pod -> {
      assertThat(pod.text("securityContext.runAsNonRoot")).isEqualTo("true");
      assertThat(pod.toString()).doesNotContain("runAsUser", "runAsGroup", "10001");
    });
    assertThat(named(manifests, "NetworkPolicy", "spike-default-deny").toString()).contains("openshift-dns", "5353");
  }

  @Test
  void eksPodIdentityOpensOnlyAgentPort() throws Exception {
    Manifest policy = named(render("--set networkPolicy.eksPodIdentity={keeper}"), "NetworkPolicy",
        "spike-eks-pod-identity");
    assertThat(policy.text("spec.podSelector.matchExpressions.values")).isEqualTo("keeper");
    assertThat(policy.texts("spec.egress.to.ipBlock.cidr")).containsExactly("169.254.170.23/32", "fd00:ec2::23/128");
    assertThat(policy.text("spec.egress.ports.port")).isEqualTo("80");
  }

  private static void requiresSpireClassWhereAllObjectsHaveOne(KubeApiServer server, Helm helm) throws Exception {
    server.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        """
            {"metadata": {"name": "clusterspiffeids.spire.spiffe.io"},
             "spec": {"group": "spire.spiffe.io", "scope": "Cluster", "names": {"plural": "clusterspiffeids", "kind": "ClusterSPIFFEID"},
               "versions": [{"name": "v1alpha1", "served": true, "storage": true,
                 "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
            """);
    helm.run("kubectl --kubeconfig " + helm.kubeconfig()
        + " wait --for=condition=Established crd/clusterspiffeids.spire.spiffe.io").succeeded();
    server.create("/apis/spire.spiffe.io/v1alpha1/clusterspiffeids", """
        {"apiVersion": "spire.spiffe.io/v1alpha1", "kind": "ClusterSPIFFEID", "metadata": {"name": "default"},
         "spec": {"className": "spire-server-spire"}}
        """);
    String spire = "--create-namespace --set identity.mode=spire";
    assertThat(helm.release("install", "classless", spire).failed()).contains("Classes in use: spire-server-spire.");
    assertThat(
        helm.release("install", "classless", spire + ",identity.spire.clusterSPIFFEIDs.classless=true").succeeded())
        .doesNotContain("className");
    assertThat(helm.release("upgrade", "classless", spire).succeeded()).contains("className is not set");
    assertThat(helm.release("install", "classless2", spire).succeeded()).as("beside objects without a class")
        .contains("className is not set");
  }

  private static List<String> rules(List<Manifest> manifests) {
    List<String> rules = new ArrayList<>();
    for (Manifest role : ofKind(manifests, "Role")) {
      if (List.of("spike-nexus", "spike-ca").contains(role.text("metadata.name"))) {
        continue;
      }
      for (Manifest rule : role.all("rules")) {
        String names = rule.text("resourceNames");
        rules.add(role.text("metadata.namespace") + " " + rule.text("resources") + (names.isEmpty() ? "" : "/" + names)
            + " " + rule.text("verbs"));
      }
    }
    return rules;
  }

  @Test
  void alertsLinkToConfiguredManual() throws Exception {
    List<Manifest> manifests = render(OPTIONS + " --set monitoring.prometheusRule.docsUrl=https://example.org/manual/");

    assertThat(named(manifests, "PrometheusRule", "spike-alerts").texts("spec.groups.rules.annotations.runbook_url"))
        .isNotEmpty().allMatch(url -> url.startsWith("https://example.org/manual/operations/outage.md#"));
  }

  @Test
  void monitoringUsesSharedRulesAndDashboard() throws Exception {
    List<Manifest> manifests = render(OPTIONS);
    assertThat(named(manifests, "PrometheusRule", "spike-alerts").all("spec"))
        .isEqualTo(Manifest.parse(Files.readString(Path.of("../deploy/monitoring/alerts.yml"))));
    assertThat(named(manifests, "ConfigMap", "spike-dashboard").all("data").getFirst().children("spike.json"))
        .containsExactly(new Manifest(Files.readString(Path.of("../deploy/monitoring/dashboard.json"))));
    assertThat(
        named(manifests, "PodMonitor", "spike-metrics").texts("spec.podMetricsEndpoints.relabelings.replacement"))
        .contains("spike");
  }

  @Test
  void scalingChangesNoPodTemplate() throws Exception {
    for (String options : List.of(SYNC, KAAS)) {
      assertThat(pods(render(options + "--set nexus.replicas=1"))).isEqualTo(pods(render(options)));
    }
    assertThat(named(render(DEFAULTS), "Role", "spike-nexus").text("rules"))
        .isEqualTo("{apiGroups=[apps], resourceNames=[spike-nexus], resources=[statefulsets], verbs=[get]}");
  }

  @Test
  void offlineRenderingIsRepeatableAndHasNoTestPod() throws Exception {
    String first = Helm.offline(directory).release("template", "spike", DEFAULTS).succeeded();

    assertThat(Helm.offline(directory).release("template", "spike", DEFAULTS).succeeded()).isEqualTo(first);
    assertThat(Manifest.parse(first)).extracting(manifest -> manifest.text("kind")).doesNotContain("Pod", "Secret");
  }

  @Test
  void productionProfilesHaveOnDemandSuperuser() throws Exception {
    for (String profile : List.of(ENTERPRISE, KAAS, SAAS)) {
      List<Manifest> manifests = render(profile);
      assertThat(named(manifests, "CronJob", "spike-pilot").text("spec.suspend")).isEqualTo("true");
      assertThat(named(manifests, "ClusterSPIFFEID", "spike.spike-pilot").text("spec.spiffeIDTemplate"))
          .isEqualTo(id(manifests, Role.SUPERUSER).toString());
    }
  }

  @Test
  void bootstrapJobNameChangesOnlyWhenPodSpecChanges() throws Exception {
    List<Manifest> first = render(DEFAULTS);
    List<Manifest> upgrade = render("--is-upgrade");
    assertThat(pods(upgrade)).isEqualTo(pods(first));
    assertThat(ofKind(upgrade, "Job")).hasSize(2).isEqualTo(ofKind(first, "Job"));
    assertThat(ofKind(render("--set image.tag=2"), "Job").getFirst().text("metadata.name"))
        .isNotEqualTo(ofKind(first, "Job").getFirst().text("metadata.name"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      image.repository=                                                 | docker build
      nexus.replica=5                                                   | replica
      identity.mode=vault                                               | mode
      identity.mode=spire                                               | set identity.perNamespace
      identity.selfSigned.existingSecret=ca                             | set identity.perNamespace
      audit.initialSizeLimit=none                                       | initialSizeLimit
      keeper.threshold=4                                                | Lower the threshold
      tenancy.mode=dedicated                                            | tenancy.tenant is not set
      tenancy.tenant=acme                                               | only to a dedicated release
      identity.files.certManager.enabled=true                           | set identity.mode to files
      backup.bucket.url=s3://bucket                                     | networkPolicy.egress.nexus
      sync.enabled=true                                                 | needs sync.cluster and sync.bindings
      sync.enabled=true,sync.cluster=c,sync.bindings.spike=acme         | own namespace
      nexus.extraEnv[0].name=SPIKE_NEXUS_NODE,nexus.extraEnv[0].value=a | which the chart sets
      """)
  void invalidValuesAreRejected(String values, String message) throws Exception {
    assertThat(Helm.offline(directory).release("template", "spike", "--set " + values).failed()).contains(message);
  }

  @Test
  void kustomizeExampleBuilds() throws Exception {
    String build = "kustomize build --enable-helm ";
    // Kustomize cannot see an installed release, whose SPIFFE IDs a preset value would change.
    assertThat(Helm.offline(directory).run(build + "deploy/kustomize").failed()).contains("set identity.perNamespace");
    Path copy = Files.createDirectories(directory.resolve("deploy/kustomize"));
    Files.createSymbolicLink(copy.resolveSibling("helm"), Path.of("../deploy/helm").toRealPath());
    try (Stream<Path> files = Files.list(Path.of("../deploy/kustomize"))) {
      for (Path file : files.toList()) {
        Files.writeString(copy.resolve(file.getFileName()),
            Files.readString(file).replace("# perNamespace: true", "perNamespace: true"));
      }
    }
    List<Manifest> manifests = Manifest.parse(Helm.offline(directory).run(build + copy).succeeded());
    // Only an image from the values is part of the hash in the bootstrap Job's name.
    Manifest values = Manifest.parse(Files.readString(Path.of("../deploy/kustomize/values.yaml"))).getFirst();
    assertThat(pods(manifests)).extracting(pod -> pod.text("containers.image"))
        .containsOnly(values.text("image.repository") + ":" + values.text("image.tag"));
    assertThat(named(manifests, "StatefulSet", "spike-nexus").text("spec.revisionHistoryLimit")).isEqualTo("3");
    String issuer = named(manifests, "Certificate", "spike-nexus").text("spec.issuerRef.name");
    assertThat(named(manifests, "Issuer", issuer).text("spec.ca.secretName")).isEqualTo("spike-ca");
  }

  @Test
  void chartInstallsAndUpgradesUnderRestrictedPodSecurity() throws Exception {
    try (KubeApiServer server = new KubeApiServer(directory)) {
      server.start();
      Helm helm = new Helm(directory, server.kubeconfig());
      for (String namespace : List.of("spike", "web", "live")) {
        server.create("/api/v1/namespaces", """
            {"metadata": {"name": "%s", "labels": {
              "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}
            """.formatted(namespace));
      }
      admitsEveryVariant(server, helm);
      upgradesKeepTheCaAndTheMembership(server, helm);
      onlyNewReleasesGetIdsOfTheirOwn(server, helm);
      requiresSpireClassWhereAllObjectsHaveOne(server, helm);
    }
  }

  private void admitsEveryVariant(KubeApiServer server, Helm helm) throws Exception {
    // Only a Pod needs its service account and classes to exist, so only the defaults include the test pod.
    server.create("/api/v1/namespaces/spike/serviceaccounts", "{\"metadata\": {\"name\": \"spike-test\"}}");
    for (String options : VARIANTS) {
      assertThat(dryRun(helm, options).succeeded()).contains("statefulset.apps/spike-nexus");
    }
    assertThat(dryRun(helm,
        "--set identity.mode=spire,identity.perNamespace=true,identity.spire.hostPath=/run/spire").failed())
        .contains("would violate PodSecurity");
  }

  /** Pod security only warns about a pod template, so warnings count as errors. */
  private Helm.Result dryRun(Helm helm, String options) throws Exception {
    Path file = Files.writeString(directory.resolve("rendered.yaml"),
        Pattern.compile("(?m)^---$").splitAsStream(template(options)).filter(NEEDS_A_CRD.asPredicate().negate())
            .filter(document -> options.equals(DEFAULTS) || !document.contains("\nkind: Pod\n"))
            .collect(Collectors.joining("---")));
    return helm.run("kubectl apply --server-side --dry-run=server --warnings-as-errors -f " + file);
  }

  private static void upgradesKeepTheCaAndTheMembership(KubeApiServer server, Helm helm) throws Exception {
    String dedicated = "--set tenancy.mode=dedicated,tenancy.tenant=acme,tenancy.soleTenantNodes=true";
    assertThat(helm.release("install", "live", dedicated).succeeded()).contains("for evaluation only",
        "as a reboot", "Set keeper.sealer", "save-shards", "label namespace live spike.ist/system=true");
    // What the CA's Job would create, and a pod of an earlier chart.
    server.create("/api/v1/namespaces/live/secrets", """
        {"metadata": {"name": "spike-ca"}, "stringData": {"tls.crt": "certificate", "tls.key": "key"}}""");
    server.create("/api/v1/namespaces/live/configmaps", "{\"metadata\": {\"name\": \"spike-bundle\"}}");
    server.create("/api/v1/namespaces/live/pods", """
        {"metadata": {"name": "spike-nexus-2"}, "spec": {"serviceAccountName": "spike-nexus",
          "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
          "containers": [{"name": "nexus", "image": "spike",
            "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}""");
    String ca = get(server, "/api/v1/namespaces/live/secrets/spike-ca").text("data");
    assertThat(
        helm.release("upgrade", "live", "--set keeper.threshold=3,identity.mode=files,trustDomain=a.org").failed())
        .contains("keeper.threshold from \"2\" to \"3\"", "identity.mode from", "trustDomain from", "tenancy.mode from",
            "tenancy.tenant from \"acme\" to \"\"", "restore a backup");
    assertThat(
        helm.release("upgrade", "live", "--set keeper.replicas=5,keeper.threshold=3,keeper.confirmReplicas=5").failed())
        .contains("tenancy.mode from").doesNotContain("keeper.replicas from", "keeper.threshold from");
    // An earlier chart did not record this value.
    server.send("PATCH", "/apis/apps/v1/namespaces/live/statefulsets/spike-nexus",
        "{\"metadata\": {\"annotations\": {\"spike.ist/identity.perNamespace\": null}}}");
    assertThat(helm.release("upgrade", "live", dedicated + ",identity.perNamespace=true").failed())
        .contains("identity.perNamespace from \"false\" to \"true\"");
    assertThat(helm.release("upgrade", "live", dedicated + ",nexus.replicas=1").failed())
        .contains("spike-nexus-2 is from an earlier chart", "confirmReplicas to 1");

    String jobs = "/apis/batch/v1/namespaces/live/jobs";
    assertThat(get(server, jobs).all("items")).hasSize(2);
    assertThat(server.send("PATCH", "/apis/apps/v1/namespaces/live/statefulsets/spike-nexus/status",
        "{\"status\": {\"replicas\": 3, \"readyReplicas\": 3}}").statusCode()).isEqualTo(200);
    helm.release("upgrade", "live", dedicated + ",image.tag=2,nexus.replicas=2,nexus.confirmReplicas=2").succeeded();
    assertThat(get(server, jobs).all("items")).isEmpty();
    assertThat(get(server, "/api/v1/namespaces/live/secrets/spike-ca").text("data")).contains("tls.key").isEqualTo(ca);
  }

  private static void onlyNewReleasesGetIdsOfTheirOwn(KubeApiServer server, Helm helm) throws Exception {
    String files = "--create-namespace --set identity.mode=files";
    helm.release("install", "staging", files).succeeded();
    assertThat(pilotTrustRoot(server, "staging")).isEqualTo("release/staging");
    helm.release("upgrade", "staging", files).succeeded();
    assertThat(pilotTrustRoot(server, "staging")).isEqualTo("release/staging");

    // The backup that follows can come from a release with either value.
    assertThat(helm.release("install", "earlier", files + ",bootstrap.enabled=false").failed())
        .contains("set identity.perNamespace");
    helm.release("install", "earlier", files + ",identity.perNamespace=false").succeeded();
    helm.release("upgrade", "earlier", files).succeeded();
    assertThat(pilotTrustRoot(server, "earlier")).isEqualTo("spike.ist");

    helm.run("helm uninstall spike -n earlier").succeeded();
    server.create("/api/v1/namespaces/earlier/persistentvolumeclaims", """
        {"metadata": {"name": "data-spike-nexus-0"},
         "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}""");
    assertThat(helm.release("install", "earlier", files).failed()).contains("set identity.perNamespace");
  }

  private static String pilotTrustRoot(KubeApiServer server, String namespace) throws Exception {
    return get(server, "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/spike-nexus")
        .all("spec.template.spec.containers.env").stream()
        .filter(variable -> variable.text("name").equals("SPIKE_TRUST_ROOT_PILOT")).findFirst().orElseThrow()
        .text("value");
  }

  private static Manifest get(KubeApiServer server, String path) throws Exception {
    return Manifest.parse(server.send("GET", path, "").body()).getFirst();
  }

  @Test
  void auditSizeLimitFollowsVolume() throws Exception {
    assertThat(auditStorage(DEFAULTS)).isEqualTo(new AuditStorageConfig("", "1536MiB"));
    assertThat(auditStorage("--set nexus.persistence.size=50G,audit.archive.existingClaim=audit"))
        .isEqualTo(new AuditStorageConfig("/audit-archive", "7152MiB"));
    assertThat(auditStorage("--set audit.initialSizeLimit=0").sizeLimit()).isEqualTo("0");
    assertThat(auditStorage("--set audit=null")).as("an earlier chart's values").isEqualTo(auditStorage(DEFAULTS));
  }

  private AuditStorageConfig auditStorage(String options) throws Exception {
    return NexusConfig.read(List.of(), environment(render(options), "nexus")).auditStorage();
  }
}
