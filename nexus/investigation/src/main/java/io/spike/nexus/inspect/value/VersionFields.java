package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ByteRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The single values in a version, with their names and non-secret marks. Not thread-safe. */
public final class VersionFields {

  /** Nobody replaces more than this one by one. */
  private static final int MAX_FIELDS = 1000;
  private static final Set<String> GENERAL_NAMES = Set.of("value", "key", "data", "id");

  /** Whoever marks such a name does not mean a token in every address of that name. */
  private static final Set<String> ADDRESS_NAMES = Set.of("url", "uri", "endpoint", "host", "server", "address");

  private final KeyedHash hash;
  private final Set<String> marks;
  private final Map<List<Integer>, ValueField> byPosition = new LinkedHashMap<>();
  private final Map<Long, Set<ValueField>> byMatch = new HashMap<>();
  private final Map<String, Integer> members = new HashMap<>();
  private final Set<Name> names = new LinkedHashSet<>();
  private int strings;
  private boolean hasMark;
  private boolean hasUnlistedValues;
  private boolean isComplete = true;
  private boolean countsDoubtful;

  /** A name of any value, also of a setting, under a top-level key. */
  public record Name(String key, String name) {}

  VersionFields(KeyedHash hash, Set<String> marks) {
    this.hash = hash;
    this.marks = marks;
  }

  /** The fields of one string. */
  final class OfString {

    private final Map<Text.Term, List<ValueField>> byTerm = new HashMap<>();
    private final List<ValueField> all = new ArrayList<>();

    /** Records a term's hash. Returns the mark that covers the term, if there is one. */
    Optional<String> addTerm(Text.Term term, long phrase) {
      return add(byTerm.getOrDefault(term, List.of()), phrase, term.sensitivity());
    }

    /** The same for the whole string. */
    Optional<String> addWhole(VersionValues.Whole whole) {
      return add(all, whole.hash(), whole.sensitivity());
    }

    private Optional<String> add(List<ValueField> fields, long match, Sensitivity sensitivity) {
      if (!fields.isEmpty()) {
        byMatch.computeIfAbsent(match, _ -> new LinkedHashSet<>()).addAll(fields);
      }
      List<ValueField> deciding = fields.stream().filter(field -> !field.isDoubtful() || !sensitivity.isSensitive())
          .toList();
      return deciding.stream().allMatch(ValueField::isMarked)
          ? deciding.stream().map(ValueField::name).filter(marks::contains).findFirst()
          : Optional.empty();
    }
  }

  /** Call it for each string and number, in order. */
  OfString add(String key, String name, ValueScanner scanner, Sensitivity sensitivity) {
    int member = members.merge(key, 1, Integer::sum) - 1;
    Text text = scanner.texts().getFirst();
    List<TermTree.Field> found = new TermTree(text).fields;
    Map<Slice, Long> fieldsPerName = found.stream()
        .collect(Collectors.groupingBy(field -> field.context().named(), Collectors.counting()));
    OfString added = new OfString();
    for (TermTree.Field each : found) {
      ValueField field = describe(each, new Name(key, name), member,
          each.context().name() == null ? found.size() : fieldsPerName.getOrDefault(each.context().named(), 0L));
      isComplete &= byPosition.putIfAbsent(field.position(), field) == null;
      added.all.add(field);
      Stream.concat(each.terms().stream(), each.context().containers().stream())
          .forEach(term -> added.byTerm.computeIfAbsent(term, _ -> new ArrayList<>()).add(field));
    }
    strings++;
    addNames(key, name, text);
    if (!marks.contains(key)) {
      hasUnlistedValues |= scanner.hasBareLines();
      isComplete &= scanner.isComplete()
          && (!sensitivity.isSensitive() || added.all.stream().anyMatch(field -> !field.isDoubtful()));
    }
    hasMark |= marks.contains(key) || added.all.stream().anyMatch(ValueField::isMarked);
    return added;
  }

  private void addNames(String key, String name, Text text) {
    boolean isFile = text.content.contains("\n") || text.content.charAt(0) == '{';
    for (String each : isFile ? text.labels.stream().map(label -> textOf(label.name())).toList() : List.of(name)) {
      hasMark |= marks.contains(each);
      if (names.size() < MAX_FIELDS && !mayBeToken(each)) {
        names.add(new Name(key, each));
      }
    }
  }

  private ValueField describe(TermTree.Field field, Name outer, int member, long fieldsUnderName) {
    Slice label = field.context().name();
    String given = label == null ? outer.name : textOf(label);
    String name = mayBeToken(given) ? outer.key : given;
    List<Slice> levels = Stream.concat(field.context().encodings().stream(), Stream.of(field.range())).toList();
    boolean fillsName = fieldsUnderName == 1 && field.fillsName();
    boolean isInUrl = isUrlPassword(field.range())
        || (!fillsName && field.sensitivity().isSensitive() && ADDRESS_NAMES.contains(name.toLowerCase(Locale.ROOT)));
    hasUnlistedValues |= isInUrl && marks.contains(outer.key);
    ValueField.Naming naming = isInUrl || fieldsUnderName > 1 || !name.equals(given)
        ? ValueField.Naming.SHARED
        : namingOf(field, name, fillsName);
    boolean isNested = levels.size() > 1 && field.range().length() < field.range().bytes.length;
    return new ValueField(outer.key, name, naming,
        Stream.concat(Stream.of(strings), levels.stream().map(level -> level.from)).toList(),
        new ValueField.Range(member, levels.getFirst().from, levels.getFirst().length(), isNested),
        field.forms().stream().map(Text.Term::range).map(form -> hash.of(form.bytes, form.from, form.to))
            .collect(Collectors.toSet()),
        !field.sensitivity().isSensitive(), marks.contains(outer.key) || (marks.contains(name) && !isInUrl),
        field.forms().stream().allMatch(form -> form.sensitivity() == Sensitivity.DISTINCTIVE),
        levels.stream().map(level -> new ByteRange(level.from, level.length())).toList());
  }

  /** In a map from API keys to their owners, the name is the secret. */
  private static boolean mayBeToken(String name) {
    Slice word = new Slice(name.getBytes(UTF_8));
    return Shapes.isRandom(word) && (word.hasAny(ByteSet.DIGITS) || Names.ofField(word) == NameKind.OTHER);
  }

  private static boolean isUrlPassword(Slice field) {
    Slice text = new Slice(field.bytes);
    return text.at(field.from - 1) == ':' && text.at(field.to) == '@';
  }

  private static ValueField.Naming namingOf(TermTree.Field field, String name, boolean fillsName) {
    if (fillsName) {
      return Names.ofKey(name, name) == NameKind.CREDENTIAL || GENERAL_NAMES.contains(name.toLowerCase(Locale.ROOT))
          ? ValueField.Naming.GENERAL
          : ValueField.Naming.SPECIFIC;
    }
    return field.context().named().contains("\n")
        ? ValueField.Naming.SHARED
        : ValueField.Naming.PART;
  }

  private static String textOf(Slice name) {
    return new String(name.bytes, name.from, name.length(), UTF_8);
  }

  /** For a version that has nothing else that could be secret. */
  void countDoubtful() {
    countsDoubtful = true;
  }

  public Collection<ValueField> all() {
    return Collections.unmodifiableCollection(byPosition.values());
  }

  public Optional<ValueField> at(List<Integer> position) {
    return Optional.ofNullable(byPosition.get(position));
  }

  /** The fields that are known to whoever knows a {@link ValueMatch#matches matching} value. */
  public Set<ValueField> matching(long match) {
    return byMatch.getOrDefault(match, Set.of());
  }

  public boolean isCredential(ValueField field) {
    return !field.isMarked() && (countsDoubtful || !field.isDoubtful());
  }

  /** Whether it counts as a setting only because the version has a credential. It could be a weak password. */
  public boolean isSettingBesideCredential(ValueField field) {
    return !field.isMarked() && !countsDoubtful && field.isDoubtful()
        && (field.naming() == ValueField.Naming.SPECIFIC || field.naming() == ValueField.Naming.GENERAL);
  }

  /** Whether it has a line without a name, or a URL with a credential under a marked key. */
  public boolean hasUnlistedValues() {
    return hasUnlistedValues;
  }

  public List<Name> names() {
    return List.copyOf(names);
  }

  /** Whether the fields stand for everything in the version that looks secret. */
  public boolean isComplete() {
    return isComplete && byPosition.size() <= MAX_FIELDS;
  }

  /** Whether nothing in it gives a sign of a credential. A name such as {@code value} could hide a PIN. */
  public boolean isLikeSettings() {
    return isComplete() && !hasUnlistedValues && all().stream().allMatch(ValueField::isLikeSetting)
        && names.stream().noneMatch(each -> GENERAL_NAMES.contains(each.name().toLowerCase(Locale.ROOT)));
  }

  /** Whether a person has marked some of it, and the rest are recognized settings. */
  public boolean hasOnlyMarkedValues() {
    return hasMark && isComplete && !hasUnlistedValues && all().stream().allMatch(ValueField::isMarked);
  }
}
