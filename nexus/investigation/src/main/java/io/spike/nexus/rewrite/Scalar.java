package io.spike.nexus.rewrite;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** One value that a {@link Syntax} has found in a text. Immutable. */
final class Scalar {

  /** The names of what contains it, and then its own. */
  final List<String> path;
  /** Its range in the text, without quotes. */
  final int from;
  final int to;
  final String value;
  private final String written;
  private final int quoteLength;
  private final Quoting quoting;

  /** The range includes any quotes. */
  Scalar(List<String> path, String text, int start, int end, boolean isQuoted, Quoting quoting) {
    this.path = List.copyOf(path);
    this.quoteLength = isQuoted ? 1 : 0;
    this.from = start + quoteLength;
    this.to = end - quoteLength;
    this.quoting = quoting;
    this.written = text.substring(from, to);
    this.value = decode(written);
  }

  static Scalar ofGroup(String name, String text, MatchResult match, int group, Quoting quoting) {
    return new Scalar(List.of(name), text, match.start(group), match.end(group), false, quoting);
  }

  private String decode(String text) {
    return quoting.escapes.matcher(text).replaceAll(each -> Matcher.quoteReplacement(quoting.unescape(each.group())));
  }

  boolean hasEscapes() {
    return !written.equals(value);
  }

  /** Converts an index of the text to one of the value. */
  int indexInValue(int index) {
    return decode(written.substring(0, index - from)).length();
  }

  private int indexInText(int index) {
    int shifted = index;
    for (Matcher escape = quoting.escapes.matcher(written); escape.find() && escape.start() < shifted;) {
      shifted += escape.group().length() - quoting.unescape(escape.group()).length();
    }
    return from + shifted;
  }

  /** The edits of the text that should have the effect of an edit of the value, smallest first. */
  Stream<Edit> encode(Edit edit) {
    String whole = edit.applyTo(value);
    // Other quotes would change whether a variable in the rest is expanded.
    boolean mayRequote = quoting == Quoting.BASE64
        || !new Edit(edit.from(), edit.to(), "").applyTo(value).contains("$");
    // A shell does not unescape line breaks, so literal ones stay literal.
    boolean hasLiteralLines = quoting == Quoting.ENV_DOUBLE && written.contains("\n");
    return Stream.concat(
        quoting.escape(edit.replacement(), whole).map(text -> hasLiteralLines ? edit.replacement() : text)
            .map(text -> new Edit(indexInText(edit.from()), indexInText(edit.to()), text)).stream(),
        quoting.requote(whole).filter(_ -> mayRequote)
            .map(text -> new Edit(from - quoteLength, to + quoteLength, text)).stream());
  }
}
