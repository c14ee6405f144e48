package io.spike.api.config;

import org.jspecify.annotations.Nullable;

/** One server setting. Servers list theirs as an enum. */
public interface Option {

  /** The environment variable, and the name in a file. */
  String variable();

  /** The flag, two hyphens included. */
  String flag();

  /** The default value; null if there is none. */
  @Nullable
  String fallback();
}
