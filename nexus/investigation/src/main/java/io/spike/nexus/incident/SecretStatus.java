package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.SecretType;
import io.spike.nexus.access.Operation;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.SecretState;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells whether the values that the subject knows are still served, replaced or verifiably revoked. */
final class SecretStatus {

  private static final int MAX_LISTED_VERSIONS = 4;

  private final ScanContext scan;
  private final EntryNames names;
  private final SecretEvidence evidence;
  private final SecretRemedies remedies;

  SecretStatus(ScanContext scan, SecretEvidence evidence) {
    this.scan = scan;
    this.names = scan.names();
    this.evidence = evidence;
    this.remedies = new SecretRemedies(scan);
  }

  Status ofSecret(Item item) {
    NavigableSet<Long> known = item.finding.entries();
    String path = names.fullPath(known.first());
    List<ExposedValues.Status> found = known.stream().map(scan.values()::statusOf).toList();
    String detail = origin(item) + " " + versions(known) + offlineCopy(item);
    if (found.stream().anyMatch(SecretStatus::isServed)) {
      return served(path, detail, found);
    }
    long newest = names.header(known.last()).version();
    List<SecretEvidence.Revocation> revocations = known.stream().map(evidence::revocationOf).toList();
    if (revocations.stream().anyMatch(SecretEvidence.Revocation::isDoubtful) && remedies.rule(path).isPresent()) {
      return Status.of(State.EXPOSED, path, detail + ", and reported on its rotation, so that is no evidence",
          remedies.rotationCommands(path)).withVersion(newest, List.of());
    }
    if (known.stream().allMatch(scan.values()::hasOnlyMarkedValues) && remedies.managedKeys(path).isEmpty()) {
      List<String> marked = scan.values().fieldsOf(known.last()).stream().flatMap(fields -> fields.names().stream())
          .flatMap(each -> Stream.of(each.key(), each.name())).toList();
      return Status.resolved(path, detail, new MarkHistory(scan.store()).evidenceFor(path, marked, scan.now()))
          .withVersion(newest, List.of());
    }
    Set<String> doubtful = known.stream().flatMap(entry -> scan.values().doubtfulKeys(entry).stream())
        .collect(Collectors.toCollection(TreeSet::new));
    revocations.forEach(each -> doubtful.removeAll(each.managedKeys()));
    Iterator<Long> entries = known.iterator();
    if (doubtful.isEmpty()
        && revocations.stream().allMatch(each -> each.covers(scan.values().sensitiveKeys(entries.next())))) {
      return Status.resolved(path, detail + atTargets(revocations), revoked(revocations)).withVersion(newest,
          List.of());
    }
    return changed(item, path, detail, found).withVersion(newest, List.of()).withAdvice(
        doubtful.isEmpty() || !scan.values().mayRead(path)
            ? ""
            : "; check that these keys are not credentials: " + String.join(", ", doubtful));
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
      Status served = served(path, detail, found);
      boolean isCertain = IntStream.range(0, copies.size())
          .anyMatch(i -> isServed(found.get(i)) && scan.isKnown(copies.get(i).source()));
      return isCertain
          ? served
          : Status.of(State.UNKNOWN, path, "may be " + detail + ", which follows a removed version; replace the value,"
              + " or confirm that it is newer", served.commands()).withVersion(served.version(), served.keys());
    }
    if (scan.isAuthoritative() && copies.size() < item.finding.copies().size()) {
      return hidden(item);
    }
    long version = names.header(first.holder()).version();
    List<SecretEvidence.Revocation> own = copies.stream().map(copy -> evidence.revocationOf(copy.holder())).toList();
    if (own.stream().anyMatch(SecretEvidence.Revocation::isDoubtful) && remedies.rule(path).isPresent()) {
      return Status.of(State.EXPOSED, path,
          detail + "; " + scan.subjectName() + " reported on this rotation, so that is no evidence",
          remedies.rotationCommands(path)).withVersion(version, List.of());
    }
    Iterator<Finding.Copy> revokedCopies = copies.iterator();
    if (own.stream().allMatch(each -> each.covers(copiedKeys(revokedCopies.next())))) {
      return Status.resolved(path, detail + atTargets(own), revoked(own)).withVersion(version, List.of());
    }
    // A copy that a person made may be the same password of another user or server.
    List<Optional<Evidence>> ofSources = copies.stream().map(copy -> scan.incident()
        .item(Item.newFinding(Kind.SECRET, names.header(copy.source())).id()).flatMap(Item::evidence)
        .filter(_ -> isDerived(path, copy))).toList();
    return (ofSources.stream().allMatch(Optional::isPresent)
        ? Status.resolved(path, detail, ofSources.getLast().orElseThrow())
        : changed(item, path, detail, found)).withVersion(version, List.of());
  }

  /** Whether a rule's credential keeps the item exposed, so that no decision on a value can resolve it. */
  boolean needsRotation(Item item) {
    List<Long> versions = item.kind() == Kind.SECRET
        ? List.copyOf(item.finding.entries())
        : item.finding.copies().stream().map(Finding.Copy::holder).toList();
    Stream<Long> sources = item.kind() == Kind.SECRET
        ? versions.stream()
        : visibleCopies(item).stream().map(Finding.Copy::source);
    return !remedies.managedKeys(names.fullPath(item.secretEntry())).isEmpty()
        && (sources.anyMatch(scan.values()::hasLiveCredential)
            || versions.stream().map(evidence::revocationOf).anyMatch(SecretEvidence.Revocation::isDoubtful));
  }

  private Optional<Set<String>> copiedKeys(Finding.Copy copy) {
    return scan.values().copiedKeys(copy.source(), copy.holder());
  }

  /** Whether the source's rule wrote it. */
  private boolean isDerived(String path, Finding.Copy copy) {
    String source = names.fullPath(copy.source());
    long version = names.header(copy.source()).version();
    Set<String> derived = remedies.derivedKeys(source, path).filter(each -> each.version() <= version)
        .map(each -> each.key().key()).collect(Collectors.toSet());
    return copiedKeys(copy).filter(keys -> !keys.isEmpty() && derived.containsAll(keys)).isPresent();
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
    SecretState secret = remedies.stateOf(path);
    String synced = secret.attributes().type() == SecretType.KUBERNETES
        ? "; it is synced to Kubernetes, whose readers are unknown"
        : "";
    return Status.of(State.EXPOSED, path, detail + (keys.isEmpty() ? "" : "; exposed: " + String.join(", ", keys))
        + (version == secret.fallbackVersionNumber() ? "" : "; its credential is not revoked") + synced,
        remedies.commandsFor(path, keys))
        .withVersion(version, keys);
  }

  private Status changed(Item item, String path, String detail, List<ExposedValues.Status> found) {
    if (found.stream().anyMatch(each -> each.state() == ExposedValues.State.UNKNOWN)) {
      return Status.of(State.UNKNOWN, path, detail + ", which is destroyed, so it cannot be compared or searched for;"
          + " make sure that this secret and its copies no longer have the value, and revoke it at its provider",
          List.of(scan.resolveCommand(item)));
    }
    SecretState secret = remedies.stateOf(path);
    String advice = secret.managedKeys(path).isEmpty()
        ? ""
        : "; a rotation revokes only its own users, so run 'spike rotator check' to see whether an original database user"
            + " can still log in";
    return Status.of(State.REPLACED, path, detail + (secret.fallbackVersionNumber() == 0
        ? "; now deleted"
        : "; now changed") + "; revoke the old value at its provider" + advice, List.of());
  }

  /** Not part of the evidence, because that is stored and must name nothing inside a tenant. */
  private static String atTargets(List<SecretEvidence.Revocation> revocations) {
    return revocations.stream().map(SecretEvidence.Revocation::target).distinct()
        .collect(Collectors.joining(" and ", ", now revoked at target ", ""));
  }

  private Evidence revoked(List<SecretEvidence.Revocation> revocations) {
    long entry = revocations.stream().mapToLong(SecretEvidence.Revocation::entry).max().orElseThrow();
    return new Evidence(
        "the rotation controller verified that its target, which had accepted the old credential, refuses it",
        names.timeOf(entry), 0, entry);
  }

  private String origin(Item item) {
    Set<String> operations = item.finding.operations();
    if (operations.isEmpty()) {
      return "leaked in";
    }
    return scan.actorName(item) + (operations.contains(Operation.SECRET_GET.auditName())
        ? " read"
        : operations.contains(Operation.TENANT_EXPORT.auditName()) ? " exported" : " wrote");
  }

  private String offlineCopy(Item item) {
    long until = item.finding.keptUntil();
    return until == 0
        ? ""
        : (until > scan.now() ? " and keeps" : " and kept") + " an offline copy until "
            + Clocks.instant(until).truncatedTo(ChronoUnit.SECONDS);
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
