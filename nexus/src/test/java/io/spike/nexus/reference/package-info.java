/** Generates {@code openapi.yaml} and {@code docs/api.md} from the endpoint declarations. */
@NullMarked
package io.spike.nexus.reference;

import org.jspecify.annotations.NullMarked;
