package io.spike.store.policy;

import io.spike.store.policy.PatternSource.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a {@link LoosePattern} so that it shows what it matches.
 *
 * @param hasReferences whether {@code {{name}}} is one of the {@link CallerSegments}
 * @param tenant the policy's own; needed only for {@link Use#FULL_PATH_IN_TENANT}
 */
record PatternSpelling(String pattern, Use use, boolean hasReferences, String tenant) {

  /** Any text, written so that it shows that a name can continue. */
  private static final String REST_OF_NAME = "[^/]*(/.*)?";
  private static final String CHILDREN = "(/.*)?";
  private static final Pattern TRUST_DOMAIN = Pattern.compile("spiffe:(\\\\?/){2}[^/\\[]+");

  enum Use {
    PATH,
    /** A tenant's pattern for full paths, which sees no text before the tenant's own prefix. */
    FULL_PATH_IN_TENANT,
    /** No SPIFFE ID contains a second scheme, so nothing can precede one. */
    ID,
    /** It needs no anchors, because it grants nothing by matching too much. */
    EXCLUSION
  }

  /** A pattern that matches exactly the same names. */
  String explicit() {
    return rewrite(alternative -> {
      List<Element> elements = withoutFinalGlob(alternative);
      elements = replaceGlobs(elements, false);
      return use == Use.EXCLUSION
          ? elements
          : anchorStart(replaceFinalWildcard(anchorEnd(elements, ".*"), false, false), switch (use) {
            case PATH -> "^.*";
            case ID -> "^";
            case FULL_PATH_IN_TENANT -> LoosePattern.beginsWithTenants(treeOf(elements)) ? "" : "^.*";
            case EXCLUSION -> "";
          });
    });
  }

  /** The pattern that its author probably meant. */
  String narrow() {
    String narrow = rewrite(alternative -> {
      if (use == Use.EXCLUSION) {
        return replaceGlobs(alternative, true);
      }
      List<Element> elements = replaceGlobs(withoutFinalStar(alternative), true);
      String rest = !elements.isEmpty() && elements.getLast().isSlash() ? ".*" : use == Use.ID ? "" : CHILDREN;
      // Anchored as it is, a relative alternative would match no full path.
      boolean isRelative = use == Use.FULL_PATH_IN_TENANT
          && !PatternSource.print(List.of(elements)).contains("tenants");
      return anchorStart(replaceFinalWildcard(anchorEnd(elements, rest), true, false),
          isRelative ? "^tenants/" + Literals.quote(tenant) + "/" : "^");
    });
    return use == Use.ID ? escapeTrustDomain(narrow) : narrow;
  }

  /** Escapes the dots between the labels of an ID pattern's trust domain. In quoted text, they are already literal. */
  static String escapeTrustDomain(String idPattern) {
    return idPattern.contains("\\Q")
        ? idPattern
        : TRUST_DOMAIN.matcher(idPattern).replaceAll(
            domain -> Matcher.quoteReplacement(domain.group().replaceAll("(?<=[\\w)])\\.(?=[\\w(])", "\\\\.")));
  }

  /** Reads {@code db*} as the name {@code db}, as it does {@code db.*}. */
  private static List<Element> withoutFinalStar(List<Element> alternative) {
    List<Element> elements = new ArrayList<>(alternative);
    if (!elements.isEmpty() && isGlob(elements.getLast()) && canEndName(Element.of(elements.getLast().text()))) {
      elements.add(Element.of(elements.removeLast().text()));
    }
    return elements;
  }

  private String rewrite(UnaryOperator<List<Element>> alternative) {
    return PatternSource.print(PatternSource.parse(pattern, hasReferences).stream().map(alternative).toList());
  }

  private static boolean isGlob(Element element) {
    return element.isCharacter() && (element.repeat().startsWith("*") || element.repeat().startsWith("{0,}"));
  }

  /** The slash that ends the transit prefix or a reference has an effect, even if it is optional. */
  private boolean mustKeep(Element glob) {
    return glob.isSlash() && (hasReferences || ReservedPaths.namesTransit(pattern));
  }

  /** An optional character changes nothing where any text can follow. */
  private List<Element> withoutFinalGlob(List<Element> alternative) {
    List<Element> elements = new ArrayList<>(alternative);
    for (int i = elements.size() - 1; i > 0; i--) {
      String rest = PatternSource.print(List.of(elements.subList(i + 1, elements.size())));
      if (isGlob(elements.get(i)) && List.of("", ".*", ".*$").contains(rest)) {
        Element glob = elements.remove(i);
        if (mustKeep(glob)) {
          elements.add(i, new Element("/", List.of(), "?"));
        }
        break;
      }
    }
    return elements;
  }

  private List<Element> replaceGlobs(List<Element> elements, boolean isNarrow) {
    List<Element> replaced = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      Element element = elements.get(i);
      Element next = i + 1 < elements.size() ? elements.get(i + 1) : Element.of("$");
      if (!isGlob(element)) {
        replaced.add(new Element(element.text(),
            element.alternatives().stream().map(each -> replaceGlobs(each, isNarrow)).toList(), element.repeat()));
      } else if (!isNarrow) {
        replaced.add(Element.of((mustKeep(element) ? "/?" : "") + "[" + element.text() + "]*"));
      } else {
        replaced.add(Element.of(element.text()));
        if (element.isSlash() && next.isEnd()) {
          replaced.add(new Element(".", List.of(), "*"));
        } else if (!next.isAnyText() && !isGlob(next)) {
          replaced.add(Element.of(element.isSlash() && next.isSlash() ? "[^/]+" : "[^/]*"));
        }
      }
    }
    return replaced;
  }

  private static PatternTree treeOf(List<Element> alternative) {
    return PatternTree.of(PatternSource.print(List.of(alternative)).replace("|unescape}}", "}}"));
  }

  /** @param start what to put before an alternative that can begin anywhere */
  private static List<Element> anchorStart(List<Element> alternative, String start) {
    if (treeOf(alternative).isAnchored(false)) {
      return alternative;
    }
    List<Element> elements = new ArrayList<>(alternative);
    int flags = (int) elements.stream().takeWhile(Element::isFlags).count();
    elements.add(flags, Element.of(flags < elements.size() && elements.get(flags).isAnyText() ? "^" : start));
    return elements;
  }

  /** @param rest what may follow an alternative that can end anywhere */
  private static List<Element> anchorEnd(List<Element> alternative, String rest) {
    if (treeOf(alternative).isAnchored(true)) {
      return alternative;
    }
    List<Element> elements = new ArrayList<>(alternative);
    if (!elements.isEmpty() && elements.getLast().text().startsWith("\\Q")
        && !elements.getLast().text().endsWith("\\E")) {
      elements.add(Element.of("\\E"));
    }
    if (elements.isEmpty() || !(elements.getLast().isAnyText() || elements.getLast().is(rest))) {
      elements.addAll(PatternSource.parse(rest, false).getFirst());
    }
    elements.add(Element.of("$"));
    return elements;
  }

  /** @param followsName whether the elements continue a name that begins outside their group */
  private List<Element> replaceFinalWildcard(List<Element> alternative, boolean isNarrow, boolean followsName) {
    List<Element> elements = new ArrayList<>(alternative);
    int at = elements.size() - 1;
    while (at >= 0 && (elements.get(at).isEnd() || elements.get(at).isFlags())) {
      at--;
    }
    if (at < 0) {
      return elements;
    }
    Element last = elements.get(at);
    boolean continuesName = at == 0 ? followsName : canEndName(elements.get(at - 1));
    if (!last.alternatives().isEmpty() && last.repeat().isEmpty()) {
      elements.set(at, new Element(last.text(),
          last.alternatives().stream().map(each -> replaceFinalWildcard(each, isNarrow, continuesName)).toList(), ""));
    } else if (last.isAnyText() && continuesName && !isNarrow) {
      String required = switch (last.repeat().charAt(0)) {
        case '*' -> "";
        case '+' -> ".";
        default -> "." + last.repeat().replace(",", "").replace("?", "");
      };
      elements.set(at, Element.of(required + REST_OF_NAME));
    } else if (last.isAnyText() && continuesName) {
      elements.set(at, Element.of(CHILDREN));
      if (at > 0 && elements.get(at - 1).isSlash()) {
        elements.remove(at - 1);
      }
    }
    return elements;
  }

  private static boolean canEndName(Element element) {
    boolean isSeparator = element.isCharacter() && element.repeat().isEmpty()
        && !Character.isLetterOrDigit(element.text().codePointAt(0));
    return !isSeparator && !element.is("^");
  }
}
