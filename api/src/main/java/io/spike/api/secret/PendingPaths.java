package io.spike.api.secret;

import io.spike.api.DerivedKey;

/** Where the rotation controller keeps a secret's next values. Takes full paths. */
public final class PendingPaths {
  /** At the root of each tenant. */
  public static final String FOLDER = "spike-rotator/";

  private PendingPaths() {}

  public static String of(String secret) {
    String root = DerivedKey.tenantRoot(secret);
    return root + FOLDER + secret.substring(root.length());
  }

  /** Whether the path is in the controller's folder, and an operation on {@code prefix} would include it unnamed. */
  public static boolean isEnclosedBy(String prefix, String path) {
    String folder = DerivedKey.tenantRoot(path) + FOLDER;
    return path.startsWith(folder) && prefix.length() < folder.length();
  }
}
