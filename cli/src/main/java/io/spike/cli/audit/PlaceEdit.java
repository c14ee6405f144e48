package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.cli.rewrite.Location;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a replacement does with one place. Not thread-safe. */
final class PlaceEdit {

  final PlannedPlace planned;
  private final String json;
  private @Nullable Location location;
  private @Nullable Location user;
  private String newUser = "";
  private String obstacle = "";

  /** @param isSelected whether a person has named it */
  PlaceEdit(PlannedPlace planned, SecretTexts texts, boolean isSelected) {
    this.planned = planned;
    if (planned.managed())
      skip("a rotation rule writes this key; use 'spike incident rotate'");
    skip(planned.refusal());
    json = isWritable() ? texts.read(place()).orElse("") : "";
    if (json.isEmpty())
      skip("you cannot read version " + place().version());
    location = isWritable() ? texts.locate(planned).orElse(null) : null;
    if (location == null)
      skip("it is no single value of a known format; change it with 'spike secret patch'");
    if (!planned.doubts().isEmpty() && !isSelected)
      requireSelection(String.join("; ", planned.doubts()));
  }

  CredentialPlace place() {
    return planned.place();
  }

  boolean isWritable() {
    return obstacle.isEmpty();
  }

  /** The first reason stays. */
  void skip(String reason) {
    if (isWritable())
      obstacle = reason;
  }

  void requireSelection(String doubt) {
    skip(doubt + "; to write it anyway, add " + PlaceSelection.argumentFor(place()));
  }

  Optional<String> oldValue() {
    return Optional.ofNullable(location).flatMap(at -> at.read(json));
  }

  Optional<String> decodedOldValue() {
    return Optional.ofNullable(location).flatMap(at -> at.insideBase64().read(json));
  }

  boolean repeatsPrefix(String value) {
    return location != null && location.repeatsPrefix(json, value);
  }

  /** The server also matches other encodings of the value. */
  void expect(String old) {
    if (location == null || oldValue().filter(old::equals).isPresent())
      return;
    if (decodedOldValue().filter(old::equals).isPresent())
      location = location.insideBase64();
    else
      skip("it has the value in another encoding; change it with 'spike secret patch'");
  }

  void changeUser(RotatedValue rotated) {
    if (location == null || !rotated.changesUser() || location.findUser(json, rotated.newUser()).isPresent())
      return;
    user = location.findUser(json, rotated.oldUser()).orElse(null);
    newUser = rotated.newUser();
    if (user == null)
      skip("the rule has switched users, and the old user name is not beside this password; change both with"
          + " 'spike secret patch', or derive them with 'spike secret rotation set --derive'");
  }

  /** Returns {@code edited} itself, and skips the place, if the result would not parse back. */
  String applyTo(String edited, String value) {
    Optional<String> result = Objects.requireNonNull(location).write(edited, value)
        .flatMap(text -> user == null ? Optional.of(text) : user.write(text, newUser));
    if (result.isEmpty())
      skip("its format has no safe way to write the new value's characters; change it with 'spike secret patch'");
    return result.orElse(edited);
  }

  /** The place, with its syntax or with why it is skipped. */
  String describe() {
    return place().label() + (isWritable()
        ? " (" + Objects.requireNonNull(location).describe() + (user == null ? "" : ", and the user name") + ")"
        : ": " + obstacle);
  }
}
