package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.text.ShellWord;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.store.incident.Finding;
import io.spike.store.incident.IncidentChange.SubjectType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Names a credential, and says what is left to do about it. */
record CredentialStatus(ScanContext scan, CredentialIndex index) {

  /** Whether the viewer may read a version from which the subject has it. */
  boolean isVisible(Credential credential) {
    return !visibleSources(credential).isEmpty();
  }

  private List<Long> visibleSources(Credential credential) {
    Finding finding = credential.item.finding;
    return (finding.entries().isEmpty()
        ? finding.references().stream().map(Finding.Reference::entry).distinct()
        : finding.entries().stream()).filter(index::isVisible).toList();
  }

  /** The most frequent of its own names, because that of a URL says less. */
  String nameOf(Credential credential) {
    if (!isVisible(credential)) {
      return "in " + scan.names().describeTenant(credential.item.finding.tenant());
    }
    List<ValueField> fields = credential.knownFields().entrySet().stream()
        .filter(each -> index.isVisible(each.getKey().entry()))
        .map(Map.Entry::getValue).toList();
    Map<String, Long> counts = fields.stream().collect(Collectors.groupingBy(ValueField::name, Collectors.counting()));
    return fields.stream()
        .max(Comparator.comparing((ValueField field) -> field.naming().compareTo(ValueField.Naming.PART) < 0)
            .thenComparing(field -> counts.getOrDefault(field.name(), 0L)).thenComparing(field -> field.name().length())
            .thenComparing(ValueField::name))
        .map(ValueField::name)
        .orElseGet(() -> "a removed value of " + scan.names().fullPath(visibleSources(credential).getFirst()));
  }

  /** @param argument names it in commands */
  Status of(Credential credential, String name, String argument) {
    String detail = describeSource(credential);
    if (!credential.servedBy.isEmpty()) {
      String hidden = credential.servedBy.stream().map(credential.secrets::get).allMatch(index::isVisible)
          ? ""
          : "; it is in a secret that you may not read";
      return Status.of(credential.isAssumed(scan) ? State.UNKNOWN : State.EXPOSED, name, detail + hidden,
          credential.places.isEmpty() ? List.of() : commands(credential, argument));
    }
    // Whoever replaced it took it for a credential, so a later mark was meant for another value of that name.
    if (credential.item.finding.absentAt() == 0 && !credential.fields.isEmpty()
        && credential.knownFields().values().stream().allMatch(ValueField::isMarked)) {
      Map.Entry<Finding.Reference, ValueField> marked = credential.knownFields().entrySet().iterator().next();
      return Status.resolved(name, detail,
          new MarkHistory(scan.store()).evidenceFor(scan.names().fullPath(marked.getKey().entry()),
              List.of(marked.getValue().key(), marked.getValue().name()), scan.now()));
    }
    if (!Credential.wasReplaced(credential.item.finding)
        && (credential.hasUncheckedPlace || !credential.secrets.values().stream().allMatch(index::isVisible))) {
      return Status.of(State.UNKNOWN, name,
          detail + "; a secret that had it cannot be compared, so make sure that no secret"
              + " has it any more, and revoke it at its provider",
          List.of());
    }
    return Status.of(State.REPLACED, name,
        detail + describeFormerSecrets(credential)
            + (credential.hasAcceptedPlace ? "; a secret that is already resolved may still have it" : "")
            + "; revoke the old value at its provider",
        List.of());
  }

  /** Whether no place gives a sign that it is a credential, and marks resolve its row or have done so. */
  boolean isSetting(Credential credential, IncidentItem row) {
    SecretRemedies remedies = new SecretRemedies(scan);
    return scan.opening().type() != SubjectType.VALUE && !credential.fields.isEmpty()
        && credential.fields.values().stream().allMatch(ValueField::isLikeSetting) && !credential.hasUncheckedPlace
        && credential.secrets.values().stream().allMatch(index::isVisible)
        && (row.basis().equals(IncidentItem.EVIDENCE) || (row.state() == State.EXPOSED && row.places().stream()
            .noneMatch(place -> place.mark().isEmpty() || remedies.managedKeys(place.path()).contains(place.key()))));
  }

  /** Their applications must have the new value before the old one is revoked. */
  private String describeFormerSecrets(Credential credential) {
    List<String> paths = credential.secrets.values().stream().filter(index::isVisible).map(scan.names()::fullPath)
        .distinct().sorted().toList();
    return paths.size() < 2 ? "" : "; it was in " + String.join(", ", paths);
  }

  private String describeSource(Credential credential) {
    List<String> paths = visibleSources(credential).stream().map(scan.names()::fullPath).distinct().sorted().toList();
    if (paths.isEmpty()) {
      return "a credential that only an administrator who may read its secret can see";
    }
    String sources = paths.getFirst() + (paths.size() > 1 ? " and " + (paths.size() - 1) + " more" : "");
    if (credential.item.finding.entries().isEmpty()) {
      return "has leaked, and was found in " + sources;
    }
    if (credential.isAssumed(scan)) {
      return "may have been in a removed version of " + sources;
    }
    return (credential.item.finding.actor().isEmpty()
        ? "leaked from "
        : scan.actorName(credential.item) + " knows it from ")
        + sources;
  }

  private List<String> commands(Credential credential, String argument) {
    SecretRemedies remedies = new SecretRemedies(scan);
    CredentialPlace managed = credential.places.stream()
        .filter(place -> remedies.managedKeys(place.path()).contains(place.key())).findFirst().orElse(null);
    if (managed == null) {
      if (credential.fields.entrySet().stream().filter(each -> index.isVisible(each.getKey().entry()))
          .map(each -> Credential.placeOf(scan.names().fullPath(each.getKey().entry()),
              scan.names().header(each.getKey().entry()).version(), each.getValue()))
          .anyMatch(former -> remedies.rotationSince(former).isPresent())) {
        return List.of("spike incident rotate " + scan.idInCommands() + " --replace-copies");
      }
      return List.of("spike incident replace " + scan.idInCommands() + " " + ShellWord.of(argument));
    }
    // The incident's command revokes only what is known to be exposed.
    return credential.isAssumed(scan)
        ? remedies.commandsFor(managed.path(), List.of(managed.key()))
        : List.of("spike incident rotate " + scan.idInCommands());
  }
}
