package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.text.ShellWord;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The places that a person has selected despite the plan's doubts. */
record PlaceSelection(List<String> names) {

  static final String PLACE = "--place";

  static Flag flag() {
    return Flag.value("PLACE", "also write this doubtful place: PATH, PATH#KEY or PATH#KEY:NAME", PLACE).repeatable();
  }

  static PlaceSelection of(ParsedArguments parsed) {
    return new PlaceSelection(parsed.values(PLACE));
  }

  static String argumentFor(String label) {
    return PLACE + " " + ShellWord.of(label);
  }

  /** Pass former places too, so that a command can be repeated. */
  void requireAmong(List<CredentialPlace> places) throws CommandException {
    for (String name : names) {
      if (places.stream().noneMatch(place -> place.hasName(name)))
        throw CommandException
            .usage(PLACE + ": '" + name + "' has no such credential; 'spike incident get' lists the places.");
    }
  }
}
