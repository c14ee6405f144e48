package io.spike.cli.importing.acl;

/** A request about a transit key in Vault, and the action that allows it here. */
public enum TransitOperation {
  ENCRYPT("encrypt/", "", "update", "encrypt"), DECRYPT("decrypt/", "", "update", "decrypt"), REWRAP("rewrap/", "",
      "update", "rewrap"), PLAINTEXT_DATA_KEY("datakey/plaintext/", "", "update",
          "datakey/plaintext"), WRAPPED_DATA_KEY("datakey/wrapped/", "", "update", "datakey/wrapped"), READ("keys/", "",
              "read", "read"), CREATE("keys/", "", "update", "manage"), DELETE("keys/", "", "delete",
                  "manage"), ROTATE("keys/", "/rotate", "update", "manage"), CONFIGURE("keys/", "/config", "update",
                      "manage"), TRIM("keys/", "/trim", "update", "manage");

  private final String prefix;
  private final String suffix;
  private final String capability;
  private final String action;

  TransitOperation(String prefix, String suffix, String capability, String action) {
    this.prefix = prefix;
    this.suffix = suffix;
    this.capability = capability;
    this.action = action;
  }

  public String capability() {
    return capability;
  }

  public String action() {
    return action;
  }

  public String path(String mount, String key) {
    return mount + prefix + key + suffix;
  }

  VaultAcl.Projection keysIn(String mount) {
    return paths -> paths.relativeTo(mount + prefix).flatMap(PathGlob.parse("+" + suffix)::intersect)
        .map(rest -> rest.firstSegments(1));
  }
}
