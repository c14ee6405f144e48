/** {@code spike apply} and {@code spike export}: a folder or the secret hierarchy as one JSON or YAML document. */
@NullMarked
package io.spike.cli.tree;

import org.jspecify.annotations.NullMarked;
