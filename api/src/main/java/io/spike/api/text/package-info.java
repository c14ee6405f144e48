/** Parsing and printing of sizes, durations, {@code .env} files and untrusted text. */
@NullMarked
package io.spike.api.text;

import org.jspecify.annotations.NullMarked;
