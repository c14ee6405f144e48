package io.spike.codegen;

import static java.util.stream.Collectors.joining;

import io.spike.codegen.JsonBinding.Field;
import java.util.List;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Writes the Java source of the JSON codecs for the API's records. Each is its own class, so a process loads only those
 * that it uses.
 */
final class CodecWriter {

  static final String PACKAGE = "io.spike.api.wire";

  private final List<JsonBinding> bindings;

  CodecWriter(List<JsonBinding> bindings) {
    this.bindings = bindings;
  }

  static String className(JsonBinding binding) {
    return binding.name() + "Codec";
  }

  String codecSource(JsonBinding binding) {
    boolean replaces = !binding.source().equals(binding.target());
    List<String> order = binding.fields().stream().map(Field::component).toList();
    String arguments = binding.source().getRecordComponents().stream()
        .map(each -> "(" + erasedTypeName(each.asType()) + ") values[" + order.indexOf(each.getSimpleName().toString())
            + "]")
        .collect(joining(", "));
    return """
        package %1$s;

        @javax.annotation.processing.Generated("io.spike.codegen.JsonProcessor")
        @SuppressWarnings({"unchecked", "rawtypes"})
        final class %2$s extends Message<%3$s> {

          static final %2$s INSTANCE = new %2$s();

          private %2$s() {
            super(%4$s%5$s);
          }

          @Override
          %3$s create(Object[] values) {
            return %6$s;
          }

          @Override
          Object[] values(%3$s message) {
            var fields = %7$s;
            return new Object[] {%8$s};
          }
        }
        """.formatted(PACKAGE, className(binding), binding.target(),
        binding.isStrict() ? '"' + binding.json().text("strict") + '"' : "null",
        binding.fields().stream().map(field -> ",\n        " + fieldExpression(binding, field)).collect(joining()),
        "new " + binding.source() + "(" + arguments + ")" + (replaces ? ".toMessage()" : ""),
        replaces ? binding.source() + ".of(message)" : "message",
        order.stream().map(name -> "fields." + name + "()").collect(joining(", ")));
  }

  String lookupSource() {
    return """
        package %s;

        /** Finds the codec of a message type. */
        @javax.annotation.processing.Generated("io.spike.codegen.JsonProcessor")
        public final class Codecs {

          private Codecs() {}

          /** Returns the codec of {@code type}; throws {@link IllegalArgumentException} if it is not a message type. */
          @SuppressWarnings("unchecked")
          public static <T> Codec<T> of(Class<T> type) {
            return (Codec<T>) switch (type.getName().replace('$', '.')) {
        %s      default -> IrregularCodecs.of(type);
            };
          }
        }
        """.formatted(PACKAGE, bindings.stream()
        // The cast keeps the bytecode verifier from loading every codec to find their common type.
        .map(each -> "      case \"" + each.target() + "\" -> (Codec<?>) " + className(each) + ".INSTANCE;\n")
        .collect(joining()));
  }

  private String fieldExpression(JsonBinding binding, Field field) {
    TypeMirror type = field.element().asType();
    String custom = field.options().text("kind");
    String absent = field.options().text("absent");
    String kind = custom.isEmpty() ? kindExpression(binding, field, type) : "CustomKinds." + custom;
    if (!absent.isEmpty())
      kind += ".absent(" + (type.getKind() == TypeKind.LONG ? absent + "L" : erasedTypeName(type) + "." + absent) + ")";
    return "new Field(\"%s\", \"%s\", %s, %s)".formatted(field.name(), field.options().text("alias"), kind,
        field.omitEmpty());
  }

  /** The expression for the {@code Kind} that reads and writes {@code type}. */
  private String kindExpression(JsonBinding binding, Field field, TypeMirror type) {
    if (type instanceof ArrayType array && array.getComponentType().getKind() == TypeKind.BYTE)
      return JsonBinding.isNullable(type) ? "Kind.BYTES" : "CustomKinds.CANONICAL_BASE64";
    String name = JsonBinding.simpleName(type);
    if (name.equals("ErrorCode") || name.equals("SecretValues"))
      return name.equals("ErrorCode") ? "Kind.ERR" : "Kind.VALUES";
    String kind = switch (name) {
      case "String" -> "Kind.TEXT";
      case "long", "Long" -> "Kind.NUMBER";
      case "int" -> "CustomKinds.INT";
      case "boolean", "Boolean" -> "Kind.BOOL";
      case "Instant" -> "Kind.TIME";
      case "Position" -> "Kind.POSITION";
      case "OptionalLong" -> "Kind.CAS";
      case "Map" -> "Kind.map(" + kindExpression(binding, field, JsonBinding.elementType(type)) + ")";
      case "List" -> (binding.isStrict() || JsonBinding.elementType(type) instanceof ArrayType
          ? "CustomKinds.nonNullList("
          : "Kind.list(") + kindExpression(binding, field, JsonBinding.elementType(type)) + ")";
      default -> declaredKindExpression(field, type);
    };
    return JsonBinding.isNullable(type) ? "Kind.orNull(" + kind + ")" : kind;
  }

  private String declaredKindExpression(Field field, TypeMirror type) {
    if (type instanceof DeclaredType) {
      TypeElement element = JsonBinding.element(type);
      if (element.getKind() == ElementKind.ENUM) {
        List<String> constants = JsonBinding.enumConstants(element);
        return "Kind.word(%1$s.%2$s, %1$s::wire, %1$s::fromWire)".formatted(element,
            constants.contains("UNKNOWN") ? "UNKNOWN" : constants.getFirst());
      }
      for (JsonBinding other : bindings) {
        if (other.target().equals(element))
          return className(other) + ".INSTANCE.kind()";
      }
    }
    throw new DeclarationException(field.owner(), "'" + field.component()
        + "' has no JSON mapping for " + erasedTypeName(type)
        + ": annotate that record with @Json, or set @JsonField(kind)");
  }

  private static String erasedTypeName(TypeMirror type) {
    if (type instanceof ArrayType array)
      return erasedTypeName(array.getComponentType()) + "[]";
    return type instanceof DeclaredType ? JsonBinding.element(type).toString() : type.toString();
  }
}
