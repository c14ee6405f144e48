package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.text.ShellWord;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.stream.Stream;

/** The places that a person has selected despite the plan's doubts. */
record PlaceSelection(List<String> names) {

  static final String PLACE = "--place";

  static Flag flag() {
    return Flag.value("PLACE", "also write this doubtful place: PATH, PATH#KEY or PATH#KEY:NAME", PLACE).repeatable();
  }

  static PlaceSelection of(ParsedArguments parsed) {
    return new PlaceSelection(parsed.values(PLACE));
  }

  static String argumentFor(CredentialPlace place) {
    return PLACE + " " + ShellWord.of(place.label());
  }

  boolean includes(CredentialPlace place) {
    return names.stream().anyMatch(name -> isNamed(place, name));
  }

  /** Former places count, so that a command can be repeated. */
  static Stream<CredentialPlace> placesOf(ReplacementPlan plan) {
    return Stream.concat(plan.places().stream(), plan.former().stream()).map(PlannedPlace::place);
  }

  void requireAmong(List<CredentialPlace> places) throws CommandException {
    for (String name : names) {
      if (places.stream().noneMatch(place -> isNamed(place, name)))
        throw CommandException
            .usage(PLACE + ": '" + name + "' has no such credential; 'spike incident get' lists the places.");
    }
  }

  private static boolean isNamed(CredentialPlace place, String name) {
    return List.of(place.path(), place.path() + "#" + place.key(), place.label()).contains(name);
  }
}
