package io.spike.nexus.incident;

import io.spike.nexus.inspect.value.ValueField;
import io.spike.store.incident.Finding;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds since when a place has had a credential. A new line in a secret that already had it is a new place. */
record PlaceHistory(EntryNames names, CredentialIndex index) {

  /** @param isExact false if the version before it is removed, and may have had the credential too */
  record Arrival(long entry, boolean isExact) {}

  List<ValueField> fieldsIn(Credential credential, long entry) {
    return index.fieldsOf(entry).stream().flatMap(fields -> fields.all().stream()).filter(credential::isValueOf)
        .toList();
  }

  Arrival arrivalOf(Occurrence occurrence) {
    long since = occurrence.entry();
    ValueField field = occurrence.field();
    Secret secret = names.secretAt(occurrence.place().path()).orElse(null);
    if (field == null || secret == null) {
      return new Arrival(since, false);
    }
    Credential credential = occurrence.credential();
    long count = countLike(field, credential, since);
    for (long number = occurrence.place().version() - 1; number > 0; number--) {
      Long earlier = secret.version(number).map(Secret.Version::sequence).filter(names::hasValue).orElse(null);
      if (earlier == null) {
        return new Arrival(recordedBefore(credential, since), false);
      }
      if (countLike(field, credential, earlier) < count) {
        break;
      }
      since = earlier;
    }
    return new Arrival(since, true);
  }

  private long countLike(ValueField field, Credential credential, long entry) {
    return fieldsIn(credential, entry).stream()
        .filter(each -> each.key().equals(field.key()) && each.name().equals(field.name())).count();
  }

  /** References have no names, so they vouch for a secret's places only while their number has not grown. */
  private long recordedBefore(Credential credential, long oldestKept) {
    Finding finding = credential.item.finding;
    long secret = names.secretOf(oldestKept);
    TreeMap<Long, Long> counts = finding.references().stream().filter(each -> !each.position().isEmpty())
        .map(Finding.Reference::entry)
        .filter(entry -> entry < oldestKept && entry > finding.absentAt() && names.secretOf(entry) == secret)
        .collect(Collectors.groupingBy(entry -> entry, TreeMap::new, Collectors.counting()));
    long since = oldestKept;
    long later = fieldsIn(credential, oldestKept).stream().filter(field -> !field.isMarked()).count();
    for (Map.Entry<Long, Long> earlier : counts.descendingMap().entrySet()) {
      if (earlier.getValue() < later) {
        break;
      }
      since = earlier.getKey();
      later = earlier.getValue();
    }
    return since;
  }

  /** Adds references to the version in which it arrived, which outlast that version. */
  void recordArrival(Occurrence occurrence) {
    long entry = arrivalOf(occurrence).entry();
    fieldsIn(occurrence.credential(), entry).stream().filter(field -> !field.isMarked())
        .forEach(field -> index.addOccurrence(occurrence.credential(), entry, field));
  }
}
