package io.spike.cli.importing.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the subset of HCL that Vault policies use, and its JSON form. Repeated keys are kept, because Vault applies them all. */
final class VaultPolicyParser {

  private static final Pattern TOKEN = Pattern.compile(
      "\\s+|#[^\\n]*|//[^\\n]*|/\\*.*?\\*/|(\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|[\\w.-]+|[{}\\[\\]=:,])",
      Pattern.DOTALL);
  private static final int MAX_DEPTH = 32;

  private final List<String> tokens = new ArrayList<>();
  private int tokenIndex;

  sealed interface Value {}

  record Text(String text) implements Value {}

  record Array(List<Value> elements) implements Value {}

  record Block(List<Field> fields) implements Value {}

  /** {@code a "b" {...}} is the field {@code a} with a block that has the one field {@code b}. */
  record Field(String key, Value value) {}

  private VaultPolicyParser(String text) {
    Matcher matcher = TOKEN.matcher(text);
    for (int end = 0; end < text.length(); end = matcher.end()) {
      if (!matcher.region(end, text.length()).lookingAt()) {
        throw new IllegalArgumentException("unexpected character");
      }
      if (matcher.group(1) != null) {
        tokens.add(matcher.group(1));
      }
    }
  }

  /** The top-level fields; throws {@link IllegalArgumentException} for any other syntax. */
  static List<Field> parse(String policy) {
    VaultPolicyParser parser = new VaultPolicyParser(
        policy.stripLeading().startsWith("{") ? policy : "{" + policy + "\n}");
    if (parser.parseValue(0) instanceof Block block && parser.tokenIndex == parser.tokens.size()) {
      return block.fields;
    }
    throw new IllegalArgumentException("text after the policy");
  }

  private Value parseValue(int depth) {
    if (accept("{")) {
      List<Field> fields = new ArrayList<>();
      while (!accept("}")) {
        fields.add(parseField(depth + 1));
        accept(",");
      }
      return new Block(fields);
    }
    if (depth < MAX_DEPTH && accept("[")) {
      List<Value> elements = new ArrayList<>();
      while (!accept("]")) {
        elements.add(parseValue(depth + 1));
        accept(",");
      }
      return new Array(elements);
    }
    return new Text(parseText());
  }

  private Field parseField(int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("nested too deeply");
    }
    String key = parseText();
    boolean hasValue = accept("=") || accept(":") || isNext("{");
    return new Field(key, hasValue ? parseValue(depth) : new Block(List.of(parseField(depth + 1))));
  }

  private String parseText() {
    if (tokenIndex == tokens.size() || "{}[]=:,".contains(tokens.get(tokenIndex))) {
      throw new IllegalArgumentException("a name or string is missing");
    }
    String token = tokens.get(tokenIndex++);
    try {
      return token.startsWith("\"") ? RawJson.parse(token.getBytes(UTF_8)).text() : token;
    } catch (BadMessageException e) {
      throw new IllegalArgumentException("unsupported escape", e);
    }
  }

  private boolean isNext(String token) {
    return tokenIndex < tokens.size() && tokens.get(tokenIndex).equals(token);
  }

  private boolean accept(String token) {
    boolean found = isNext(token);
    tokenIndex += found ? 1 : 0;
    return found;
  }
}
