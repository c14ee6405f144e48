package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.store.incident.Finding;
import io.spike.store.incident.IncidentChange.SubjectType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the values that are not followed as credentials, so that a person can check and mark them. */
record UnlistedValues(ScanContext scan) {

  private static final int MAX_NAMES = 20;

  /** Of an exposed secret in which nothing looks like a credential; otherwise none. */
  List<CredentialPlace> placesIn(Item secret) {
    long entry = secret.secretEntry();
    VersionFields fields = fieldsOf(entry)
        .filter(each -> !each.hasUnlistedValues() && each.all().stream().noneMatch(each::isCredential))
        .orElse(null);
    if (fields == null) {
      return List.of();
    }
    String path = scan.names().fullPath(entry);
    long version = scan.names().header(entry).version();
    List<CredentialPlace> doubtful = doubtful(fields).map(field -> Credential.placeOf(path, version, field)).toList();
    return !doubtful.isEmpty()
        ? doubtful
        : fields.names().stream().limit(MAX_NAMES).map(each -> new CredentialPlace(path, version, each.key(),
            each.name().equals(each.key()) ? "" : each.name(), each.name(), 0, 0, 0, false, true)).toList();
  }

  /** Whether a secret's row stands only for settings. */
  boolean isSetting(Item secret, IncidentItem row) {
    return secret.kind() == Finding.Kind.SECRET && scan.opening().type() != SubjectType.VALUE
        && (row.basis().equals(IncidentItem.EVIDENCE) || !row.places().isEmpty())
        && secret.finding.entries().stream()
            .allMatch(entry -> fieldsOf(entry).filter(VersionFields::isLikeSettings).isPresent())
        && new SecretRemedies(scan).managedKeys(row.name()).isEmpty();
  }

  /** Some doubtful values have no row, such as the words of a line, which no mark could cover alone. */
  Optional<String> noteAbout(CredentialReview review) {
    List<String> names = scan.incident().items(Finding.Kind.SECRET).stream().filter(review::covers)
        .flatMap(item -> item.finding.entries().stream())
        .flatMap(entry -> fieldsOf(entry).stream().flatMap(UnlistedValues::doubtful)
            .filter(field -> !review.hasRow(entry, field))
            .map(field -> scan.names().fullPath(entry) + "#" + field.name()))
        .distinct().sorted().toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of("these values look like settings and have no row; check that none is a weak password: "
            + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
            + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : ""));
  }

  private static Stream<ValueField> doubtful(VersionFields fields) {
    return fields.all().stream().filter(field -> !field.isMarked() && !fields.isCredential(field));
  }

  private Optional<VersionFields> fieldsOf(long entry) {
    return scan.maySeeCredentials(entry)
        ? scan.values().fieldsOf(entry).filter(VersionFields::isComplete)
        : Optional.empty();
  }
}
