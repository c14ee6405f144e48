package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.RewritePlan;
import io.spike.api.RewritePlanRequest;
import io.spike.nexus.incident.NewValue.RejectedException;
import io.spike.nexus.secret.RecordedReads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the places of a {@link ReplacementPlan} into one new version for each secret. For one request; not thread-safe. */
final class Replacement {

  private static final String CHANGED = "the secret has changed since the plan";

  private final RewritePlanRequest request;
  private final RecordedReads texts;
  private final UnaryOperator<String> knownAs;
  private final List<PlaceEdit> edits;
  private final List<PlaceEdit> former;
  private final List<RotatedValue> rotations;
  /** Empty if no place shows it. */
  private final String oldValue;
  private List<RewritePlan.Edit> rulesInDoubt = List.of();
  private String source = "";
  private String credential = "";

  /** @param knownAs finds the name of the incident's credential that has a value; empty if none does */
  Replacement(RewritePlanRequest request, ReplacementPlan plan, RecordedReads texts, SecretRemedies remedies,
      UnaryOperator<String> knownAs) {
    this.request = request;
    this.texts = texts;
    this.knownAs = knownAs;
    this.edits = new ArrayList<>(
        plan.places().stream().map(each -> edit(each, !each.managed() && each.refusal().isEmpty())).toList());
    this.former = plan.former().stream().map(each -> edit(each, true)).toList();
    this.rotations = plan.former().stream().flatMap(each -> RotatedValue.find(each, remedies, texts).stream()).toList();
    this.oldValue = findOldValue();
    edits.forEach(each -> each.expect(oldValue));
  }

  /** A read makes the caller a holder of the secret, so it is avoided where nothing may be written. */
  private PlaceEdit edit(PlannedPlace planned, boolean needsText) {
    CredentialPlace place = planned.place();
    return new PlaceEdit(planned, needsText ? texts.read(place.path(), place.version()).orElse("") : "",
        isSelected(planned));
  }

  private boolean isSelected(PlannedPlace planned) {
    return request.places().stream().anyMatch(planned.place()::hasName);
  }

  /** An encoding is longer than its value. A value that looks like base64 is one only if some place has it decoded. */
  private String findOldValue() {
    Set<String> seen = edits.stream().flatMap(each -> each.oldValue().stream()).collect(Collectors.toSet());
    Stream<PlaceEdit> trusted = writable().findAny().isPresent()
        || former.stream().anyMatch(each -> each.oldValue().isPresent())
            ? writable()
            : edits.stream();
    return Stream
        .concat(trusted.flatMap(each -> each.decodedOldValue().filter(seen::contains).or(each::oldValue).stream()),
            former.stream().flatMap(each -> each.oldValue().stream()))
        .min(Comparator.comparingInt(String::length)).orElse("");
  }

  private Stream<PlaceEdit> writable() {
    return edits.stream().filter(PlaceEdit::isWritable);
  }

  RewritePlan plan() {
    try {
      if (!request.rotated() && request.value().isEmpty() && request.reviewed().isEmpty()) {
        return describe("", false, List.of());
      }
      String text = request.rotated() ? followRule() : check(NewValue.normalize(request.value()));
      return describe("", false, request.reviewed().isEmpty() ? List.of() : write(text));
    } catch (RejectedException e) {
      return describe(e.reason, e.isConflict, List.of());
    }
  }

  private RewritePlan describe(String rejection, boolean isConflict, List<RewritePlan.Write> writes) {
    return new RewritePlan(edits.stream().map(PlaceEdit::describe).toList(),
        former.stream().map(PlaceEdit::place).toList(), rulesInDoubt, source, rejection, isConflict, writes);
  }

  /** Whoever plants the old value under a rule of their own would otherwise know the copies' new one. */
  private String followRule() throws RejectedException {
    List<RotatedValue> selected = rotations.stream().filter(each -> isSelected(each.source())).toList();
    List<RotatedValue> trusted = selected.isEmpty()
        ? rotations.stream().filter(each -> each.source().doubts().isEmpty()).toList()
        : selected;
    if (rotations.isEmpty()) {
      throw new RejectedException("its rule has not finished a rotation; retry once it has", false);
    }
    if (trusted.size() != 1) {
      rulesInDoubt = rotations.stream().map(RotatedValue::source)
          .map(each -> new RewritePlan.Edit(each.place().label(), each, "", "", String.join("; ", each.doubts())))
          .toList();
      throw new RejectedException("confirm the rule to follow", false);
    }
    RotatedValue rotated = trusted.getFirst();
    source = rotated.source().place().label();
    if (!rotated.source().refusal().isEmpty()) {
      throw new RejectedException(source + " has the new value, and " + rotated.source().refusal(), false);
    }
    if (!knownAs.apply(rotated.value()).isEmpty()) {
      throw new RejectedException("the rule's new value is exposed too; end the subject's access, and rotate again",
          false);
    }
    edits.forEach(each -> each.changeUser(rotated));
    credential = rotated.value();
    return credential;
  }

  /** Checks a given value against the old one, and against what an earlier run has written. Returns the text to write. */
  private String check(String given) throws RejectedException {
    credential = given;
    String text = given.contains("://") && !given.contains("\n") && !oldValue.contains("://") ? takeUrl(given) : given;
    if (!oldValue.isEmpty()) {
      NewValue.requireReplacementFor(oldValue, credential);
    }
    if (edits.stream().anyMatch(each -> each.repeatsPrefix(credential))) {
      throw NewValue.rejected("repeats a prefix that stays, such as 'USER:' or 'Bearer'; give only the part after it");
    }
    if (edits.stream().flatMap(each -> each.location().stream())
        .anyMatch(at -> at.isGivenWithSurroundings(credential) && !at.isGivenWithSurroundings(oldValue))) {
      throw NewValue
          .rejected("is a whole line, connection string or encoded login; give only the password or token in it");
    }
    String name = knownAs.apply(credential);
    if (!name.isEmpty()) {
      throw NewValue.rejected("is in this incident too, as " + name + "; create a new one at its provider");
    }
    rotations.stream().filter(each -> each.value().equals(text)).findFirst()
        .ifPresent(rotated -> edits.forEach(each -> each.changeUser(rotated)));
    Map<Boolean, List<PlaceEdit>> byMatch = former.stream()
        .filter(each -> !valuesNowAt(each).isEmpty() && !valuesNowAt(each).contains(oldValue))
        .collect(Collectors.groupingBy(each -> valuesNowAt(each).contains(credential)));
    List<PlaceEdit> different = byMatch.get(false);
    if (different != null) {
      String doubt = different.getFirst().place().label() + " already has a different new value";
      if (edits.isEmpty() && !byMatch.containsKey(true)) {
        throw new RejectedException(doubt + "; to correct that, roll the secret back first", true);
      }
      edits.forEach(each -> each.requireSelection(doubt));
    }
    return text;
  }

  /**
   * Finds the credential in a URL, and returns the text to write. Another user or host belongs to the new credential, so
   * it must neither be dropped, nor reach some places and not others.
   */
  private String takeUrl(String url) throws RejectedException {
    List<PlaceEdit> inUrls = Stream.concat(edits.stream(), former.stream())
        .filter(each -> each.credentialIn(url).isPresent()).toList();
    if (inUrls.isEmpty()) {
      throw NewValue.rejected("is a URL, but no URL of that form has the old one; give only the password or token");
    }
    Optional<PlaceEdit> alike = inUrls.stream().filter(each -> each.differsOnlyInCredential(url)).findFirst();
    credential = alike.orElse(inUrls.getFirst()).credentialIn(url).orElseThrow();
    if (alike.isPresent()) {
      return credential;
    }
    Optional<String> stored = inUrls.getFirst().url();
    if (!edits.stream().allMatch(each -> each.url().equals(stored))) {
      throw NewValue
          .rejected("differs from the stored URL in more than the credential, and not all places have that URL;"
              + " give only the password or token, or edit the secrets yourself");
    }
    if (url.contains(oldValue) && !credential.equals(oldValue)) {
      throw NewValue.rejected("still has the old one; create a new one at its provider");
    }
    edits.forEach(PlaceEdit::replaceWholeUrl);
    return url;
  }

  /** As it is written and, if it is base64, decoded. */
  private List<String> valuesNowAt(PlaceEdit earlier) {
    return earlier.location().stream().flatMap(at -> Stream.of(at, at.insideBase64()))
        .flatMap(at -> texts.read(earlier.place().path(), 0).flatMap(at::read).stream()).toList();
  }

  private List<RewritePlan.Write> write(String text) {
    skipUnreviewed();
    List<RewritePlan.Write> writes = new ArrayList<>();
    writable().collect(Collectors.groupingBy(each -> each.place().path(), TreeMap::new, Collectors.toList()))
        .forEach((path, inSecret) -> {
          long version = inSecret.getFirst().place().version();
          String json = texts.read(path, version).orElse("");
          for (PlaceEdit edit : inSecret) {
            json = edit.applyTo(json, text);
          }
          if (inSecret.stream().anyMatch(PlaceEdit::isWritable)) {
            writes.add(new RewritePlan.Write(path, version, json));
          }
        });
    return writes;
  }

  /** Also lists the reviewed places that are gone, unless an earlier attempt has written them. */
  private void skipUnreviewed() {
    writable().filter(now -> request.reviewed().stream()
        .noneMatch(seen -> seen.place().equals(now.place()) && seen.doubts().containsAll(now.planned.doubts())))
        .forEach(each -> each.skip(CHANGED));
    Set<String> listed = Stream
        .concat(edits.stream(), former.stream().filter(each -> valuesNowAt(each).contains(credential)))
        .map(each -> each.place().label()).collect(Collectors.toSet());
    request.reviewed().stream().filter(seen -> !listed.contains(seen.place().label()))
        .forEach(seen -> edits.add(new PlaceEdit(
            new PlannedPlace(seen.place(), List.of(), seen.writer(), seen.readers(), List.of(), CHANGED, false), "",
            false)));
  }
}
