package io.spike.cli.init.spec;

import io.spike.identity.Role;
import java.util.Locale;

/** The kinds of client certificates. Each SPIFFE ID ends with its holder's name. */
public enum ClientRole {
  PERSON("/person"), WORKLOAD("/workload"), SUPERUSER(Role.SUPERUSER.path()), AUDITOR(Role.AUDITOR.path()), RECOVER(
      Role.RECOVER.path()), RESTORE(Role.RESTORE.path());

  private final String prefix;

  ClientRole(String prefix) {
    this.prefix = prefix;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String path(String holder) {
    return prefix + "/" + holder;
  }

  /** These roles handle the root key, so their certificates are issued for one task. */
  public boolean isTemporary() {
    return this == RECOVER || this == RESTORE;
  }

  public static boolean isName(String name) {
    return name.matches("[a-z0-9][a-z0-9._-]{0,39}");
  }

  public static void requireName(String name) {
    if (!isName(name))
      throw new IllegalArgumentException("the name '" + name
          + "' must have up to 40 lowercase letters, digits, '.', '_' and '-', and begin with a letter or digit");
  }
}
