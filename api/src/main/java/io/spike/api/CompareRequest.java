package io.spike.api;

import java.util.List;

/**
 * Selects what to compare.
 *
 * @param source a folder that ends with a slash, or a secret
 * @param destination of the same kind
 * @param values whether to compare values, and not only key names
 * @param versions to compare the values of two versions, the number at the source and that at the destination; otherwise empty
 * @param after {@code next} of the previous page; empty for the first
 */
@Json(required = {"source", "destination"})
public record CompareRequest(String source, String destination, @OmitEmpty boolean values,
    @OmitEmpty List<Long> versions, @OmitEmpty List<String> after) {}
