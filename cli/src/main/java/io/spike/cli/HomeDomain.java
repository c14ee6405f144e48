package io.spike.cli;

/** The trust domain of the cluster that commands connect to. */
public final class HomeDomain {

  private HomeDomain() {}

  /** As the environment has it, or the development cluster that is used. */
  public static String of(Console console) throws CommandException {
    return ConnectionConfig.rolesFor(console).trustDomain();
  }
}
