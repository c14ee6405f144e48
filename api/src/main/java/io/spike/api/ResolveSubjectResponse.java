package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The filter that selects a subject's audit records. Exactly one field is set.
 *
 * @param actor a SPIFFE ID
 * @param login {@code ISSUER:SUBJECT}, in which {@code *} matches any text
 */
@Json
public record ResolveSubjectResponse(@OmitEmpty String actor, @OmitEmpty String login, @Nullable ErrorCode err) {}
