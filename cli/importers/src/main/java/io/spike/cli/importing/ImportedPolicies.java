package io.spike.cli.importing;

import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The imported policies that apply in the destination. They belong to its tenant, so that they move with it. Releases up
 * to 0.3.0 wrote system policies, so a name can exist in both. Not thread-safe.
 */
final class ImportedPolicies {
  private static final String TENANT = "tenant";

  private final SortedMap<String, List<StoredObject>> byName = new TreeMap<>();
  private final String owner;

  ImportedPolicies(ImportTarget target) throws CommandException {
    List<StoredObject> own = selectImported(target.read(Kinds.POLICY));
    List<StoredObject> system = target.tenant().isEmpty()
        ? List.of()
        : selectImported(Kinds.POLICY.read(target.cluster(), ""));
    Stream.concat(own.stream(), system.stream()).forEach(this::add);
    // An earlier import stays where its configuration files and scripts expect it.
    owner = own.isEmpty() && system.stream().anyMatch(policy -> isAbout(target, policy)) ? "" : target.tenant();
  }

  private static List<StoredObject> selectImported(List<StoredObject> policies) {
    return policies.stream().filter(policy -> nameOf(policy).startsWith(VaultGrant.NAME_PREFIX)).toList();
  }

  /** Whether the policy's paths are in the destination tenant. */
  private static boolean isAbout(ImportTarget target, StoredObject policy) {
    return policy.values().text("pathPattern").startsWith("^" + target.fullPath(""));
  }

  static String nameOf(StoredObject policy) {
    return policy.values().text("name");
  }

  /** The tenant that gets new policies; empty for the system tenant. */
  String owner() {
    return owner;
  }

  /** @param stored the policy to replace, which keeps its tenant; null for a new one */
  Values toValues(VaultGrant grant, @Nullable StoredObject stored) {
    return grant.toValues().with(TENANT, stored == null ? owner : stored.values().text(TENANT));
  }

  Stream<StoredObject> all() {
    return byName.values().stream().flatMap(List::stream);
  }

  Stream<String> namesWithPrefix(String prefix) {
    return byName.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream();
  }

  Optional<StoredObject> find(String name) {
    return byName.getOrDefault(name, List.of()).stream().findFirst();
  }

  void add(StoredObject policy) {
    byName.computeIfAbsent(nameOf(policy), _ -> new ArrayList<>()).add(policy);
  }

  void remove(StoredObject policy) {
    byName.computeIfPresent(nameOf(policy), (_, copies) -> {
      copies.remove(policy);
      return copies.isEmpty() ? null : copies;
    });
  }
}
