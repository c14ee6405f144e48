package io.spike.cli.importing;

import io.spike.api.secret.TransitPaths;
import io.spike.cli.config.kind.Kinds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The transit keys of all imported mounts, and those that the destination has besides. Not thread-safe. */
final class TransitMounts {
  static final String RECREATE = "--recreate-keys";

  private final ImportRun run;
  private final boolean recreates;
  private final Set<String> existing = new TreeSet<>();
  private final Set<String> foreign = new TreeSet<>();
  /** The keys that equal Vault's, so that their material need not be exported again. */
  private final Set<String> upToDate = new TreeSet<>();
  private final List<TransitImporter.Difference> differences = new ArrayList<>();

  /** Compares the keys that both sides have. */
  TransitMounts(ImportRun run, boolean recreates) throws IOException, InterruptedException {
    this.run = run;
    this.recreates = recreates;
    ImportTarget
        .attempt(() -> run.target().read(Kinds.TRANSIT_KEY).forEach(key -> existing.add(key.values().text("name"))))
        .filter(_ -> !run.scope().transitKeys().isEmpty())
        .ifPresent(reason -> run.report().skip("this cluster's transit keys", "their listing was " + reason));
    foreign.addAll(existing);
    for (String mount : run.scope().transitKeys().keySet()) {
      TransitImporter importer = importer(mount);
      TransitImporter.Verification verification = importer
          .verify(key -> existing.contains(TransitPaths.qualifiedName(mount, key)));
      for (String key : verification.matchingKeys()) {
        foreign.remove(TransitPaths.qualifiedName(mount, key));
        if (verification.differences().stream().noneMatch(each -> each.what().equals(importer.describe(key))))
          upToDate.add(TransitPaths.qualifiedName(mount, key));
      }
      differences.addAll(verification.differences());
    }
  }

  private TransitImporter importer(String mount) {
    return new TransitImporter(run.source(), run.target().client(), run.report(), run.target().tenant(),
        run.target().dryRun(), mount);
  }

  /** The qualified names of the destination's keys that lack Vault's key material. */
  Set<String> foreignKeys() {
    return foreign;
  }

  /** Also examines the keys that only Vault has. */
  List<TransitImporter.Difference> differences() throws IOException, InterruptedException {
    List<TransitImporter.Difference> all = new ArrayList<>(differences);
    for (String mount : run.scope().transitKeys().keySet()) {
      all.addAll(
          importer(mount).verify(key -> !existing.contains(TransitPaths.qualifiedName(mount, key))).differences());
    }
    return all;
  }

  /** Never pruned, because nothing shows whether clients here have encrypted with them. */
  void reportRemoved() {
    existing.stream().filter(key -> run.provenance().originOf(item(key)) == Provenance.Origin.CHANGED)
        .filter(key -> !run.scope().transitKeys().getOrDefault(TransitPaths.mountOf(key), List.of())
            .contains(TransitPaths.keyOf(key)))
        .forEach(key -> run.report().skip(item(key),
            "an earlier import wrote it, but the source no longer has it; delete it yourself once no ciphertext needs it"));
  }

  void importKeys() throws IOException, InterruptedException {
    upToDate.forEach(key -> run.provenance().add(TransitPaths.mountOf(key), item(key), ""));
    for (String mount : run.scope().transitKeys().keySet()) {
      Set<String> deleted = run.scope().transitKeys().getOrDefault(mount, List.of()).stream()
          .map(key -> TransitPaths.qualifiedName(mount, key))
          .filter(key -> !recreates && !existing.contains(key) && run.provenance().isFrom(mount, item(key)))
          .collect(Collectors.toCollection(TreeSet::new));
      deleted.forEach(key -> run.report().skip(item(key),
          "it was deleted here; to make its ciphertexts readable again, add " + RECREATE));
      importer(mount).importKeys(key -> !deleted.contains(TransitPaths.qualifiedName(mount, key))
          && !upToDate.contains(TransitPaths.qualifiedName(mount, key)))
          .forEach(key -> run.provenance().add(mount, item(TransitPaths.qualifiedName(mount, key)), ""));
    }
  }

  private static String item(String key) {
    return "transit key " + TransitPaths.mountOf(key) + TransitPaths.keyOf(key);
  }
}
