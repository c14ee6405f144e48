/** Generates {@code openapi.yaml} and {@code docs/reference/api.md} from the endpoint declarations. */
@NullMarked
package io.spike.nexus.reference;

import org.jspecify.annotations.NullMarked;
