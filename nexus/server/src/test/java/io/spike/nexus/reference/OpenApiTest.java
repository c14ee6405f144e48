package io.spike.nexus.reference;

import static io.spike.nexus.reference.Declarations.child;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the generated API reference is up to date, and rewrites it if {@code spike.regenerate} is set. */
class OpenApiTest {

  private static final String REGENERATE = "mvn -q -pl nexus/server -am test -Dtest=OpenApiTest"
      + " -Dsurefire.failIfNoSpecifiedTests=false -Dspike.regenerate";

  @Test
  void openApiFileIsUpToDate() throws Exception {
    assertUpToDate("api/src/main/resources/openapi.yaml", new OpenApiDocument(Declarations.load()).render());
  }

  @Test
  void referencePageIsUpToDate() throws Exception {
    assertUpToDate("docs/reference/api.md", new ApiPage(Declarations.load()).render());
  }

  @Test
  void referencesResolveAndOperationIdsAreUnique() throws Exception {
    String yaml = new OpenApiDocument(Declarations.load()).render();
    Map<String, Object> components = child(Declarations.parse(yaml), "components");
    List<String> ids = Pattern.compile("operationId: (\\w+)").matcher(yaml).results().map(id -> id.group(1)).toList();

    assertThat(Pattern.compile("#/components/(\\w+)/(\\w+)").matcher(yaml).results()).isNotEmpty()
        .allSatisfy(reference -> assertThat(child(components, reference.group(1))).containsKey(reference.group(2)));
    assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
  }

  private static void assertUpToDate(String name, String generated) throws IOException {
    Path file = Path.of("../..", name);
    if (System.getProperty("spike.regenerate") != null)
      Files.writeString(file, generated);
    assertThat(Files.readString(file))
        .withFailMessage("%s does not match the endpoint declarations. Regenerate it with:%n  %s", name, REGENERATE)
        .isEqualTo(generated);
  }
}
