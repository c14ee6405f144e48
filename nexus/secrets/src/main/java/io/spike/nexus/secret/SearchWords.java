package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The words of a search. Each must occur in a secret's path or in one of its key names, ignoring case. Immutable. */
public final class SearchWords {

  private static final int MAX_WORDS = 16;
  private static final int MAX_LENGTH = 1024;

  private final List<String> words;

  private SearchWords(List<String> words) {
    this.words = words;
  }

  /** Splits the text at white space. Without words, everything matches. */
  public static SearchWords parse(String text) throws Failure {
    if (text.length() > MAX_LENGTH) {
      throw Failure.badRequest("a search can have at most " + MAX_LENGTH + " characters; shorten it");
    }
    List<String> words = Stream.of(fold(text).split("(?U)\\s+")).filter(word -> !word.isEmpty()).toList();
    if (words.size() > MAX_WORDS) {
      throw Failure.badRequest("a search can have at most " + MAX_WORDS + " words; use fewer");
    }
    return new SearchWords(words);
  }

  /** The keys that contain a word, sorted; all keys if there are no words. */
  List<String> selectKeys(Collection<String> keys) {
    return keys.stream().filter(key -> words.isEmpty() || words.stream().anyMatch(fold(key)::contains)).sorted()
        .toList();
  }

  boolean matches(String path, List<String> keys) {
    return words.stream().allMatch(fold(path + " " + String.join(" ", keys))::contains);
  }

  /** Upper case, because the lower case of a Greek sigma depends on its position in the word. */
  private static String fold(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
