/** SPIKE's interface, byte for byte, and what we add to it: its routes, requests, rules of order, answers and errors. */
@NullMarked
package io.spike.nexus.api.spike;

import org.jspecify.annotations.NullMarked;
