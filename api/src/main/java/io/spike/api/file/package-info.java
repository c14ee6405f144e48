/** The rules for the text files that users provide, which the CLI and the server share. */
@NullMarked
package io.spike.api.file;

import org.jspecify.annotations.NullMarked;
