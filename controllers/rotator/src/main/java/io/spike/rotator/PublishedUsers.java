package io.spike.rotator;

import io.spike.api.DerivedKey;
import io.spike.api.RotationRule;
import io.spike.client.SpikeClient;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the login names in the readable versions of a secret and of its derived keys. */
final class PublishedUsers {

  /** The user of a URL, or of a connection string with named parameters. */
  private static final Pattern USER = Pattern
      .compile("(?i)//([^:/@]+):[^@]*@|\\b(?:user(?:name| id)?|uid)=([^\\s&;]+)");

  private PublishedUsers() {}

  static Set<String> find(SpikeClient spike, String path, Optional<RotationRule> rule) {
    String userKey = rule.map(RotationRule::userKey).orElse("username");
    Set<String> names = new HashSet<>(history(spike, path, userKey));
    for (DerivedKey key : rule.map(RotationRule::derivedKeys).orElse(List.of())) {
      for (String value : history(spike, key.fullPath(path), key.key())) {
        if (key.sourceKeys().equals(List.of(userKey))) {
          names.add(value);
        }
        USER.matcher(value).results().forEach(found -> names.add(found.group(found.group(1) == null ? 2 : 1)));
      }
    }
    return names;
  }

  private static List<String> history(SpikeClient spike, String path, String key) {
    SecretVersions versions = new SecretVersions(spike, path);
    return versions.all().stream().flatMap(version -> versions.valuesOf(version.number()).stream())
        .map(values -> values.get(key)).toList();
  }
}
