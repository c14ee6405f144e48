package io.spike.cli.importing;

import io.spike.cli.importing.acl.VaultAcl;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Callers that get the same policies here: the logins of a role, some of them, or a group.
 *
 * @param name for the names of its policies
 * @param title for the report
 * @param pattern a policy's SPIFFE ID pattern
 * @param roles through which they log in
 * @param parent whose policies they have as well
 */
record Grantee(String name, String title, String pattern, VaultAcl acl, List<VaultRole> roles,
    @Nullable Grantee parent) {}
