package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.RotationRule;
import io.spike.api.SecretType;
import io.spike.api.ShellWord;
import io.spike.nexus.access.Operation;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells whether the values that the subject knows are still served, replaced or verifiably revoked. */
final class SecretStatus {

  private static final int MAX_LISTED_VERSIONS = 4;

  private final ScanContext scan;
  private final EntryNames names;
  private final SecretEvidence evidence;

  SecretStatus(ScanContext scan, SecretEvidence evidence) {
    this.scan = scan;
    this.names = scan.names();
    this.evidence = evidence;
  }

  Status ofSecret(Item item) {
    NavigableSet<Long> known = item.finding.entries();
    String path = names.fullPath(known.first());
    List<ExposedValues.Status> found = known.stream().map(scan.values()::statusOf).toList();
    String detail = origin(item) + " " + versions(known);
    if (found.stream().anyMatch(SecretStatus::isServed)) {
      return served(path, detail, found);
    }
    long newest = names.header(known.last()).version();
    List<SecretEvidence.Revocation> revocations = known.stream().map(evidence::revocationOf).toList();
    if (revocations.stream().anyMatch(SecretEvidence.Revocation::isDoubtful) && rule(path).isPresent()) {
      return Status.of(State.EXPOSED, path, detail + ", and reported on its rotation, so that is no evidence",
          rotationCommands(path)).withVersion(newest, List.of());
    }
    Iterator<Long> entries = known.iterator();
    if (revocations.stream().allMatch(each -> each.entry() != 0
        && scan.values().sensitiveKeys(entries.next()).filter(each.managedKeys()::containsAll).isPresent())) {
      return Status.resolved(path, detail, revoked(revocations)).withVersion(newest, List.of());
    }
    return changed(item, path, detail, found).withVersion(newest, List.of());
  }

  /** The viewer may see one of its copies, or is an administrator, who must not close the incident without it. */
  Status ofCopy(Item item) {
    if (visibleCopies(item).isEmpty()) {
      return hidden(item);
    }
    List<Finding.Copy> copies = visibleCopies(item).stream()
        .filter(copy -> names.hasKeys(names.header(copy.source()).tenant())).toList();
    Finding.Copy first = copies.isEmpty() ? visibleCopies(item).getFirst() : copies.getFirst();
    String path = names.fullPath(first.holder());
    if (copies.size() < visibleCopies(item).size()) {
      return Status.of(State.UNKNOWN, path, "it has a value from a tenant that is sealed or erased; replace it",
          List.of(scan.resolveCommand(item)));
    }
    List<ExposedValues.Status> found = copies.stream()
        .map(copy -> scan.values().statusOfCopy(copy.source(), copy.holder())).toList();
    String detail = "known from " + names.fullPath(first.source()) + " version "
        + names.header(first.source()).version()
        + (copies.size() > 1 ? " and " + (copies.size() - 1) + " more" : "");
    if (found.stream().anyMatch(SecretStatus::isServed)) {
      return served(path, detail, found);
    }
    if (scan.isAuthoritative() && copies.size() < item.finding.copies().size()) {
      return hidden(item);
    }
    long version = names.header(first.holder()).version();
    List<SecretEvidence.Revocation> own = copies.stream().map(copy -> evidence.revocationOf(copy.holder())).toList();
    if (own.stream().anyMatch(SecretEvidence.Revocation::isDoubtful) && rule(path).isPresent()) {
      return Status.of(State.EXPOSED, path, detail + "; it reported on this rotation, so that is no evidence",
          rotationCommands(path)).withVersion(version, List.of());
    }
    if (own.stream().allMatch(each -> each.entry() != 0)) {
      return Status.resolved(path, detail, revoked(own)).withVersion(version, List.of());
    }
    List<Optional<Evidence>> ofSources = copies.stream().map(copy -> scan.incident()
        .item(Item.newFinding(Kind.SECRET, names.header(copy.source())).id()).flatMap(Item::evidence)).toList();
    return (ofSources.stream().allMatch(Optional::isPresent)
        ? Status.resolved(path, detail, ofSources.getLast().orElseThrow())
        : changed(item, path, detail, found)).withVersion(version, List.of());
  }

  private Status hidden(Item item) {
    return Status.of(State.UNKNOWN, "in " + names.describeTenant(item.finding.tenant()),
        "a copy that was found with access that you do not have; have its tenant's pilot check it, or break the glass",
        List.of(scan.resolveCommand(item)));
  }

  /** A match that needed the right to read both secrets would reveal a value to anyone else. */
  List<Finding.Copy> visibleCopies(Item item) {
    return item.finding.copies().stream()
        .filter(copy -> !copy.isRestricted() || (mayRead(copy.source()) && mayRead(copy.holder()))).toList();
  }

  /** Without a tenant's keys nothing is compared, and its administrators must still see that an item is there. */
  private boolean mayRead(long entry) {
    return names.hasKeys(names.header(entry).tenant())
        ? scan.values().mayRead(names.fullPath(entry))
        : scan.isAuthoritative();
  }

  private static boolean isServed(ExposedValues.Status status) {
    return status.state() == ExposedValues.State.SERVED;
  }

  private Status served(String path, String detail, List<ExposedValues.Status> found) {
    List<ExposedValues.Status> served = found.stream().filter(SecretStatus::isServed).toList();
    long version = served.stream().mapToLong(ExposedValues.Status::version).max().orElseThrow();
    // Key names are part of a secret's content.
    List<String> keys = !scan.values().mayRead(path) || served.stream().anyMatch(each -> each.keys().isEmpty())
        ? List.of()
        : served.stream().flatMap(each -> each.keys().stream()).distinct().sorted().toList();
    SecretState secret = stateOf(path);
    Optional<RotationRule> rule = rule(path)
        .filter(each -> keys.isEmpty() || !Collections.disjoint(keys, SecretEvidence.managedKeys(each)));
    SortedMap<String, String> managed = secret.managedKeys(path);
    List<String> commands;
    if (rule.isPresent()) {
      commands = rotationCommands(path);
    } else {
      Set<String> exposed = keys.isEmpty() ? keysOfCurrentVersion(path, secret) : Set.copyOf(keys);
      commands = Stream.concat(
          managed.entrySet().stream().filter(key -> exposed.isEmpty() || exposed.contains(key.getKey()))
              .map(Map.Entry::getValue).filter(source -> !source.equals(path)).distinct()
              .flatMap(source -> rotationCommands(source).stream()),
          patchCommand(path, exposed, managed.keySet()).stream()).toList();
    }
    String synced = secret.attributes().type() == SecretType.KUBERNETES
        ? "; it is synced to Kubernetes, whose readers are unknown"
        : "";
    return Status.of(State.EXPOSED, path, detail + (keys.isEmpty() ? "" : "; exposed: " + String.join(", ", keys))
        + (version == secret.currentVersionNumber() ? "" : "; its credential is not revoked") + synced, commands)
        .withVersion(version, keys);
  }

  private Set<String> keysOfCurrentVersion(String path, SecretState secret) {
    return scan.values().mayRead(path)
        ? secret.version(VersionSelection.CURRENT, 0)
            .flatMap(version -> scan.values().sensitiveKeys(version.stored().sequence())).orElse(Set.of())
        : Set.of();
  }

  private static Optional<String> patchCommand(String path, Set<String> exposed, Set<String> managed) {
    List<String> keys = exposed.isEmpty()
        ? managed.isEmpty() ? List.of("KEY") : List.of()
        : exposed.stream().filter(key -> !managed.contains(key)).sorted().toList();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of("spike secret patch " + ShellWord.of(path)
            + keys.stream().map(key -> " " + ShellWord.of(key) + "=@FILE").collect(Collectors.joining()));
  }

  private List<String> rotationCommands(String path) {
    String rotate = "spike secret rotate " + ShellWord.of(path) + " --revoke";
    SecretState secret = stateOf(path);
    if (secret.currentVersionNumber() != 0) {
      return List.of(rotate);
    }
    // A rule needs a current version.
    return List.of(secret.versions(VersionSelection.CURRENT).stream().anyMatch(SecretState.Version::isRestorable)
        ? "spike secret undelete " + ShellWord.of(path)
        : "spike secret put " + ShellWord.of(path) + rule(path).map(RotationRule::credentialKeys).orElse(List.of())
            .stream().map(key -> " " + ShellWord.of(key) + "=@FILE").collect(Collectors.joining()),
        rotate);
  }

  private Status changed(Item item, String path, String detail, List<ExposedValues.Status> found) {
    if (found.stream().anyMatch(each -> each.state() == ExposedValues.State.UNKNOWN)) {
      return Status.of(State.UNKNOWN, path, detail + ", which is destroyed, so it cannot be compared or searched for;"
          + " make sure that this secret and its copies no longer have the value, and revoke it at its provider",
          List.of(scan.resolveCommand(item)));
    }
    return Status.of(State.REPLACED, path, detail + (stateOf(path).currentVersionNumber() == 0
        ? "; now deleted"
        : "; now changed") + "; revoke the old value at its provider", List.of());
  }

  private Evidence revoked(List<SecretEvidence.Revocation> revocations) {
    long entry = revocations.stream().mapToLong(SecretEvidence.Revocation::entry).max().orElseThrow();
    return new Evidence("the rotation controller verified that the target refuses the old credential",
        names.timeOf(entry), 0, entry);
  }

  private Optional<RotationRule> rule(String path) {
    return stateOf(path).metadata().rotation().map(StoredRotation::rule);
  }

  private SecretState stateOf(String path) {
    TenantPath at = TenantPath.parse(path);
    return scan.services().metadata().latest().secret(scan.store().tenants().number(at.tenant()).orElseThrow(),
        at.path());
  }

  private static String origin(Item item) {
    Set<String> operations = item.finding.operations();
    if (operations.isEmpty()) {
      return "leaked in";
    }
    return operations.contains(Operation.SECRET_GET.auditName())
        ? "it read"
        : operations.contains(Operation.TENANT_EXPORT.auditName()) ? "it exported" : "it wrote";
  }

  private String versions(NavigableSet<Long> entries) {
    List<Long> numbers = entries.stream().map(entry -> names.header(entry).version()).toList();
    if (numbers.size() > MAX_LISTED_VERSIONS) {
      return numbers.size() + " versions up to " + numbers.getLast();
    }
    return (numbers.size() == 1 ? "version " : "versions ")
        + numbers.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
