/** Parsing and printing of sizes, durations and untrusted text. */
@NullMarked
package io.spike.api.text;

import org.jspecify.annotations.NullMarked;
