/** Generates the JSON codecs and schemas of the api module at build time (ADR-0039). */
@NullMarked
package io.spike.codegen;

import org.jspecify.annotations.NullMarked;
