/**
 * The command-line model and parser, written without reflection to keep start-up fast.
 *
 * <p>This is not picocli, because the AOT cache omits its Java 5 class files. Loading them took a third of a cold read.
 */
@NullMarked
package io.spike.cli.line;

import org.jspecify.annotations.NullMarked;
