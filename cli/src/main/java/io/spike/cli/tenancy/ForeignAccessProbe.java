package io.spike.cli.tenancy;

import io.spike.api.ExplainRequest;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.TenantDetails;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Has the cluster decide whether identities of another tenant, or of none, may use a sample of a tenant's secrets. */
record ForeignAccessProbe(SpikeClient client, String trustDomain, List<TenantDetails> tenants) {

  /** Secrets sampled per tenant; each takes up to twelve calls. */
  private static final int MAX_SECRETS = 10;
  private static final String ACTIVE = "active";

  List<String> findViolations(TenantDetails tenant, List<String> paths) {
    List<String> violations = new ArrayList<>();
    for (String idPath : List.of("/tenant/" + otherTenantName(tenant) + "/workload/tenancy-check",
        "/tenancy-check")) {
      describeAllowedAccess(idPath, paths, "read")
          .or(() -> describeAllowedAccess(idPath, paths, "metadata")).ifPresent(violations::add);
      describeAllowedAccess(idPath, paths, "write")
          .or(() -> describeAllowedAccess(idPath, paths, "put"))
          .or(() -> describeAllowedAccess(idPath, paths, "delete"))
          .or(() -> describeAllowedAccess(idPath, paths, "undelete")).ifPresent(violations::add);
    }
    return violations;
  }

  /** Paths to probe: a sample of the tenant's secrets from as many folders as possible, and one unused path. */
  List<String> pathsToProbe(TenantDetails tenant) {
    String root = "tenants/" + tenant.name() + "/";
    List<String> secrets = listSecrets(tenant, root);
    Map<String, String> byFolder = new LinkedHashMap<>();
    secrets.forEach(path -> byFolder.putIfAbsent(path.substring(0, path.lastIndexOf('/')), path));
    return Stream.concat(Stream.of(root + "tenancy-check"),
        Stream.concat(byFolder.values().stream(), secrets.stream()).distinct().limit(MAX_SECRETS)).toList();
  }

  /** Empty if the tenant is inactive, closed or at its request limit. */
  private List<String> listSecrets(TenantDetails tenant, String root) {
    if (!tenant.state().equals(ACTIVE)) {
      return List.of();
    }
    try {
      return client.names(ListNamesRequest.below(root, true)).names().stream().map(ListNamesAnswer.Name::path)
          .toList();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.QUOTA || e.kind() == SpikeException.Kind.CLOSED) {
        return List.of();
      }
      throw e;
    }
  }

  /** Describes the first of {@code paths} on which the identity may perform the action. */
  private Optional<String> describeAllowedAccess(String idPath, List<String> paths, String action) {
    return paths.stream().filter(path -> isAllowed(idPath, path, action)).findFirst()
        .map(path -> idPath + " may " + action + " " + path);
  }

  private boolean isAllowed(String idPath, String path, String action) {
    try {
      return client.explain(new ExplainRequest("spiffe://" + trustDomain + idPath, path, action, /* rulesOnly= */ true))
          .isGrantedToAnyCredential();
    } catch (SpikeException e) {
      // While a node does not know this permission, no policy can grant it.
      if (!action.equals("read") && !action.equals("write") && e.kind() == SpikeException.Kind.INVALID)
        return false;
      throw e;
    }
  }

  /** Another tenant's name, or one that no tenant has. */
  private String otherTenantName(TenantDetails tenant) {
    return tenants.stream().map(TenantDetails::name).filter(name -> !name.equals(tenant.name())).findFirst()
        .orElse("nobody-" + tenant.name().charAt(0));
  }
}
