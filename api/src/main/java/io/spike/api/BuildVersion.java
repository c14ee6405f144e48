package io.spike.api;

/** The version of this software, as shown in responses and by {@code spike version}. */
public final class BuildVersion {

  /** Without a snapshot suffix; a test checks that it matches the project's version. */
  public static final String CURRENT = "0.5.0";

  private BuildVersion() {}
}
