package io.spike.cli.importing;

import java.io.IOException;
import java.util.Set;

/**
 * Records and recognizes what imports from one Vault wrote. The texts of items and contents are a stored format. Thread-safe.
 *
 * @param vault identifies the server and its namespace; empty if unknown
 */
record Provenance(ImportReceipts receipts, String vault, VaultScope scope) {
  /** In place of a mount, for what every import covers. */
  static final String LOGINS = "auth/";

  enum Origin {
    /** From this source, and as it was written. */
    UNCHANGED,
    /** From this source, but changed here since, or also from another source. */
    CHANGED,
    /** From another source, or from a mount that is not selected. */
    ELSEWHERE, UNRECORDED
  }

  /** The cubbyhole is the one mount that any token can look up and that nobody can replace. */
  static Provenance load(VaultListing source, VaultScope scope, ImportReceipts receipts)
      throws IOException, InterruptedException {
    return new Provenance(receipts,
        source.fieldsIfPermitted("sys/internal/ui/mounts/cubbyhole").text("uuid"), scope);
  }

  /** Whether an import from any source wrote the item with this content. */
  static boolean isRecorded(ImportReceipts receipts, String item, String content) {
    return !receipts.sourcesOf(item + "\n" + content).isEmpty();
  }

  /** Whether an import wrote the item for the mount with this path, in any Vault. */
  static boolean isRecordedFor(ImportReceipts receipts, String mount, String item) {
    return receipts.sourcesOf(item).stream().anyMatch(source -> source.endsWith(" " + mount));
  }

  void add(String mount, String item, String content) {
    if (!vault.isEmpty()) {
      receipts.add(vault + " " + mount, item);
      receipts.add(vault + " " + mount, item + "\n" + content);
    }
  }

  void removeContent(String item, String content) {
    remove(item + "\n" + content);
  }

  void remove(String item, String content) {
    removeContent(item, content);
    remove(item);
  }

  void remove(String item) {
    receipts.sourcesOf(item).stream().filter(this::isInScope).forEach(source -> receipts.remove(source, item));
  }

  boolean isFrom(String mount, String item) {
    return receipts.sourcesOf(item).contains(vault + " " + mount);
  }

  /** Never {@code UNCHANGED}. */
  Origin originOf(String item) {
    Set<String> sources = receipts.sourcesOf(item);
    if (sources.isEmpty() || vault.isEmpty())
      return Origin.UNRECORDED;
    return sources.stream().anyMatch(this::isInScope) ? Origin.CHANGED : Origin.ELSEWHERE;
  }

  Origin originOf(String item, String content) {
    Set<String> sources = receipts.sourcesOf(item + "\n" + content);
    return !sources.isEmpty() && sources.stream().allMatch(this::isInScope) ? Origin.UNCHANGED : originOf(item);
  }

  private boolean isInScope(String source) {
    String mount = source.substring(source.indexOf(' ') + 1);
    return source.startsWith(vault + " ") && (scope.isWhole() || mount.equals(LOGINS) || scope.includesMount(mount));
  }
}
