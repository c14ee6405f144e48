package io.spike.api;

/**
 * A part of a write of an issuer that an administrator should review.
 *
 * @param text the role or setting
 * @param removal whether the write removes it, or a condition that it had
 * @param mayWiden false only if it provably gives nobody more access
 */
@Json
public record IssuerChange(String text, boolean removal, boolean mayWiden) {}
