package io.spike.nexus.rewrite;

/** Replaces a range of a text. */
record Edit(int from, int to, String replacement) {

  String applyTo(String text) {
    return text.substring(0, from) + replacement + text.substring(to);
  }

  @Override
  public String toString() {
    return "Edit[" + from + ", " + to + "]";
  }
}
