package io.spike.nexus.inspect.value;

/** What the name in front of a value says about it. */
enum NameKind {
  /** Such as {@code password}. */
  CREDENTIAL,
  /** Such as {@code port}. */
  SETTING,
  /** Such as {@code client_id}, whose value looks random without being secret. */
  PUBLIC,
  /** Any other name. */
  OTHER,
  /** Like {@link #OTHER}, but someone encoded the value, so it is presumed to be sensitive. */
  ENCODED,
  /** The value is a word of a text. */
  NONE
}
