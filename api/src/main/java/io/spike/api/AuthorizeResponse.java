package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Where to send the browser.
 *
 * @param url the provider's sign-in page, which redirects to the console
 * @param issuer the provider's issuer URL, which must equal the {@code iss} parameter of the redirect if there is one
 */
@Json
public record AuthorizeResponse(String url, String issuer, @Nullable ErrorCode err) {}
