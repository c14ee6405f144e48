package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.Rotation;
import io.spike.cli.rewrite.Location;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a rule has published in place of a credential.
 *
 * @param source the rule's key, in a version that had the credential
 * @param newUser differs from {@code oldUser} if the rule has switched to its other user
 */
record RotatedValue(PlannedPlace source, String value, String oldUser, String newUser) {

  /** One for each rule that had the credential and has since finished a rotation. */
  static List<RotatedValue> findAll(SpikeClient client, ReplacementPlan plan, SecretTexts texts) {
    return plan.former().stream().filter(PlannedPlace::managed)
        .flatMap(source -> client.rotations().get(source.place().path())
            .flatMap(rotation -> find(source, rotation, texts)).stream())
        .toList();
  }

  private static Optional<RotatedValue> find(PlannedPlace source, Rotation rotation, SecretTexts texts) {
    CredentialPlace place = source.place();
    if (!rotation.rule().keys().contains(place.key()) || rotation.version() <= place.version()
        || rotation.completed() < rotation.requested())
      return Optional.empty();
    Location user = Location.ofKey(rotation.rule().userKey());
    Function<Optional<String>, String> userIn = json -> rotation.rule().target().isEmpty()
        ? ""
        : json.flatMap(user::read).orElse("");
    Optional<String> published = texts.read(place.path(), rotation.version());
    return published.flatMap(Location.ofKey(place.key())::read)
        .map(value -> new RotatedValue(source, value, userIn.apply(texts.read(place)), userIn.apply(published)));
  }

  boolean changesUser() {
    return !oldUser.equals(newUser);
  }

  @Override
  public String toString() {
    return "RotatedValue[" + source.place().label() + "]";
  }
}
