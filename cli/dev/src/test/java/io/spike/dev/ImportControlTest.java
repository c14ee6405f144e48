package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.dev.ImportControl.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Not tagged {@code slow}, because an undeclared dependency must fail every build. */
class ImportControlTest {

  private static final Path ROOT = Path.of("../..");
  private static final String DECLARATION = "config/import-control.txt";
  /** Clients, their libraries, and tools. Every other module counts as a part of a server. */
  private static final String OTHER_MODULES = "api|common/spiffe|cli|chaos-tests|(cli|clients|controllers|tools)/.*";
  private static final List<Use> USES = List
      .of(new Use("io.spike.nexus.incident.Scan", "io.spike.store.crypto.RootKey"));

  @Test
  void serverPackagesUseOnlyWhatTheyDeclare() throws IOException {
    List<Use> uses = ImportControl
        .findUses(ModuleBoundariesTest.modules().stream().filter(module -> !module.matches(OTHER_MODULES))
            .map(module -> ROOT.resolve(module).resolve("target/classes")).toList());

    List<String> violations = new ImportControl(Files.readString(ROOT.resolve(DECLARATION))).findViolations(uses);

    assertThat(violations)
        .withFailMessage(() -> "The code differs from " + DECLARATION + ":\n" + String.join("\n", violations))
        .isEmpty();
  }

  @Test
  void newPackageInheritsNothingFromItsParent() {
    assertThat(new ImportControl("nexus: store.crypto").findViolations(USES)).containsExactly(
        "nexus.incident is not classified; add the line 'nexus.incident: store.crypto'",
        "nexus does not exist; remove its lines");
  }

  @ParameterizedTest
  @ValueSource(strings = {"store", "store.cry.*", "@model"})
  void undeclaredUseAndUnusedEntryAreReported(String entry) {
    assertThat(new ImportControl("@model: store.log\nnexus.incident: " + entry).findViolations(USES)).containsExactly(
        "io.spike.nexus.incident.Scan uses io.spike.store.crypto.RootKey; to allow that, add the line 'nexus.incident: store.crypto'",
        "nexus.incident does not use " + entry + "; remove that entry");
  }

  @Test
  void malformedDeclarationIsRejected() {
    assertThatThrownBy(() -> new ImportControl("nexus.*: store"))
        .hasMessageContaining("expected 'PACKAGE: ALLOWED...'");
    assertThatThrownBy(() -> new ImportControl("nexus: @typo")).hasMessageContaining("define the group @typo");
  }

  @Test
  void usesWithoutImportAreFound(@TempDir Path directory) throws IOException {
    String file = "ImportControlTest$WithoutImports.class";
    Files.copy(Path.of("target/test-classes/io/spike/dev", file), directory.resolve(file));

    assertThat(ImportControl.findUses(List.of(directory))).extracting(Use::target).contains("java.math.BigInteger",
        "java.net.URI", "java.io.File");
  }

  /** Has a qualified name, a chained call, and a result that is only passed on. */
  interface WithoutImports {
    static List<Object> use(Path path) {
      return List.of(java.math.BigInteger.ONE, path.toUri().getPort(), path.toFile());
    }
  }
}
