package io.spike.codegen;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.StandardLocation;

/**
 * Generates a codec for each {@code @Json} record, the {@code Codecs} class that looks them up, and the {@code schemas.json}
 * resource from which the API reference is built. It needs all sources of the api module in one compilation.
 */
@SupportedAnnotationTypes("io.spike.api.Json")
public final class JsonProcessor extends AbstractProcessor {

  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latestSupported();
  }

  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    if (annotations.isEmpty())
      return false;
    try {
      List<JsonBinding> bindings = ElementFilter.typesIn(round.getElementsAnnotatedWith(annotations.iterator().next()))
          .stream().map(JsonBinding::of).sorted(Comparator.comparing(JsonBinding::name)).toList();
      CodecWriter codecs = new CodecWriter(bindings);
      for (JsonBinding binding : bindings) {
        writeSource(CodecWriter.className(binding), codecs.codecSource(binding));
      }
      writeSource("Codecs", codecs.lookupSource());
      String schemas = new SchemaWriter(new Javadoc(processingEnv.getElementUtils()))
          .document(bindings, ElementFilter.typesIn(round.getRootElements()));
      try (var out = processingEnv.getFiler()
          .createResource(StandardLocation.CLASS_OUTPUT, CodecWriter.PACKAGE, "schemas.json").openOutputStream()) {
        out.write(schemas.getBytes(StandardCharsets.UTF_8));
      }
    } catch (DeclarationException e) {
      processingEnv.getMessager().printError(e.getMessage(), e.element);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return false;
  }

  private void writeSource(String name, String text) throws IOException {
    try (Writer out = processingEnv.getFiler().createSourceFile(CodecWriter.PACKAGE + "." + name).openWriter()) {
      out.write(text);
    }
  }
}
