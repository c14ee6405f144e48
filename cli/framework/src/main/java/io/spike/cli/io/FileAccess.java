package io.spike.cli.io;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.spike.api.platform.Platform;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Who may use an existing file, and therefore its replacement. */
record FileAccess(Path file, int owner, int group, int mode) {

  private static final int OWNER_AND_GROUP = 0770;
  private static final int GROUP = 0070;
  private static final int OTHERS_READ_WRITE = 0006;
  private static final int OTHERS_WRITE = 0002;

  /** Refuses a file that someone may have planted to receive the content. */
  static FileAccess of(Path file) throws IOException {
    FileAccess access = read(file);
    FileAccess directory = read(file.resolveSibling("."));
    if ((directory.mode & OTHERS_WRITE) != 0 && !isTrusted(access.owner) && access.owner != directory.owner)
      throw new IOException("it belongs to another user, in a directory where anyone can create files; "
          + "remove it, or use another directory");
    return access;
  }

  /** Refuses a symbolic link with which another user could redirect the content. */
  static void requireTrustedLink(Path path) throws IOException {
    if (Files.isSymbolicLink(path) && !isTrusted(read(path).owner))
      throw new IOException(path + " is another user's symbolic link; name the file itself");
  }

  private static boolean isTrusted(int user) throws IOException {
    return user == 0 || user == Platform.CURRENT.userId();
  }

  private static FileAccess read(Path file) throws IOException {
    Map<String, Object> attributes = Files.readAttributes(file, "unix:uid,gid,mode", NOFOLLOW_LINKS);
    return new FileAccess(file, (int) Objects.requireNonNull(attributes.get("uid")),
        (int) Objects.requireNonNull(attributes.get("gid")), (int) Objects.requireNonNull(attributes.get("mode")));
  }

  boolean isOpenToEveryone() {
    return (mode & OTHERS_READ_WRITE) != 0;
  }

  /** Without the permissions of everyone else, and without the setuid, setgid and sticky bits. */
  int keptMode() {
    return mode & OWNER_AND_GROUP;
  }

  /** Applies this to an owner-only file. The group comes before its permissions, so that no step grants too much. */
  void applyTo(Path replacement) throws IOException {
    FileAccess current = read(replacement);
    if (group != current.group)
      set(replacement, "unix:gid", group, "its group (" + group + ")", "a member of that group");
    // With an access control list, these bits are the limit for its entries, and not the group's permissions.
    if ((mode & GROUP) != 0 && Platform.CURRENT.isLinux())
      PosixAcl.copy(file, replacement);
    if (keptMode() != current.keptMode())
      set(replacement, "unix:mode", keptMode(), "its mode", "its owner");
    if (owner != current.owner)
      set(replacement, "unix:uid", owner, "its owner (user " + owner + ")", "that user");
  }

  private static void set(Path file, String attribute, int value, String what, String who) throws IOException {
    try {
      Files.setAttribute(file, attribute, value, NOFOLLOW_LINKS);
    } catch (FileSystemException e) {
      throw new IOException(what + " cannot be kept; run this as " + who + " or as root, or remove the file first", e);
    }
  }
}
