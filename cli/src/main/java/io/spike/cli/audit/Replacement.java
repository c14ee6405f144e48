package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Carries out a {@link ReplacementPlan}, with one write for each secret. Not thread-safe. */
final class Replacement {

  private static final String CHANGED = "the secret has changed since the plan; repeat the command";

  private final SpikeClient client;
  private final ReplacementPlan plan;
  private final PlaceSelection selection;
  private final SecretTexts texts;
  private final List<PlaceEdit> edits;
  /** Empty if no place shows it. */
  private final String oldValue;

  Replacement(SpikeClient client, ReplacementPlan plan, PlaceSelection selection, SecretTexts texts) {
    this.client = client;
    this.plan = plan;
    this.selection = selection;
    this.texts = texts;
    this.edits = plan.places().stream().map(each -> new PlaceEdit(each, texts, selection.includes(each.place())))
        .toList();
    this.oldValue = findOldValue();
    edits.forEach(each -> each.expect(oldValue));
  }

  /** An encoding is longer than its value. A value that looks like base64 is one only if some place has it decoded. */
  private String findOldValue() {
    Set<String> seen = edits.stream().flatMap(each -> each.oldValue().stream()).collect(Collectors.toSet());
    return Stream.concat(
        writable().flatMap(each -> each.decodedOldValue().filter(seen::contains).or(each::oldValue).stream()),
        plan.former().stream()
            .flatMap(each -> texts.locate(each).flatMap(at -> texts.read(each.place()).flatMap(at::read)).stream()))
        .min(Comparator.comparingInt(String::length)).orElse("");
  }

  private Stream<PlaceEdit> writable() {
    return edits.stream().filter(PlaceEdit::isWritable);
  }

  boolean hasWrites() {
    return writable().findAny().isPresent();
  }

  boolean isComplete() {
    return edits.stream().allMatch(PlaceEdit::isWritable);
  }

  void printPlan(Console console) {
    console.out().println(plan.name() + " is in " + edits.size() + (edits.size() == 1 ? " place:" : " places:"));
    for (PlaceEdit edit : edits) {
      console.out().println((edit.isWritable() ? "  replace  " : "  skip     ") + edit.describe());
      if (edit.isWritable() && !edit.planned.doubts().isEmpty())
        console.out().println("           selected, although " + String.join("; ", edit.planned.doubts()));
      console.out().println("           writer:  " + edit.planned.writer());
      console.out().println("           readers: " + String.join(", ", edit.planned.readers()));
    }
    console.out().flush();
  }

  void follow(RotatedValue rotated) {
    edits.forEach(each -> each.changeUser(rotated));
  }

  /** Checks a value that a person has given against the old one, and against what an earlier run has written. */
  void check(String value) throws CommandException {
    if (!oldValue.isEmpty())
      NewValue.requireReplacementFor(oldValue, value);
    if (edits.stream().anyMatch(each -> each.repeatsPrefix(value)))
      throw NewValue.rejected("repeats a prefix that stays, such as 'USER:' or 'Bearer'; give only the part after it");
    RotatedValue.findAll(client, plan, texts).stream().filter(each -> each.value().equals(value)).findFirst()
        .ifPresent(this::follow);
    Map<Boolean, List<PlannedPlace>> byMatch = plan.former().stream()
        .filter(each -> !valuesNowAt(each).isEmpty() && !valuesNowAt(each).contains(oldValue))
        .collect(Collectors.groupingBy(each -> valuesNowAt(each).contains(value)));
    List<PlannedPlace> different = byMatch.get(false);
    if (different == null)
      return;
    String doubt = different.getFirst().place().label() + " already has a different new value";
    if (edits.isEmpty() && !byMatch.containsKey(true))
      throw new CommandException(ExitCode.CONFLICT,
          "Nothing was changed: " + doubt + "; to correct that, use 'spike secret rollback' first.");
    writable().filter(each -> !selection.includes(each.place())).forEach(each -> each.requireSelection(doubt));
  }

  /** As it is written and, if it is base64, decoded. */
  private List<String> valuesNowAt(PlannedPlace former) {
    return texts.locate(former).stream().flatMap(at -> Stream.of(at, at.insideBase64()))
        .flatMap(at -> texts.read(former.place().path(), 0).flatMap(at::read).stream()).toList();
  }

  /** Skips the places that a newer plan no longer allows. */
  void recheck(ReplacementPlan newer) {
    for (PlaceEdit edit : edits) {
      PlannedPlace now = newer.places().stream().filter(each -> each.place().equals(edit.place())).findFirst()
          .orElse(null);
      if (now == null || !edit.planned.doubts().containsAll(now.doubts()))
        edit.skip(CHANGED);
      else
        edit.skip(now.managed() ? "a rotation rule now writes this key" : now.refusal());
    }
  }

  /** A rejected write does not stop the others. Throws if the cluster is unavailable. */
  void write(String value, Console console) {
    writable().collect(Collectors.groupingBy(each -> each.place().path(), TreeMap::new, Collectors.toList())).values()
        .forEach(inSecret -> write(inSecret, value, console));
    edits.stream().filter(each -> !each.isWritable())
        .forEach(each -> console.out().println("unchanged " + each.describe()));
  }

  private void write(List<PlaceEdit> inSecret, String value, Console console) {
    CredentialPlace secret = inSecret.getFirst().place();
    String json = texts.read(secret).orElseThrow();
    for (PlaceEdit edit : inSecret) {
      json = edit.applyTo(json, value);
    }
    if (inSecret.stream().noneMatch(PlaceEdit::isWritable))
      return;
    try {
      WriteSecretAnswer written = client.writeJson(
          new WriteJsonRequest(secret.path(), json.getBytes(UTF_8), false, OptionalLong.of(secret.version())));
      inSecret.stream().filter(PlaceEdit::isWritable)
          .forEach(each -> console.out().println("replaced " + each.describe() + " in version " + written.version()));
      console.out().flush();
      if (!written.warning().isEmpty())
        console.notice(secret.path() + ": " + written.warning());
    } catch (SpikeException e) {
      if (e.outcomeUnknown() || e.status() == 0 || e.status() >= 500) {
        console.notice("stopped at " + secret.path() + "; to resume, repeat the command with the same value");
        throw e;
      }
      inSecret.forEach(each -> each.skip(e.currentVersion().isPresent()
          ? CHANGED
          : "the write failed: " + e.getMessage()));
    }
  }
}
