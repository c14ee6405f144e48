package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.text.ShellWord;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.metadata.StoredDerivedKey;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the rules that manage a secret's keys, and the commands that replace their values. */
record SecretRemedies(ScanContext scan) {

  /** @param keys the exposed ones; none if the whole version is */
  List<String> commandsFor(String path, List<String> keys) {
    SecretState secret = stateOf(path);
    Optional<RotationRule> rule = rule(path)
        .filter(each -> keys.isEmpty() || !Collections.disjoint(keys, SecretEvidence.managedKeys(each)));
    SortedMap<String, String> managed = secret.managedKeys(path);
    if (rule.isPresent()) {
      return Stream.concat(takeoverCommands(path), rotationCommands(path).stream()).toList();
    }
    Set<String> exposed = keys.isEmpty() ? keysOfCurrentVersion(path, secret) : Set.copyOf(keys);
    return Stream.concat(
        managed.entrySet().stream().filter(key -> exposed.isEmpty() || exposed.contains(key.getKey()))
            .map(Map.Entry::getValue).filter(source -> !source.equals(path)).distinct()
            .flatMap(source -> Stream.concat(takeoverCommands(source), rotationCommands(source).stream())),
        patchCommand(path, exposed, managed.keySet()).stream()).toList();
  }

  /** A derived key is written on its author's authority, so no rotation updates one that the subject added. */
  private Stream<String> takeoverCommands(String source) {
    return derivedKeys(source)
        .filter(each -> scan.incident()
            .item((each.login().isEmpty()
                ? Item.newFinding(Kind.SVID, each.author())
                : Item.newFinding(Kind.LOGIN, each.login())).id())
            .isPresent())
        .flatMap(each -> Stream.of("spike secret rotation get " + ShellWord.of(source),
            "spike secret rotation set " + ShellWord.of(source) + " --derive "
                + ShellWord.of(each.key().fullPath(source) + "#" + each.key().key() + "=TEMPLATE")));
  }

  private Set<String> keysOfCurrentVersion(String path, SecretState secret) {
    return scan.values().mayRead(path)
        ? secret.version(VersionSelection.FALLBACK, 0)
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

  List<String> rotationCommands(String path) {
    String rotate = "spike secret rotate " + ShellWord.of(path) + " --revoke";
    SecretState secret = stateOf(path);
    if (secret.currentVersionNumber() != 0) {
      return List.of(rotate);
    }
    // A rule needs a current version.
    return List.of(secret.version(VersionSelection.NEWEST, 0).filter(SecretState.Version::isRestorable).isPresent()
        ? "spike secret undelete " + ShellWord.of(path)
        : "spike secret put " + ShellWord.of(path) + rule(path).map(RotationRule::credentialKeys).orElse(List.of())
            .stream().map(key -> " " + ShellWord.of(key) + "=@FILE").collect(Collectors.joining()),
        rotate);
  }

  Stream<StoredDerivedKey> derivedKeys(String source, String path) {
    return derivedKeys(source).filter(each -> path.equals(each.key().fullPath(source)));
  }

  private Stream<StoredDerivedKey> derivedKeys(String source) {
    return stateOf(source).metadata().rotation().stream().flatMap(rotation -> rotation.derivedKeys().stream())
        .filter(StoredDerivedKey::isActive);
  }

  Optional<RotationRule> rule(String path) {
    return stateOf(path).metadata().rotation().map(StoredRotation::rule);
  }

  /** The rule that has published a newer value of this key. */
  Optional<Rotation> rotationSince(CredentialPlace place) {
    return Optional.ofNullable(stateOf(place.path()).rotation(place.path()))
        .filter(rotation -> rotation.rule().keys().contains(place.key()) && rotation.version() > place.version());
  }

  SecretState stateOf(String path) {
    TenantPath at = TenantPath.parse(path);
    return scan.states().get(path, _ -> scan.services().metadata().latest()
        .secret(scan.store().tenants().number(at.tenant()).orElseThrow(), at.path()));
  }

  /** The keys of a secret that its own rule or another one writes. */
  Set<String> managedKeys(String path) {
    Set<String> keys = new HashSet<>(stateOf(path).managedKeys(path).keySet());
    rule(path).map(SecretEvidence::managedKeys).ifPresent(keys::addAll);
    return keys;
  }
}
