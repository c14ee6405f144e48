package io.spike.cli;

/** The trust domain of the cluster that commands connect to. */
public final class HomeDomain {

  private HomeDomain() {}

  /** Reads it from the environment or the development cluster in use. */
  public static String of(Console console) throws CommandException {
    return ConnectionConfig.rolesFor(console).trustDomain();
  }
}
