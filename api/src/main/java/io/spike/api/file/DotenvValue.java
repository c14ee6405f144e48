package io.spike.api.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Writes a value so that Node's dotenv, python-dotenv and {@link DotenvParser} all read it back unchanged. The two libraries share no escape
 * for quotes, backslashes or dollar signs, so each form is used only for values that need none.
 */
public final class DotenvValue {

  /** python-dotenv expands these inside any kind of quotes. */
  private static final Pattern EXPANDED = Pattern.compile("\\$\\{[^}:]*+(?::-[^}]*+)?}");
  /** Both read a literal carriage return as a newline; only Python unescapes a double backslash. */
  private static final Pattern BREAKS_SINGLE_QUOTES = Pattern.compile("['\\r]|\\\\(?:\\\\|\\z)");
  /** Node unescapes only newlines and carriage returns, Python also the rest of C's escapes. */
  private static final Pattern BREAKS_DOUBLE_QUOTES = Pattern.compile("\"|\\\\(?:[\\\\'abfnrtv\\n\\r]|\\z)");
  /** Both trim white space, by slightly different definitions, and Node starts a comment at any number sign. */
  private static final Pattern NEEDS_QUOTES = Pattern
      .compile("[#\\n\\r\\x{2028}\\x{2029}]|\\A['\"`\\p{Z}\\p{Cc}\\x{feff}]|[\\p{Z}\\p{Cc}\\x{feff}]\\z");

  private DotenvValue() {}

  /** The text after {@code KEY=}; empty if no quoting is safe. */
  public static Optional<String> of(String value) {
    if (EXPANDED.matcher(value).find())
      return Optional.empty();
    List<String> forms = new ArrayList<>();
    if (!BREAKS_SINGLE_QUOTES.matcher(value).find())
      forms.add("'" + value + "'");
    if (!BREAKS_DOUBLE_QUOTES.matcher(value).find())
      forms.add('"' + value.replace("\n", "\\n").replace("\r", "\\r") + '"');
    if (!NEEDS_QUOTES.matcher(value).find())
      forms.add(value);
    return forms.stream().filter(form -> DotenvParser.isParsedAs(form, value)).findFirst();
  }
}
