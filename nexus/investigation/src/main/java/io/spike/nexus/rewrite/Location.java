package io.spike.nexus.rewrite;

import io.spike.api.ByteRange;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The way to one value inside a secret's JSON, such as the password of a URL in a line of a key's text. Immutable. */
public final class Location {

  private static final Pattern USER_NAME = Pattern.compile("(?i).*(?:user(?:[ _.-]?(?:name|id))?|login|uid|role) *");

  private final List<Step> steps;

  private Location(List<Step> steps) {
    this.steps = steps;
  }

  /** Empty unless the ranges of a place select exactly one value of a known syntax. */
  public static Optional<Location> find(String json, String key, long member, List<ByteRange> ranges) {
    List<Scalar> all = JsonScalars.parse(json);
    return all.stream().filter(each -> each.path.getFirst().equals(key)).skip(member).findFirst()
        .flatMap(each -> Locator.locate(List.of(Step.to(each, all, Syntax.JSON, "")), each.value, ranges))
        .map(Location::new);
  }

  public static Location ofKey(String key) {
    return new Location(List.of(new Step(Syntax.JSON, "", List.of(key), 0)));
  }

  public static boolean isPemBlock(String value) {
    return Syntax.PEM_BLOCK.matcher(value).matches();
  }

  /** The text that this value encodes. */
  public Location insideBase64() {
    return branch(steps.size(), new Step(Syntax.BASE64, "", List.of(""), 0));
  }

  /** The URL that this value is a part of. */
  public Optional<Location> enclosingUrl() {
    return urlDepth().map(depth -> new Location(steps.subList(0, depth)));
  }

  /** The way to this value from the text of that URL. */
  public Optional<Location> withinUrl() {
    return urlDepth().map(depth -> new Location(steps.subList(depth, steps.size())));
  }

  private Optional<Integer> urlDepth() {
    return IntStream.range(0, steps.size()).filter(depth -> steps.get(depth).syntax() == Syntax.URL).boxed()
        .findFirst();
  }

  private Location branch(int depth, Step last) {
    return new Location(Stream.concat(steps.stream().limit(depth), Stream.of(last)).toList());
  }

  /** Such as "dotenv, url password". Has nothing of the secret's text. */
  public String describe() {
    return steps.size() == 1
        ? "whole value"
        : steps.stream().skip(1).map(Location::describe).collect(Collectors.joining(", "));
  }

  private static String describe(Step step) {
    if (step.syntax() != Syntax.URL)
      return step.syntax().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return switch (step.path().getLast()) {
      case "user", "password" -> "url " + step.path().getLast();
      case "/" -> "url path segment";
      default -> "url parameter";
    };
  }

  /** The decoded value, without surrounding white space and with Unix line endings. */
  public Optional<String> read(String json) {
    return textAt(steps.size(), json).map(text -> text.strip().replace("\r\n", "\n"));
  }

  /** Whether a new value starts with the {@code user:} or {@code Bearer} that stays before it. */
  public boolean repeatsPrefix(String json, String value) {
    Step last = steps.getLast();
    return (last.syntax() == Syntax.LOGIN || last.syntax() == Syntax.AUTHORIZATION) && textAt(steps.size() - 1, json)
        .flatMap(text -> last.find(last.parse(text)).map(old -> text.substring(0, old.from)))
        .filter(prefix -> !prefix.isEmpty() && value.startsWith(prefix)).isPresent();
  }

  /** Whether a new value is a whole assignment to this value's name, or a whole encoded login. */
  public boolean isGivenWithSurroundings(String value) {
    Step last = steps.getLast();
    if (last.syntax() == Syntax.LOGIN && steps.get(steps.size() - 2).syntax() == Syntax.BASE64)
      return steps.get(steps.size() - 2).parse(value).stream()
          .anyMatch(decoded -> decoded.value.matches("[!-9;-~]++:[ -~]++"));
    String name = last.path().getLast().strip();
    return name.length() > 1
        && Pattern.compile("(?i)(?:^|[; ])" + Pattern.quote(name) + " *+=[^=]").matcher(value).find();
  }

  private Optional<String> textAt(int depth, String json) {
    Optional<String> text = Optional.of(json);
    for (Step step : steps.subList(0, depth)) {
      text = text.map(step::parse).flatMap(step::find).map(scalar -> scalar.value);
    }
    return text;
  }

  /** The changed JSON; empty unless each level parses back with only this value changed. */
  public Optional<String> write(String json, String value) {
    return edit(0, json, value).map(edit -> edit.applyTo(json));
  }

  private Optional<Edit> edit(int depth, String text, String value) {
    if (depth == steps.size()) {
      int from = text.length() - text.stripLeading().length();
      return Optional.of(new Edit(from, from + text.strip().length(),
          text.contains("\r\n") ? value.replace("\n", "\r\n") : value));
    }
    Step step = steps.get(depth);
    List<Scalar> before = step.parse(text);
    return step.find(before).flatMap(target -> edit(depth + 1, target.value, value).flatMap(inner -> {
      var expected = before.stream()
          .map(each -> Map.entry(each.path, each.from == target.from ? inner.applyTo(each.value) : each.value))
          .toList();
      return target.encode(inner).filter(edit -> expected
          .equals(step.parse(edit.applyTo(text)).stream().map(each -> Map.entry(each.path, each.value)).toList()))
          .findFirst();
    }));
  }

  /** The user name that belongs to this password: the one beside it whose name is most like its own, if that is {@code user}. */
  public Optional<Location> findUser(String json, String user) {
    int depth = steps.size() - (steps.getLast().syntax().isEncoding() ? 2 : 1);
    Step own = steps.get(depth);
    List<Scalar> all = textAt(depth, json).map(own::parse).orElse(List.of());
    TreeMap<Integer, List<Scalar>> byCommonPrefix = all.stream()
        .filter(each -> parentOf(each.path).equals(parentOf(own.path()))
            && USER_NAME.matcher(each.path.getLast()).matches())
        .collect(Collectors.groupingBy(
            each -> Arrays.mismatch(each.path.getLast().toCharArray(), own.path().getLast().toCharArray()),
            TreeMap::new,
            Collectors.toList()));
    return Optional.ofNullable(byCommonPrefix.lastEntry()).map(Map.Entry::getValue)
        .filter(closest -> closest.size() == 1 && closest.getFirst().value.equals(user))
        .map(closest -> branch(depth, Step.to(closest.getFirst(), all, own.syntax(), own.textName())));
  }

  private static List<String> parentOf(List<String> path) {
    return path.subList(0, path.size() - 1);
  }
}
