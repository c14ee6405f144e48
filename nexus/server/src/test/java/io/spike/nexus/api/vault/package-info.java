/** Tests of the Vault API that need no cluster. */
@NullMarked
package io.spike.nexus.api.vault;

import org.jspecify.annotations.NullMarked;
