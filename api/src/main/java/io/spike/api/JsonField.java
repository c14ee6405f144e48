package io.spike.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Adjusts one field of a {@link Json} record. The constraints only document the field; the route validates it. */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.RECORD_COMPONENT)
public @interface JsonField {

  /** The JSON name, if it differs from the component's. */
  String name() default "";

  /** A second name that is accepted when reading. */
  String alias() default "";

  /** A constant of {@code CustomKinds} that reads and writes the value, in place of the default for its type. */
  String kind() default "";

  /** The value of a missing field, if it is not the default: a number, or the name of an enum constant. */
  String absent() default "";

  /** The allowed strings. */
  String[] oneOf() default {};

  /** The smallest allowed number. */
  long min() default Long.MIN_VALUE;

  /** The largest allowed number. */
  long max() default Long.MAX_VALUE;

  /** A regular expression that the string matches. */
  String pattern() default "";
}
