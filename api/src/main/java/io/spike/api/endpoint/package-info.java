/**
 * The endpoints of a Nexus node, each declared once. Routes, client calls, {@code openapi.yaml} and {@code docs/reference/api.md} are derived
 * from these constants. The first sentence of a constant's Javadoc is its summary in the API reference, and the rest its description.
 */
@NullMarked
package io.spike.api.endpoint;

import org.jspecify.annotations.NullMarked;
