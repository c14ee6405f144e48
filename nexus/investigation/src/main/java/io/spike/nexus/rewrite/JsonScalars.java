package io.spike.nexus.rewrite;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/** Finds the strings and numbers of a JSON object or array. */
final class JsonScalars {

  private static final JsonFactory FACTORY = new JsonFactory();

  private JsonScalars() {}

  static List<Scalar> parse(String text) {
    List<Scalar> scalars = new ArrayList<>();
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(),
        text.replace('\ufeff', ' ').toCharArray())) {
      for (JsonToken token; (token = parser.nextToken()) != null;) {
        boolean isString = token == JsonToken.VALUE_STRING;
        if (!isString && !token.isNumeric())
          continue;
        if (parser.streamReadContext().inRoot())
          return List.of();
        int start = (int) parser.currentTokenLocation().getCharOffset();
        int length = parser.getString().length();
        scalars.add(new Scalar(pathOf(parser.streamReadContext()), text, start,
            isString ? (int) parser.currentLocation().getCharOffset() : start + length, isString,
            isString ? Quoting.JSON : Quoting.NUMBER));
      }
      return scalars;
    } catch (JacksonException _) {
      return List.of();
    }
  }

  private static List<String> pathOf(TokenStreamContext innermost) {
    List<String> path = new ArrayList<>();
    for (TokenStreamContext at = innermost; !at.inRoot(); at = at.getParent()) {
      path.add(at.inArray() ? Integer.toString(at.getCurrentIndex()) : at.currentName());
    }
    return path.reversed();
  }
}
