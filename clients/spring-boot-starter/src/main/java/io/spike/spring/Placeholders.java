package io.spike.spring;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/** Keeps Spring from treating part of a password as a placeholder. */
final class Placeholders {

  private Placeholders() {}

  /** Escapes each placeholder prefix that has a closing brace. Spring leaves the others alone, backslash included. */
  static String escape(String text) {
    Deque<Integer> open = new ArrayDeque<>();
    BitSet closed = new BitSet();
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '{') {
        open.push(i);
      } else if (text.charAt(i) == '}' && !open.isEmpty()) {
        closed.set(open.pop());
      }
    }
    StringBuilder escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '$' && closed.get(i + 1)) {
        escaped.append('\\');
      }
      escaped.append(text.charAt(i));
    }
    return escaped.toString();
  }
}
