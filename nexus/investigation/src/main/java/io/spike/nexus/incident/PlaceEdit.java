package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.RewritePlan;
import io.spike.nexus.rewrite.Location;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a replacement does with one place. Not thread-safe. */
final class PlaceEdit {

  final PlannedPlace planned;
  private final String json;
  private final boolean isSelected;
  private @Nullable Location location;
  private @Nullable Location user;
  private String newUser = "";
  private String obstacle = "";
  private String doubt = "";

  /**
   * @param json the text of its version; empty if that cannot be read
   * @param isSelected whether a person has named it
   */
  PlaceEdit(PlannedPlace planned, String json, boolean isSelected) {
    this.planned = planned;
    this.json = json;
    this.isSelected = isSelected;
    if (planned.managed()) {
      skip("a rotation rule writes this key; rotate its secret");
    }
    skip(planned.refusal());
    if (json.isEmpty()) {
      skip("you cannot read version " + place().version());
    }
    location = Location.find(json, place().key(), place().member(), planned.ranges()).orElse(null);
    if (location == null) {
      skip("it is no single value of a known format; edit the secret yourself");
    }
    requireSelection(String.join("; ", planned.doubts()));
  }

  CredentialPlace place() {
    return planned.place();
  }

  boolean hasObstacle() {
    return !obstacle.isEmpty();
  }

  boolean isWritable() {
    return !hasObstacle() && doubt.isEmpty();
  }

  /** The first reason stays. */
  void skip(String reason) {
    if (!hasObstacle()) {
      obstacle = reason;
    }
  }

  void requireSelection(String reason) {
    if (!isSelected && doubt.isEmpty()) {
      doubt = reason;
    }
  }

  Optional<Location> location() {
    return Optional.ofNullable(location);
  }

  Optional<String> oldValue() {
    return location().flatMap(at -> at.read(json));
  }

  Optional<String> decodedOldValue() {
    return location().flatMap(at -> at.insideBase64().read(json));
  }

  boolean repeatsPrefix(String value) {
    return location != null && location.repeatsPrefix(json, value);
  }

  /** A scan also matches other encodings of the value. */
  void expect(String old) {
    if (location == null || oldValue().filter(old::equals).isPresent()) {
      return;
    }
    if (decodedOldValue().filter(old::equals).isPresent()) {
      location = location.insideBase64();
    } else {
      skip("it has the value in another encoding; edit the secret yourself");
    }
  }

  /** The URL that has the credential. */
  Optional<String> url() {
    return location().flatMap(Location::enclosingUrl).flatMap(at -> at.read(json));
  }

  /** What another URL has in place of the credential. */
  Optional<String> credentialIn(String url) {
    return location().flatMap(Location::withinUrl).flatMap(at -> at.read(url)).filter(value -> !value.isEmpty());
  }

  boolean differsOnlyInCredential(String url) {
    return location().flatMap(Location::withinUrl).flatMap(at -> at.write(url, "x")
        .filter(given -> url().flatMap(stored -> at.write(stored, "x")).equals(Optional.of(given)))).isPresent();
  }

  void replaceWholeUrl() {
    location = location().flatMap(Location::enclosingUrl).orElse(location);
  }

  void changeUser(RotatedValue rotated) {
    if (location == null || !rotated.changesUser() || location.findUser(json, rotated.newUser()).isPresent()) {
      return;
    }
    user = location.findUser(json, rotated.oldUser()).orElse(null);
    newUser = rotated.newUser();
    if (user == null) {
      skip("the rule has switched users, and the old user name is not beside this password; change both yourself,"
          + " or make them derived keys of the rule");
    }
  }

  /** Returns {@code edited} itself, and skips the place, if the result would not parse back. */
  String applyTo(String edited, String value) {
    Optional<String> result = Objects.requireNonNull(location).write(edited, value)
        .flatMap(text -> user == null ? Optional.of(text) : user.write(text, newUser));
    if (result.isEmpty()) {
      skip("its format has no safe way to write the new value's characters; edit the secret yourself");
    }
    return result.orElse(edited);
  }

  RewritePlan.Edit describe() {
    return new RewritePlan.Edit(place().label(), planned,
        location == null || hasObstacle() ? "" : location.describe() + (user == null ? "" : ", and the user name"),
        obstacle, hasObstacle() ? "" : doubt);
  }
}
