/**
 * Translates Vault's ACL policies into permissions that never grant more. Does no I/O.
 *
 * <p>In Vault only the most specific rule counts, across all policies of a token, whereas here any one policy is
 * enough. Policies are therefore translated for each role, group and entity. Grants come from a lower bound of Vault's
 * access, and the report from an upper bound.
 */
@NullMarked
package io.spike.cli.importing.acl;

import org.jspecify.annotations.NullMarked;
