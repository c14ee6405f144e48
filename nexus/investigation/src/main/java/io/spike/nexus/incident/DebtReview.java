package io.spike.nexus.incident;

import io.spike.api.Incident;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.Position;
import io.spike.api.SecretUse;
import io.spike.nexus.access.Operation;
import io.spike.nexus.inspect.query.AuditGapId;
import io.spike.store.incident.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What incidents add to one run of an exposure report, and what they have settled. Thread-safe. */
final class DebtReview {

  static final DebtReview NONE = new DebtReview();

  private static final Position NO_POSITION = new Position(0, 0);

  /** A version whose item is resolved, in an incident that covers the paths under {@code root}. */
  private record Resolved(String root, boolean isAccepted, String actor) {}

  /** An identity knows values of the secret at {@code path} from a version of that or another secret. */
  private record Knowledge(String path, String actor, SecretUse.Source source) {}

  private final Map<Knowledge, UnacceptedKeys> unaccepted = new HashMap<>();
  /** By path and identity. */
  private final Map<List<String>, SecretUse> rows = new LinkedHashMap<>();
  private final List<String> openIncidents = new ArrayList<>();
  private final Map<SecretUse.Source, Set<Resolved>> resolved = new HashMap<>();
  private final Set<String> settledGaps = new HashSet<>();
  /** The paths that earlier pages have listed, alone and with each identity. */
  private final Set<List<String>> listed = ConcurrentHashMap.newKeySet();

  private DebtReview() {}

  static DebtReview of(Stream<IncidentScan.Result> scans, EntryNames names, boolean coversAllTenants) {
    DebtReview review = new DebtReview();
    scans.forEach(scan -> {
      if (scan.summary().isOpen()) {
        review.openIncidents.add(scan.summary().id());
      }
      boolean hasAccess = !scan.incident()
          .items(Finding.Kind.LOGIN, Finding.Kind.SVID, Finding.Kind.SECRET_IDS, Finding.Kind.TOKENS).stream()
          .allMatch(Item::isResolved);
      Map<String, UnacceptedKeys> unaccepted = UnacceptedKeys.of(scan);
      scan.items().forEach((id, item) -> {
        Finding finding = scan.incident().item(id).orElseThrow().finding;
        if (item.state() == State.EXPOSED) {
          SecretUse row = row(scan.summary(), item, finding, hasAccess);
          UnacceptedKeys keys = unaccepted.get(row.path());
          if (keys != null) {
            review.addUnaccepted(item, finding, keys, names);
          }
          (keys == null ? Optional.of(row) : keys.narrow(row))
              .ifPresent(left -> review.rows.putIfAbsent(List.of(left.path(), left.actor()), left));
        } else if (item.state() == State.RESOLVED && item.isSecret() && names.hasKeys(finding.tenant())) {
          review.settle(scan.incident().id, item, finding, names, coversAllTenants);
        }
      });
    });
    return review;
  }

  /** Leaves its arguments unchanged, so that they can be used again. */
  static DebtReview merge(List<DebtReview> reviews) {
    DebtReview all = new DebtReview();
    for (DebtReview review : reviews) {
      review.rows.forEach(all.rows::putIfAbsent);
      review.resolved
          .forEach((version, its) -> all.resolved.computeIfAbsent(version, _ -> new HashSet<>()).addAll(its));
      all.unaccepted.putAll(review.unaccepted);
      all.openIncidents.addAll(review.openIncidents);
      all.settledGaps.addAll(review.settledGaps);
    }
    return all;
  }

  private void addUnaccepted(IncidentItem item, Finding finding, UnacceptedKeys keys, EntryNames names) {
    Stream.concat(finding.entries().stream(), finding.copies().stream().map(Finding.Copy::source))
        .filter(entry -> names.hasKeys(names.header(entry).tenant()))
        .map(entry -> new SecretUse.Source(names.fullPath(entry), names.header(entry).version()))
        .forEach(source -> unaccepted.put(new Knowledge(item.name(), item.actor(), source), keys));
  }

  private void settle(IncidentId incident, IncidentItem item, Finding finding, EntryNames names,
      boolean coversAllTenants) {
    Resolved resolution = new Resolved(incident.scope() == null ? "" : "tenants/" + incident.tenantName() + "/",
        item.basis().equals(IncidentItem.ACCEPTED), item.actor());
    LongStream.concat(finding.entries().stream().mapToLong(entry -> entry),
        finding.copies().stream().mapToLong(Finding.Copy::holder))
        .forEach(entry -> resolved
            .computeIfAbsent(new SecretUse.Source(item.name(), names.header(entry).version()), _ -> new HashSet<>())
            .add(resolution));
    // A revoked value is harmless wherever it is. One that is only accepted may have copies that a pilot cannot see.
    if (!resolution.isAccepted || incident.scope() == null || !coversAllTenants) {
      finding.entries().forEach(entry -> settledGaps.add(AuditGapId.ofRemovedValue(entry)));
    }
  }

  private static SecretUse row(Incident incident, IncidentItem item, Finding finding, boolean hasAccess) {
    Instant opened = Objects.requireNonNull(incident.opened()).time();
    boolean isSecret = item.isSecret();
    return new SecretUse(isSecret ? item.name() : "incident:" + incident.id() + "/" + item.kind() + "/" + item.name(),
        item.actor().isEmpty() && !Set.of("path", "value").contains(incident.subjectType())
            ? incident.subject()
            : item.actor(),
        !finding.operations().equals(Set.of(Operation.SECRET_PUT.auditName())), false, item.version(), item.count(),
        Objects.requireNonNullElse(item.first(), opened), Objects.requireNonNullElse(item.last(), opened), "",
        NO_POSITION, SecretUse.State.CURRENT, hasAccess,
        item.keys().isEmpty() ? null : new SecretUse.Carried(item.version(), item.keys().size(), item.keys(), false),
        "",
        null, incident.id());
  }

  /** Whether an incident has decided what the report can only assume, or has accepted that this identity knows the value. */
  boolean isSettled(SecretUse use) {
    boolean isAssumed = use.carried() != null && use.carried().assumed();
    return Stream.of(new SecretUse.Source(use.path(), use.version()), use.source()).filter(Objects::nonNull)
        .flatMap(version -> resolved.getOrDefault(version, Set.of()).stream())
        .anyMatch(
            each -> use.path().startsWith(each.root) && (each.isAccepted ? use.actor().equals(each.actor) : isAssumed));
  }

  /** The row without the credentials that an incident has accepted for its identity; empty if it has no others. */
  Optional<SecretUse> withoutAccepted(SecretUse use) {
    UnacceptedKeys keys = unaccepted.get(new Knowledge(use.path(), use.actor(),
        Objects.requireNonNullElse(use.source(), new SecretUse.Source(use.path(), use.version()))));
    return keys == null ? Optional.of(use) : keys.narrow(use);
  }

  boolean isSettled(String gapId) {
    return settledGaps.contains(gapId);
  }

  /** Returns a page's rows; on the last page, with the exposed items that no page has shown. */
  List<SecretUse> complete(List<SecretUse> page, boolean isLast) {
    if (rows.isEmpty()) {
      return page;
    }
    page.stream().filter(use -> use.state() == SecretUse.State.CURRENT).forEach(use -> {
      listed.add(List.of(use.path(), use.actor()));
      listed.add(List.of(use.path(), ""));
    });

    return !isLast
        ? page
        : Stream
            .concat(page.stream(),
                rows.entrySet().stream().filter(row -> !listed.contains(row.getKey())).map(Map.Entry::getValue))
            .toList();
  }

  List<String> openIncidents() {
    return openIncidents;
  }
}
