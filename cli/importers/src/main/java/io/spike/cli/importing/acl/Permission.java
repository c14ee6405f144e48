package io.spike.cli.importing.acl;

import java.util.Locale;
import java.util.stream.Stream;

/** The permissions of a policy. The server's own type is not in the client-only package. */
public enum Permission {
  READ, WRITE, LIST, EXECUTE, SUPER, PUT, METADATA, GET, DELETE, UNDELETE;

  /** One of a later version may allow anything. */
  public static Permission of(String wireName) {
    return Stream.of(values()).filter(each -> each.wireName().equals(wireName)).findFirst().orElse(SUPER);
  }

  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean includes(Permission other) {
    return this == other || this == SUPER || this == switch (other) {
      case GET, METADATA -> READ;
      case PUT, DELETE, UNDELETE -> WRITE;
      default -> other;
    };
  }
}
