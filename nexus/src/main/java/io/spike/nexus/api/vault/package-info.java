/** The interface of Vault's KV version 2 and what its clients need around it: the same secrets, in that form. */
@NullMarked
package io.spike.nexus.api.vault;

import org.jspecify.annotations.NullMarked;
