package io.spike.codegen;

import javax.lang.model.element.Element;

/** A mistake in an annotated record, reported as a compiler error at {@link #element}. */
final class DeclarationException extends RuntimeException {

  final transient Element element;

  DeclarationException(Element element, String message) {
    super(message);
    this.element = element;
  }
}
