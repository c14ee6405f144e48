package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashSet;
import java.util.Set;

/** Lists the pieces of a value that may be a token or a secret ID, for a caller that can test them exactly. */
public final class CredentialCandidates {
  /** SPIKE accepts no shorter token or secret ID. */
  private static final int MIN_LENGTH = 16;
  private static final ByteSet LINE_ENDS = ByteSet.of("\r\n");
  private static final ByteSet ASSIGNMENTS = ByteSet.of("=:");
  private static final ByteSet PADDING = ByteSet.WHITESPACE.with("\"'");

  private final Set<String> found = new LinkedHashSet<>();

  private CredentialCandidates() {}

  /** Includes decoded pieces. Strings cannot be wiped. */
  public static Set<String> in(String key, String name, byte[] value) {
    CredentialCandidates candidates = new CredentialCandidates();
    try (ValueScanner scanner = new ValueScanner()) {
      scanner.scan(value, Names.ofKey(key, name));
      scanner.texts().forEach(candidates::addPiecesOf);
    }
    return candidates.found;
  }

  private void addPiecesOf(Text text) {
    Slice all = text.content;
    add(all.strip(ByteSet.WHITESPACE));
    for (Text.Term term : text.terms) {
      add(term.range());
      add(term.range().strip(Words.SEPARATORS));
    }
    for (int at = Words.nextStart(all, all.from); at < all.to; at = Words.nextStart(all, Words.end(all, at))) {
      add(all.range(at, Words.end(all, at)));
    }
    // A custom secret ID can contain any punctuation.
    for (int at = all.from; at < all.to; at = all.find(LINE_ENDS, at) + 1) {
      Slice line = all.range(at, all.find(LINE_ENDS, at));
      add(line.range(Math.min(line.to, line.find(ASSIGNMENTS, line.from) + 1), line.to).strip(PADDING));
    }
  }

  private void add(Slice piece) {
    if (piece.length() >= MIN_LENGTH) {
      found.add(new String(piece.bytes, piece.from, piece.length(), UTF_8));
    }
  }
}
