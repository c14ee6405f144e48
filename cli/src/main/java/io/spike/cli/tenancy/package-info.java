/** {@code spike tenancy}: checks of tenant isolation. */
@NullMarked
package io.spike.cli.tenancy;

import org.jspecify.annotations.NullMarked;
