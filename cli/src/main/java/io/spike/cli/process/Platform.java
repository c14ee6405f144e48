package io.spike.cli.process;

/** The operating system. The CLI also runs where there is no {@code /proc}, such as on macOS. */
public final class Platform {

  public static final boolean LINUX = System.getProperty("os.name", "").equals("Linux");

  private Platform() {}
}
