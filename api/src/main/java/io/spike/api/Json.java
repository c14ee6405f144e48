package io.spike.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Generates a JSON codec and an OpenAPI schema for a record of this module. Each component becomes a field of the same name, in
 * declaration order, and its {@code @param} text becomes the field's description. A field named {@code err} is written last, and only
 * if there is an error.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface Json {

  /** Fields that are written before the others, in this order. */
  String[] first() default {};

  /** For the schema of a request: the fields that a client must send. If not set, all fields that are always written. */
  String[] required() default {};

  /**
   * Rejects fields that are unknown, repeated, missing or in another case. The value names the document in error messages, such as
   * {@code a bundle}. Proofs need this, because a person and a program must not read different values from one file.
   */
  String strict() default "";

  /**
   * Makes this record the JSON form of a type with another shape. The record then needs a static {@code of(message)} method and a
   * {@code toMessage()} method.
   */
  Class<?> replaces() default void.class;
}
