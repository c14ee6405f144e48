package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.PlannedPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.RewritePlan;
import io.spike.api.RewritePlanRequest;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.secret.RecordedReads;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the credentials of a finished scan into replacement plans. Not thread-safe. */
final class ReplacementPlanner {

  private final ScanContext scan;
  private final EntryNames names;
  private final Map<Credential, IncidentItem> rows = new LinkedHashMap<>();
  private final CredentialIndex index;
  private final PlaceHistory history;
  private final PlaceDoubts doubts;
  private final PlaceReaders readers;
  private final SecretRemedies remedies;

  /** @param credentials those that the caller may see, by ID */
  ReplacementPlanner(ScanContext scan, Map<Long, IncidentItem> credentials, Suspects suspects, PlaceReaders readers) {
    this.scan = scan;
    this.names = scan.names();
    this.index = new CredentialIndex(scan,
        credentials.keySet().stream().map(id -> scan.incident().item(id).orElseThrow()).toList());
    this.history = new PlaceHistory(names, index);
    this.doubts = new PlaceDoubts(scan, suspects, history);
    this.readers = readers;
    this.remedies = new SecretRemedies(scan);
    index.all().forEach(each -> rows.put(each, Objects.requireNonNull(credentials.get(each.item.finding.id()))));
  }

  List<ReplacementPlan> plan(ReplacementPlanRequest request) throws Exception {
    String knownAs = nameOfValue(request.value());
    List<ReplacementPlan> plans = new ArrayList<>();
    for (Map.Entry<Credential, IncidentItem> each : rows.entrySet()) {
      IncidentItem row = each.getValue();
      if (request.credential().isEmpty()
          ? isLeftByRotation(each.getKey(), row)
          : row.id().equals(request.credential())) {
        plans.add(plan(each.getKey(), row, knownAs));
      }
    }
    // The client's writes can prune the versions that show since when these secrets have had their other credentials.
    Set<String> paths = plans.stream().flatMap(plan -> plan.places().stream()).map(each -> each.place().path())
        .collect(Collectors.toSet());
    rows.forEach((credential, row) -> row.places().stream().filter(place -> paths.contains(place.path()))
        .flatMap(place -> occurrenceAt(credential, place).stream()).forEach(history::recordArrival));
    return plans;
  }

  /** Empty if the caller may see no such credential. */
  Optional<RewritePlan> rewrite(RewritePlanRequest request, RecordedReads texts) throws Exception {
    return plan(new ReplacementPlanRequest(request.id(), request.credential(), "", "")).stream()
        .filter(plan -> plan.credential().equals(request.credential())).findFirst()
        .map(plan -> new Replacement(request, plan, texts, remedies, this::nameOfValue).plan());
  }

  private String nameOfValue(String value) {
    List<ValueField> given = scan.values().fieldsOfValue(value).all().stream().filter(field -> !field.isDoubtful())
        .toList();
    return rows.entrySet().stream().filter(each -> given.stream().anyMatch(each.getKey()::isValueOf))
        .map(each -> each.getValue().name()).findFirst().orElse("");
  }

  private boolean isLeftByRotation(Credential credential, IncidentItem row) {
    return row.state() != IncidentItem.State.RESOLVED && !row.places().stream().allMatch(this::isManaged)
        && former(credential, current(credential, row)).stream().map(Occurrence::place).anyMatch(this::isRotated);
  }

  private ReplacementPlan plan(Credential credential, IncidentItem row, String knownAs) throws Exception {
    List<Occurrence> current = current(credential, row);
    Optional<String> unrotated = current.stream().map(Occurrence::place).filter(this::isRotated).findFirst()
        .map(place -> "the rule of " + place.path() + " manages this value, and has not rotated it");
    List<PlannedPlace> places = new ArrayList<>();
    for (Occurrence each : current) {
      places.add(
          describe(each, Stream.of(doubts.ofMatch(each).stream(), doubts.ofWriters(each).stream(), unrotated.stream(),
              readers.findAcceptedSecretIds(each.place().path()).stream())
              .flatMap(Function.identity()).toList()));
    }
    List<PlannedPlace> former = new ArrayList<>();
    for (Occurrence each : former(credential, current)) {
      former.add(describe(each, doubts.ofMatch(each)));
    }
    return new ReplacementPlan(row.id(), row.name(), places, former, knownAs);
  }

  /** A rule's secret also serves the older versions that it has not revoked. */
  private List<Occurrence> current(Credential credential, IncidentItem row) {
    return row.places().stream().filter(place -> !isManaged(place) || isCurrent(place))
        .flatMap(place -> occurrenceAt(credential, place).stream()).toList();
  }

  private Optional<Occurrence> occurrenceAt(Credential credential, CredentialPlace place) {
    return names.secretAt(place.path()).flatMap(secret -> secret.version(place.version())).map(Secret.Version::sequence)
        .map(entry -> new Occurrence(credential, entry, place, history.fieldsIn(credential, entry).stream()
            .filter(field -> Credential.placeOf(place.path(), place.version(), field).equals(place)).findFirst()
            .orElse(null)));
  }

  private List<Occurrence> former(Credential credential, List<Occurrence> current) {
    Map<String, Occurrence> byLabel = new TreeMap<>();
    credential.fields.forEach((reference, field) -> {
      long entry = reference.entry();
      if (index.isVisible(entry)) {
        CredentialPlace place = Credential.placeOf(names.fullPath(entry), names.header(entry).version(), field);
        byLabel.merge(place.label(), new Occurrence(credential, entry, place, field),
            (a, b) -> a.entry() > b.entry() ? a : b);
      }
    });
    current.forEach(each -> byLabel.remove(each.place().label()));
    return byLabel.values().stream().filter(each -> !isCurrent(each.place())).toList();
  }

  private boolean isCurrent(CredentialPlace place) {
    return names.secretAt(place.path()).flatMap(secret -> secret.live(0))
        .filter(each -> each.number() == place.version()).isPresent();
  }

  private boolean isManaged(CredentialPlace place) {
    return remedies.managedKeys(place.path()).contains(place.key());
  }

  private boolean isRotated(CredentialPlace place) {
    return remedies.rule(place.path()).filter(rule -> rule.keys().contains(place.key())).isPresent();
  }

  private PlannedPlace describe(Occurrence occurrence, List<String> reasons) throws Exception {
    CredentialPlace place = occurrence.place();
    ValueField field = occurrence.field();
    DecryptedDescriptor writer = names.descriptor(occurrence.entry());
    return new PlannedPlace(place, field == null ? List.of() : field.levels(),
        writer.login().isEmpty() ? writer.actor() : writer.login(), readers.list(place.path()), reasons,
        readers.findSubjectsAccess(place.path()).orElse(""), isManaged(place));
  }
}
