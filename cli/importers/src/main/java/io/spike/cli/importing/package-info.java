/** Imports from another SPIKE deployment, from Vault, or from a tenant export. */
@NullMarked
package io.spike.cli.importing;

import org.jspecify.annotations.NullMarked;
