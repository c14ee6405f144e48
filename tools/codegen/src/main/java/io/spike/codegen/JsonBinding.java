package io.spike.codegen;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * How one {@code @Json} record maps to a JSON object; the input from which its codec and schema are generated.
 *
 * @param source the annotated record
 * @param target the type that the codec reads and writes: {@code source}, or the type that it replaces
 * @param json attributes of its {@code @Json} annotation
 * @param fields in the order in which they are written
 */
record JsonBinding(TypeElement source, TypeElement target, AnnotationAttributes json, List<Field> fields) {

  private static final String ERROR_FIELD = "err";

  /** A record component, with the attributes of its {@code @JsonField} annotation. */
  record Field(TypeElement owner, RecordComponentElement element, AnnotationAttributes options) {

    String component() {
      return element.getSimpleName().toString();
    }

    String name() {
      return options.text("name").isEmpty() ? component() : options.text("name");
    }

    boolean omitEmpty() {
      return name().equals(ERROR_FIELD) || AnnotationAttributes.of(element, "OmitEmpty").present()
          || AnnotationAttributes.of(owner, "OmitEmpty").present();
    }
  }

  static JsonBinding of(TypeElement source) {
    if (source.getKind() != ElementKind.RECORD)
      throw new DeclarationException(source, "@Json applies only to records");
    AnnotationAttributes json = AnnotationAttributes.of(source, "Json");
    List<String> first = json.texts("first");
    List<Field> fields = source.getRecordComponents().stream()
        .map(component -> new Field(source, component, AnnotationAttributes.of(component, "JsonField")))
        .sorted(Comparator.comparingInt(field -> first.contains(field.name())
            ? first.indexOf(field.name())
            : first.size() + (field.name().equals(ERROR_FIELD) ? 1 : 0)))
        .toList();
    Stream.concat(first.stream(), json.texts("required").stream()).forEach(name -> {
      if (fields.stream().noneMatch(field -> field.name().equals(name)))
        throw new DeclarationException(source, "@Json names the field '" + name + "', which does not exist");
    });
    return new JsonBinding(source, json.values().get("replaces") instanceof DeclaredType type ? element(type) : source,
        json,
        fields);
  }

  String name() {
    return name(target);
  }

  /** Unique across nested records: {@code LogEntry.Part} becomes {@code LogEntryPart}. */
  static String name(TypeElement type) {
    return (type.getEnclosingElement() instanceof TypeElement outer ? name(outer) : "") + type.getSimpleName();
  }

  /** Whether unknown, repeated and missing fields are rejected. */
  boolean isStrict() {
    return !json.text("strict").isEmpty();
  }

  static TypeElement element(TypeMirror type) {
    return (TypeElement) ((DeclaredType) type).asElement();
  }

  static boolean isNullable(TypeMirror type) {
    return AnnotationAttributes.of(type, "Nullable").present();
  }

  /** The simple name without type arguments or annotations; empty for arrays. */
  static String simpleName(TypeMirror type) {
    return type instanceof DeclaredType
        ? element(type).getSimpleName().toString()
        : type.getKind().isPrimitive() ? type.toString() : "";
  }

  /** The element type of a list, or the value type of a map. */
  static TypeMirror elementType(TypeMirror type) {
    return ((DeclaredType) type).getTypeArguments().getLast();
  }

  static List<String> enumConstants(TypeElement enumType) {
    return enumType.getEnclosedElements().stream().filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
        .map(each -> each.getSimpleName().toString()).toList();
  }
}
