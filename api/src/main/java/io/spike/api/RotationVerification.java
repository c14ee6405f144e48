package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a rule's credentials and derived keys.
 *
 * @param login the last test; null if there was none since the secret, its rule or its derived keys changed
 * @param testedAt when it ran
 * @param nextTest when a controller should test; null if it should not
 * @param retest whether someone has requested that test, so that it also tries a rejected credential
 * @param derivedError which derived keys are out of date, and why
 * @param examinedVersion the credentials of all later versions are untested, and may work
 * @param credentials those up to that version that are not known to be dead, and those that the last rotation revoked
 * @param warnings what the last rotation could not do
 * @param restored whether the original cluster may have published more credentials after the backup, which may work
 * @param readOnly whether tests must write nothing: the rule is waiting, or its secret is unchanged since a tenant import
 */
@Json
public record RotationVerification(@OmitEmpty @Nullable LoginResult login, @OmitEmpty @Nullable Instant testedAt,
    @OmitEmpty @Nullable Instant nextTest, @OmitEmpty boolean retest, @OmitEmpty String derivedError,
    long examinedVersion,
    List<PublishedCredential> credentials, @OmitEmpty List<String> warnings, @OmitEmpty boolean restored,
    @OmitEmpty boolean readOnly) {}
