package io.spike.nexus.inspect.value;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups the terms of one value into fields. A scan finds one password several times: in each encoding, in pieces, and
 * as a part of a longer text. Holds plaintext. Not thread-safe.
 */
final class TermTree {

  /** A shorter piece is more likely a part of one password than a token in a list. */
  private static final int MIN_LISTED_TOKEN = 20;
  private static final int MIN_USER = 4;
  private static final ByteSet TOKEN = Encodings.BASE64.with(".=");
  private static final ByteSet TOKEN_LIST = TOKEN.with(",;:|");
  private static final ByteSet AROUND_VALUE = ByteSet.WHITESPACE.with(Syntax.QUOTES);

  final List<Field> fields = new ArrayList<>();

  /**
   * @param forms the whole field, outermost encoding first
   * @param terms those and its pieces
   */
  record Field(Context context, List<Text.Term> forms, List<Text.Term> terms) {

    Slice range() {
      return forms.getFirst().range();
    }

    Sensitivity sensitivity() {
      return forms.getFirst().sensitivity();
    }

    /** Whether nothing else is under its name. */
    boolean fillsName() {
      return context.named.strip(AROUND_VALUE).length() <= range().length();
    }
  }

  /**
   * What surrounds a field.
   *
   * @param name null if only the value as a whole has one
   * @param named the range that has the name
   * @param encodings the ranges that were decoded to reach the field, outermost first
   * @param containers the terms that have it as a part
   */
  record Context(@Nullable Slice name, Slice named, List<Slice> encodings, List<Text.Term> containers) {}

  /** Has a name, a term or a decoded text. */
  private record Node(Text text, Slice range, @Nullable Slice name, Text.@Nullable Term term, @Nullable Text decoded,
      List<Node> children) {}

  TermTree(Text value) {
    Context context = new Context(null, value.content, List.of(), List.of());
    nodesOf(value).forEach(node -> collect(node, context));
  }

  private static List<Node> nodesOf(Text text) {
    // The sort is stable, so of equal ranges a name is outermost, and a decoded text innermost.
    List<Node> all = new ArrayList<>();
    text.labels.forEach(label -> all.add(new Node(text, label.range(), label.name(), null, null, new ArrayList<>())));
    text.terms.reversed().stream().filter(term -> term.sensitivity().isAtLeast(Sensitivity.DOUBTFUL))
        .forEach(term -> all.add(new Node(text, term.range(), null, term, null, new ArrayList<>())));
    text.decoded.stream().filter(each -> !each.text().terms.isEmpty() || !each.text().decoded.isEmpty())
        .forEach(each -> all.add(new Node(text, each.range(), null, null, each.text(), nodesOf(each.text()))));
    all.sort(Comparator.comparingInt((Node node) -> node.range.from).thenComparingInt(node -> -node.range.to));
    List<Node> roots = new ArrayList<>();
    Deque<Node> open = new ArrayDeque<>();
    for (Node node : all) {
      while (!open.isEmpty() && open.getLast().range.to < node.range.to) {
        open.removeLast();
      }
      (open.isEmpty() ? roots : open.getLast().children).add(node);
      if (node.decoded == null) {
        open.addLast(node);
      }
    }
    return roots;
  }

  private void collect(Node node, Context outer) {
    List<Text.Term> containers = outer.containers;
    if (node.term != null && !containers.contains(node.term)) {
      List<Node> forms = new ArrayList<>();
      List<Node> parts = new ArrayList<>();
      split(node, node.range, forms, parts);
      if (forms.stream().noneMatch(form -> isContainer(form, termsOf(parts)))) {
        fields.add(new Field(outer, termsOf(forms), termsOf(concat(forms, parts))));
        return;
      }
      containers = concat(containers, termsOf(forms));
    }
    Context context = new Context(node.name == null ? outer.name : node.name,
        node.name == null ? outer.named : node.range,
        node.decoded == null ? outer.encodings : concat(outer.encodings, List.of(node.range)), containers);
    node.children.forEach(child -> collect(child, context));
  }

  /** @param whole the range that a form of the field has in the node's text; null if that text is only a part */
  private static void split(Node node, @Nullable Slice whole, List<Node> forms, List<Node> parts) {
    boolean isWhole = whole != null && node.range.from <= whole.from && node.range.to >= whole.to;
    if (node.term != null) {
      (isWhole ? forms : parts).add(node);
    }
    Slice inner = !isWhole ? null : node.decoded == null ? whole : node.decoded.content.strip(ByteSet.WHITESPACE);
    node.children.forEach(child -> split(child, inner, forms, parts));
  }

  /** Whether its parts are the credentials. A generated password can look as if it had fields, but has no blanks. */
  private static boolean isContainer(Node form, List<Text.Term> parts) {
    if (form.children.isEmpty() || parts.stream().noneMatch(part -> part.sensitivity().isSensitive())) {
      return false;
    }
    Text.Term term = Objects.requireNonNull(form.term);
    Slice range = form.range;
    boolean hasBlank = range.hasAny(ByteSet.WHITESPACE);
    long tokens = parts.stream().map(Text.Term::range)
        .filter(part -> part.length() >= MIN_LISTED_TOKEN && part.skip(TOKEN, part.from) == part.to).count();
    return !term.sensitivity().isSensitive()
        || (hasBlank ? tokens > 0 : tokens > 1 && range.skip(TOKEN_LIST, range.from) == range.to)
        || form.text.content.hasAt(range.from - 1, " -p")
        || (form.text.isLogin && range.from == 0) || isUserAndPassword(range, parts)
        || (term.isComposite() && (hasBlank || range.contains("://") || range.contains("\":")));
  }

  private static boolean isUserAndPassword(Slice range, List<Text.Term> parts) {
    int colon = range.skip(ByteSet.LOWER, range.from);
    return colon - range.from >= MIN_USER && range.at(colon) == ':'
        && parts.stream().anyMatch(part -> part.range().from == colon + 1 && part.range().to == range.to);
  }

  private static List<Text.Term> termsOf(List<Node> nodes) {
    return nodes.stream().map(node -> Objects.requireNonNull(node.term)).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
