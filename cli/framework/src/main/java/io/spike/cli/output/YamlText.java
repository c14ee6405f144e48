package io.spike.cli.output;

import io.spike.api.SecretValues;
import io.spike.api.text.Printable;
import io.spike.api.wire.RawJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Writes the documents of {@link Renderer} as YAML that readers of versions 1.1 and 1.2 agree on. */
final class YamlText {

  /** Has no comma or bracket, so that the result is also safe inside a flow collection. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./$^()+<;][\\w./$^()+ @=~;<>!%&*|?\\\\:-]*+");
  /** What YAML 1.1 or 1.2 reads as another type. The library knows only 1.2. */
  private static final Pattern NON_STRING_SCALAR = Pattern
      .compile("(?i)|<<|=|null|true|false|yes|no|on|off|y|n|\\.nan|\\d{4}-\\d\\d?-\\d\\d?([Tt ].*)?"
          + "|[-+]?(\\.inf|(\\d[\\d_]*(\\.[\\d_]*)?|\\.[\\d_]+)(e[-+]?\\d+)?|0b[01_]+|0o?[0-7_]+|0x[\\da-f_]+"
          + "|\\d+(:[0-5]?\\d)+(\\.\\d*)?)");
  /** Lines of printable ASCII that start with text; sops corrupts other literal blocks. */
  private static final Pattern BLOCK = Pattern.compile("[!-~][ -~]*+\\n[ -~\\n]*+");

  private YamlText() {}

  static String of(Object document) {
    List<Event> events = new ArrayList<>();
    events.add(new StreamStartEvent());
    events.add(new DocumentStartEvent(false, Optional.empty(), Map.of()));
    addEvents(document, events);
    events.add(new DocumentEndEvent(false));
    events.add(new StreamEndEvent());
    String yaml = emit(events, true);
    // The library escapes invisible characters, such as bidirectional controls, only together with all other Unicode.
    return Printable.lines(yaml).equals(yaml) ? yaml : emit(events, false);
  }

  private static String emit(List<Event> events, boolean allowsUnicode) {
    return new Present(DumpSettings.builder().setSplitLines(false).setUseUnicodeEncoding(allowsUnicode).build())
        .emitToString(events.iterator());
  }

  private static void addEvents(@Nullable Object value, List<Event> events) {
    switch (unwrap(value)) {
      case Map<?, ?> map -> {
        events.add(new MappingStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
        map.forEach((key, member) -> {
          addEvents(key, events);
          addEvents(member, events);
        });
        events.add(new MappingEndEvent());
      }
      case List<?> list -> {
        events.add(new SequenceStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
        list.forEach(element -> addEvents(element, events));
        events.add(new SequenceEndEvent());
      }
      case null -> events.add(scalar("null", ScalarStyle.PLAIN));
      case RawJson literal -> events.add(scalar(literal.text(), ScalarStyle.PLAIN));
      case Number _,Boolean _,Instant _ -> events.add(scalar(Renderer.text(value), ScalarStyle.PLAIN));
      case Object text -> events.add(scalar(text.toString(), styleOf(text.toString())));
    }
  }

  /** Converts the top level of a value to a map, a list or a scalar. */
  private static @Nullable Object unwrap(@Nullable Object value) {
    return switch (value) {
      case Fields fields -> fields.values();
      case SecretValues values -> values.toMap();
      case byte[] utf8 -> new String(utf8, StandardCharsets.UTF_8);
      case RawJson json when json.isObject() -> json.members();
      case RawJson json when json.isArray() -> json.elements();
      case RawJson json when json.isString() -> json.text();
      case null, default -> value;
    };
  }

  /** The library falls back to quotes if the text does not fit the style. */
  private static ScalarStyle styleOf(String text) {
    if (BLOCK.matcher(text).matches())
      return ScalarStyle.LITERAL;
    if (NON_STRING_SCALAR.matcher(text).matches() || text.codePoints().anyMatch(Printable::needsEscape))
      return ScalarStyle.DOUBLE_QUOTED;
    return PLAIN.matcher(text).matches() ? ScalarStyle.PLAIN : ScalarStyle.SINGLE_QUOTED;
  }

  /** The tag is never written, but without one an empty string would count as an empty document. */
  private static Event scalar(String text, ScalarStyle style) {
    return new ScalarEvent(Optional.empty(), Optional.of(Tag.STR.getValue()), new ImplicitTuple(true, true), text,
        style);
  }
}
