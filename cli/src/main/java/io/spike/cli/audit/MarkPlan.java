package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.DerivedKey;
import io.spike.api.IncidentItem;
import io.spike.api.NonSecretKeysRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The non-secret marks that cover some rows of an incident, and none of its other credentials. */
final class MarkPlan {

  private final SortedMap<String, Set<String>> namesByTenant = new TreeMap<>();
  private final SortedMap<String, Set<String>> namesBySecret = new TreeMap<>();

  MarkPlan(IncidentCalls.Scan scan, Set<IncidentItem> rows) throws CommandException {
    List<CredentialPlace> others = scan.response().credentials().stream().filter(row -> !rows.contains(row))
        .flatMap(row -> row.places().stream()).toList();
    // A replaced credential has no places, but its new value has the same name.
    Set<String> replaced = scan.response().credentials().stream()
        .filter(row -> row.places().isEmpty() && !row.basis().equals(IncidentItem.EVIDENCE)).map(IncidentItem::name)
        .collect(Collectors.toSet());
    for (IncidentItem row : rows) {
      List<CredentialPlace> places = row.places().stream().filter(place -> !place.mark().isEmpty()).toList();
      if (places.isEmpty())
        throw refusal(scan, row, "has no current value with a name of its own");
      for (CredentialPlace place : places) {
        String tenant = tenantOf(place.path());
        List<String> sameName = others.stream()
            .filter(other -> other.key().equals(place.mark()) || other.field().equals(place.mark()))
            .map(CredentialPlace::path).toList();
        if (sameName.contains(place.path()))
          throw refusal(scan, row, "has the same name as another credential in " + place.path());
        boolean isLocal = place.localMark() || replaced.contains(place.mark())
            || sameName.stream().map(MarkPlan::tenantOf).anyMatch(tenant::equals);
        (isLocal ? namesBySecret : namesByTenant).computeIfAbsent(isLocal ? place.path() : tenant, _ -> new TreeSet<>())
            .add(place.mark());
      }
    }
  }

  private static CommandException refusal(IncidentCalls.Scan scan, IncidentItem row, String cause) {
    return new CommandException(ExitCode.CONFLICT, "Nothing was marked: " + row.name() + " " + cause
        + ". If it is harmless, run 'spike incident resolve " + scan.incident().id() + " " + row.id()
        + (row.needsForce() ? " --force" : "") + " --reason REASON'.");
  }

  List<String> describe() {
    List<String> lines = new ArrayList<>();
    namesByTenant.forEach((tenant, names) -> lines.add(describe(scopeOf(tenant), names)));
    namesBySecret.forEach((path, names) -> lines.add(describe(path, names)));
    return lines;
  }

  private static String scopeOf(String tenant) {
    return tenant.isEmpty() ? "all secrets outside tenants" : "all secrets of tenant " + tenant;
  }

  private static String describe(String scope, Set<String> names) {
    return "not secret in " + scope + ": " + String.join(", ", names);
  }

  /** A mark that exists already is the subject's, which does not count, so the caller sets it again. */
  void apply(SpikeClient client, Consumer<String> onMarked) {
    namesByTenant.forEach((tenant, names) -> {
      List<String> existing = client.audit().nonSecretKeys(new NonSecretKeysRequest(tenant, List.of(), List.of()))
          .stream().filter(names::contains).toList();
      if (!existing.isEmpty())
        client.audit().nonSecretKeys(new NonSecretKeysRequest(tenant, List.of(), existing));
      client.audit().nonSecretKeys(new NonSecretKeysRequest(tenant, List.copyOf(names), List.of()));
      onMarked.accept(describe(scopeOf(tenant), names));
    });
    namesBySecret.forEach((path, names) -> {
      List<String> existing = client.readMetadata(path).settings().nonSecretKeys().stream().filter(names::contains)
          .toList();
      if (!existing.isEmpty())
        client.writeMetadata(change(path, List.of(), existing));
      client.writeMetadata(change(path, List.copyOf(names), List.of()));
      onMarked.accept(describe(path, names));
    });
  }

  private static WriteMetadataRequest change(String path, List<String> added, List<String> removed) {
    return new WriteMetadataRequest(path, null, null, null, Map.of(), List.of(), added, removed);
  }

  private static String tenantOf(String path) {
    return DerivedKey.tenantRoot(path).isEmpty() ? "" : path.split("/", 3)[1];
  }
}
