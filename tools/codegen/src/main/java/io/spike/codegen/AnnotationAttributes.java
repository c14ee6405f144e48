package io.spike.codegen;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;

/** The explicit attributes of one annotation. Read by name, because the annotations are compiled after this processor. */
record AnnotationAttributes(boolean present, Map<String, Object> values) {

  static AnnotationAttributes of(AnnotatedConstruct annotated, String annotation) {
    for (AnnotationMirror mirror : annotated.getAnnotationMirrors()) {
      if (mirror.getAnnotationType().asElement().getSimpleName().contentEquals(annotation)) {
        Map<String, Object> values = new HashMap<>();
        mirror.getElementValues().forEach((key, value) -> values.put(key.getSimpleName().toString(), value.getValue()));
        return new AnnotationAttributes(true, values);
      }
    }
    return new AnnotationAttributes(false, Map.of());
  }

  /** Empty if the attribute is not set. */
  String text(String name) {
    return values.getOrDefault(name, "").toString();
  }

  List<String> texts(String name) {
    return ((List<?>) values.getOrDefault(name, List.of())).stream()
        .map(each -> ((AnnotationValue) each).getValue().toString()).toList();
  }
}
