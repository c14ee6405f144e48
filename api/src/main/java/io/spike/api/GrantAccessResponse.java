package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A grant and its policy.
 *
 * @param subject the subject, with its issuer
 * @param tenant the tenant that stores the policy; empty for the system tenant
 * @param policy the policy
 * @param changed false if the policy was already stored
 * @param previousLevel the level of the grant that it replaces; empty for none
 * @param reach what the grant covers, such as {@code 3 secrets in shop/, and any that are added}
 * @param notes what the author should know, as sentences without a final period
 * @param obstacle in a preview, why the grant would be refused because it can have no effect; otherwise empty
 */
@Json
public record GrantAccessResponse(String subject, @OmitEmpty String tenant, PutPolicyRequest policy, boolean changed,
    @OmitEmpty String previousLevel, String reach, @OmitEmpty List<String> notes, @OmitEmpty String obstacle,
    @Nullable ErrorCode err) {}
