package io.spike.cli.tree;

import io.spike.api.secret.PendingPaths;
import io.spike.cli.line.CommandException;
import io.spike.cli.tree.JsonWalker.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads and validates a file in the folder format: a folder, and secrets by their paths relative to it. */
final class FolderReader {

  private final JsonWalker json;
  private final String folderName;
  private final List<SecretTree.Secret> secrets = new ArrayList<>();
  private boolean partial;

  /** {@code folderName} is looked up beforehand, because the field may follow the secrets; empty if there is none. */
  FolderReader(JsonWalker json, String folderName) {
    this.json = json;
    this.folderName = folderName;
  }

  SecretTree read() throws CommandException {
    json.readDocument(this::readRoot);
    return new SecretTree(new PruneScope.Folder(Folders.fromName(folderName), partial), secrets);
  }

  private void readRoot(Field root) {
    Set<String> seen = new HashSet<>();
    json.readObject(root, field -> {
      seen.add(field.name());
      switch (field.name()) {
        case SecretTree.FOLDER -> checkFolder(field);
        case SecretTree.PARTIAL -> partial = json.readBoolean(field);
        case SecretTree.SECRETS -> json.readObject(field, this::readSecret);
        default -> json.reject(field, "is not a known field; expected folder, secrets or partial");
      }
    });
    for (String required : List.of(SecretTree.FOLDER, SecretTree.SECRETS)) {
      if (!seen.contains(required))
        json.error(root.child(required), "is required");
    }
  }

  private void checkFolder(Field field) {
    String name = json.readString(field);
    String invalid = name == null ? null : Folders.checkName(name);
    if (invalid != null)
      json.error(field, invalid);
  }

  private void readSecret(Field secret) {
    String folder = Folders.fromName(folderName);
    String path = folder + secret.name();
    if (Folders.checkName(folderName) != null) {
      // The folder's error is enough: no path can be checked without it.
      json.skip();
    } else if (PendingPaths.isEnclosedBy(folder, path)) {
      json.reject(secret, "is in spike-rotator/, where the rotation controller keeps pending values; remove it");
    } else {
      new SecretReader(json, secret).read(path, /* requireType= */ false).ifPresent(secrets::add);
    }
  }
}
