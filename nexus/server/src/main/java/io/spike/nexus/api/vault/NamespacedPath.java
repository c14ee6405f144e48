package io.spike.nexus.api.vault;

/** A request's namespace, and its path as sent. */
record NamespacedPath(String namespace, String path) {}
