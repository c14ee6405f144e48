package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a block or an unblock means for the account behind a login.
 *
 * @param blockedSubjects the other subjects that the account has used and that are blocked. Each prevents its logins
 * @param warnings how the block could be evaded
 * @param incident the ID of the incident about a blocked login; empty if it could not be stored, which a warning explains
 * @param err null on success
 */
@Json
public record BlockLoginResponse(@OmitEmpty List<String> blockedSubjects, @OmitEmpty List<String> warnings,
    @OmitEmpty String incident, @Nullable ErrorCode err) {}
