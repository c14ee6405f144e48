package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.Rotation;
import io.spike.nexus.rewrite.Location;
import io.spike.nexus.secret.RecordedReads;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a rule has published in place of a credential.
 *
 * @param source the rule's key, in a version that had the credential
 * @param newUser differs from {@code oldUser} if the rule has switched to its other user
 */
record RotatedValue(PlannedPlace source, String value, String oldUser, String newUser) {

  /** Empty unless a rule had the credential in this place, and has since finished a rotation. */
  static Optional<RotatedValue> find(PlannedPlace source, SecretRemedies remedies, RecordedReads texts) {
    CredentialPlace place = source.place();
    Rotation rotation = remedies.rotationSince(place).filter(each -> each.completed() >= each.requested()).orElse(null);
    if (rotation == null) {
      return Optional.empty();
    }
    Location user = Location.ofKey(rotation.rule().userKey());
    Function<Optional<String>, String> userIn = json -> rotation.rule().target().isEmpty()
        ? ""
        : json.flatMap(user::read).orElse("");
    Optional<String> published = texts.read(place.path(), rotation.version());
    return published.flatMap(Location.ofKey(place.key())::read)
        .map(value -> new RotatedValue(source, value, userIn.apply(texts.read(place.path(), place.version())),
            userIn.apply(published)));
  }

  boolean changesUser() {
    return !oldUser.equals(newUser);
  }

  @Override
  public String toString() {
    return "RotatedValue[" + source.place().label() + "]";
  }
}
