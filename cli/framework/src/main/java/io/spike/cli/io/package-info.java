/** The files and prompts that commands read, and the files that they write. */
@NullMarked
package io.spike.cli.io;

import org.jspecify.annotations.NullMarked;
