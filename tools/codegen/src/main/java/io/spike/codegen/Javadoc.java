package io.spike.codegen;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Converts Javadoc to Markdown. A link to a constant becomes its value, which is what an HTTP client needs. */
final class Javadoc {

  private static final Pattern INLINE_TAG = Pattern.compile("\\{@(code|link) ((?:[^{}]|\\{[^{}]*})*)}");

  private final Elements elements;

  Javadoc(Elements elements) {
    this.elements = elements;
  }

  /** The text before the first block tag. */
  String description(Element element) {
    return markdown(sections(element)[0], element);
  }

  /** The {@code @param} text of a record component; empty if there is none. */
  String parameter(TypeElement record, String component) {
    String prefix = "param " + component + " ";
    return Stream.of(sections(record)).skip(1).filter(section -> section.startsWith(prefix)).findFirst()
        .map(section -> markdown(section.substring(prefix.length()), record)).orElse("");
  }

  private String[] sections(Element element) {
    return Objects.requireNonNullElse(elements.getDocComment(element), "").split("(?m)^\\s*@", -1);
  }

  private String markdown(String javadoc, Element context) {
    return INLINE_TAG.matcher(javadoc.replace("<p>", "").replaceAll("\\s+", " ").strip()).replaceAll(tag -> Matcher
        .quoteReplacement("`" + (tag.group(1).equals("code") ? tag.group(2) : link(tag.group(2), context)) + "`"));
  }

  private String link(String reference, Element context) {
    int hash = reference.indexOf('#');
    if (hash < 0)
      return reference;
    String member = reference.substring(hash + 1).replace("()", "");
    Element owner = hash == 0 ? context : elements.getTypeElement("io.spike.api." + reference.substring(0, hash));
    for (; owner != null; owner = owner.getEnclosingElement()) {
      for (VariableElement field : ElementFilter.fieldsIn(owner.getEnclosedElements())) {
        if (field.getSimpleName().contentEquals(member) && field.getConstantValue() != null)
          return field.getConstantValue().toString();
      }
    }
    return member;
  }
}
