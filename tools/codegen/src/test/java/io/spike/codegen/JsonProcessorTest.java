package io.spike.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in declarations. The api module's tests cover the generated code. */
class JsonProcessorTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      @Json class A {}                            | @Json applies only to records
      @Json record A(double ratio) {}             | 'ratio' has no JSON mapping for double
      @Json record A(B b) {} record B() {}        | annotate that record with @Json
      @Json(first = "nam") record A(long name) {} | @Json names the field 'nam', which does not exist
      """)
  void invalidDeclarationIsCompilerError(String declaration, String message, @TempDir Path output) {
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    JavaFileObject source = SimpleJavaFileObject.forSource(URI.create("string:///A.java"),
        "package io.spike.api; @interface Json { String[] first() default {}; } " + declaration);
    var task = ToolProvider.getSystemJavaCompiler().getTask(null, null, diagnostics,
        List.of("-proc:only", "-d", output.toString()), null, List.of(source));
    task.setProcessors(List.of(new JsonProcessor()));

    assertThat(task.call()).isFalse();
    assertThat(diagnostics.getDiagnostics()).anyMatch(each -> each.getMessage(Locale.ROOT).contains(message));
  }
}
