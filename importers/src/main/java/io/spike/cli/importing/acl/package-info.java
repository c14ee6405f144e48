/** Translates Vault's ACL policies into permissions that never grant more. Does no I/O. */
@NullMarked
package io.spike.cli.importing.acl;

import org.jspecify.annotations.NullMarked;
