package io.spike.cli.importing;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.Reason;
import io.spike.api.TenantRequest;
import io.spike.api.wire.RawJson;
import io.spike.cli.config.PlaceholderSecrets;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Where an import from Vault writes.
 *
 * @param vaultApi this cluster's Vault API, in the namespace of {@code tenant}
 * @param tenant empty for the system tenant
 */
record ImportTarget(Cluster cluster, VaultApi vaultApi, String tenant, boolean dryRun) {

  static ImportTarget open(SpikeClient client, VaultApi vaultApi, String tenant, boolean dryRun)
      throws CommandException {
    Cluster cluster = Cluster.open(client, new PlaceholderSecrets());
    if (cluster.isPilot())
      throw new CommandException(ExitCode.DENIED, "Only a superuser can import; see 'spike whoami'.");
    cluster.requireReadable(tenant);
    return new ImportTarget(cluster, vaultApi, tenant, dryRun);
  }

  SpikeClient client() {
    return cluster.client();
  }

  /** Does nothing in a dry run, or if the tenant exists. */
  void createTenant() {
    if (dryRun || cluster.exists(tenant))
      return;
    try {
      client().tenants().create(TenantRequest.of(tenant));
    } catch (SpikeException e) {
      // Another import has created it, or it was erased, which the first write reports.
      if (e.kind() != SpikeException.Kind.CONFLICT)
        throw e;
    }
  }

  String fullPath(String path) {
    return tenant.isEmpty() ? path : "tenants/" + tenant + "/" + path;
  }

  /** An issuer's name as policies and reports have it. */
  String qualifiedIssuer(String name) {
    return fullPath(name);
  }

  String groupGrantee(String issuer, String group) {
    return PolicyFields.GROUP_PREFIX + qualifiedIssuer(issuer) + ":" + group;
  }

  String spiffeId(String path) {
    return "spiffe://" + URI.create(cluster.caller().spiffeId()).getAuthority() + path;
  }

  /** For the commands that a report suggests. */
  String tenantFlag() {
    return tenant.isEmpty() ? "" : " --tenant " + tenant;
  }

  /** As it was before the import. */
  List<StoredObject> read(ObjectKind kind) throws CommandException {
    return cluster.exists(tenant) ? kind.read(cluster, tenant) : List.of();
  }

  /** The tenant's secrets, including deleted ones, by their path inside it. */
  NavigableSet<String> secrets() {
    NavigableSet<String> paths = new TreeSet<>();
    ListNamesRequest request = new ListNamesRequest(fullPath(""), true, "", /* withDeleted= */ true, "", 0);
    do {
      ListNamesAnswer page = client().names(request);
      page.names().stream().map(ListNamesAnswer.Name::path)
          .filter(path -> !tenant.isEmpty() || !path.startsWith("tenants/"))
          .forEach(path -> paths.add(path.substring(fullPath("").length())));
      request = request.next(page);
    } while (!request.after().isEmpty());
    return paths;
  }

  /** Empty for a missing secret, and for an invalid path, which is reported on write. */
  VaultFields metadata(String path) throws IOException, InterruptedException {
    return readVaultPath("secret/metadata/" + VaultApi.encodePath(path));
  }

  VaultFields readVaultPath(String encodedPath) throws IOException, InterruptedException {
    try {
      return VaultFields.of(vaultApi.read(encodedPath).orElse(RawJson.NULL));
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      return VaultFields.NONE;
    }
  }

  /** Why this cluster rejected one item; rethrows errors that affect others too. */
  static String describeRejection(SpikeException e) {
    boolean isItemSpecific = switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED -> true;
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> e.reason() == Reason.UPGRADE_PENDING;
    };
    if (!isItemSpecific)
      throw e;
    return "rejected by this cluster: " + e.getMessage();
  }

  /** Runs a write of one item, and returns why it was rejected. */
  static Optional<String> attempt(Step.Task write) {
    try {
      write.run();
      return Optional.empty();
    } catch (SpikeException e) {
      return Optional.of(describeRejection(e));
    } catch (CommandException e) {
      return Optional.of("rejected: " + e.getMessage());
    }
  }
}
