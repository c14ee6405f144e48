package io.spike.cli.io;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.spike.api.platform.Platform;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Who may use an existing file, and therefore its replacement. */
record FileAccess(Path file, int owner, int group, int mode) {

  private static final int OWNER_AND_GROUP = 0770;
  private static final int GROUP = 0070;
  private static final int OTHERS_READ_WRITE = 0006;
  private static final int GROUP_OR_OTHERS_WRITE = 0022;
  /** On macOS and some Linux systems, every user is in one of these. */
  private static final Set<String> GROUPS_OF_EVERYONE = Set.of("staff", "users");
  private static final Path OPEN_FILES = Path.of("/proc/self/fd");

  /** Refuses a file that someone may have planted, alone or with its directories, to receive the content. */
  static FileAccess of(Path file) throws IOException {
    FileAccess access = read(file, NOFOLLOW_LINKS);
    if (!isTrusted(access.owner)) {
      for (Path entry = file.toRealPath(); entry.getParent() != null; entry = entry.getParent()) {
        requireNotPlanted(read(entry), read(entry.getParent()));
      }
    }
    return access.isOpenToEveryone() && GROUPS_OF_EVERYONE.contains(groupName(file))
        ? new FileAccess(file, access.owner, access.group, access.mode & ~GROUP)
        : access;
  }

  private static void requireNotPlanted(FileAccess entry, FileAccess directory) throws IOException {
    if ((directory.mode & GROUP_OR_OTHERS_WRITE) != 0 && !isTrusted(entry.owner) && entry.owner != directory.owner)
      throw new IOException(entry.file + " belongs to another user, in a directory where others can create files; "
          + "remove the file, or use another directory");
  }

  private static String groupName(Path file) throws IOException {
    return Files.readAttributes(file, PosixFileAttributes.class, NOFOLLOW_LINKS).group().getName();
  }

  /**
   * Names a file that this process has open by its descriptor, where the system can. Whoever may write to the directory
   * could otherwise put another file in its place, and be made the owner of that.
   */
  static Path pin(Path openFile) throws IOException {
    if (!Platform.CURRENT.isLinux())
      return openFile;
    try (Stream<Path> descriptors = Files.list(OPEN_FILES)) {
      return descriptors.filter(descriptor -> leadsTo(descriptor, openFile)).findFirst()
          .orElseThrow(() -> new NoSuchFileException(openFile.toString()));
    }
  }

  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).equals(file);
    } catch (IOException _) {
      // Another thread has closed it.
      return false;
    }
  }

  /** Refuses a symbolic link with which another user could redirect the content. */
  static void requireTrustedLink(Path path) throws IOException {
    if (Files.isSymbolicLink(path) && !isTrusted(read(path, NOFOLLOW_LINKS).owner))
      throw new IOException(path + " is another user's symbolic link; name the file itself");
  }

  private static boolean isTrusted(int user) throws IOException {
    return user == 0 || user == Platform.CURRENT.userId();
  }

  private static LinkOption[] linkOptions(Path file) {
    return file.startsWith(OPEN_FILES) ? new LinkOption[0] : new LinkOption[]{NOFOLLOW_LINKS};
  }

  private static FileAccess read(Path file, LinkOption... options) throws IOException {
    Map<String, Object> attributes = Files.readAttributes(file, "unix:uid,gid,mode", options);
    return new FileAccess(file, (int) Objects.requireNonNull(attributes.get("uid")),
        (int) Objects.requireNonNull(attributes.get("gid")), (int) Objects.requireNonNull(attributes.get("mode")));
  }

  boolean isOpenToEveryone() {
    return (mode & OTHERS_READ_WRITE) != 0;
  }

  boolean grantsGroupAccess() {
    return (mode & GROUP) != 0;
  }

  /** Without the permissions of everyone else, and without the setuid, setgid and sticky bits. */
  int keptMode() {
    return mode & OWNER_AND_GROUP;
  }

  /** Applies this to a {@linkplain #pin pinned} owner-only file. The group comes before its permissions, so that no step grants too much. */
  void applyTo(Path replacement) throws IOException {
    FileAccess current = read(replacement, linkOptions(replacement));
    // A group without permissions is not worth a failure.
    if (group != current.group && (grantsGroupAccess() || Platform.CURRENT.userId() == 0))
      set(replacement, "unix:gid", group, "its group (" + group + ")", "a member of that group");
    // With an access control list, these bits are the limit for its entries, and not the group's permissions.
    if (grantsGroupAccess() && Platform.CURRENT.isLinux())
      PosixAcl.copy(file, replacement);
    if (keptMode() != current.keptMode())
      set(replacement, "unix:mode", keptMode(), "its mode", "its owner");
    if (owner != current.owner)
      set(replacement, "unix:uid", owner, "its owner (user " + owner + ")", "that user");
  }

  private static void set(Path file, String attribute, int value, String what, String who) throws IOException {
    try {
      Files.setAttribute(file, attribute, value, linkOptions(file));
    } catch (FileSystemException e) {
      throw new IOException(what + " cannot be kept; run this as " + who + " or as root, or remove the file first", e);
    }
  }
}
