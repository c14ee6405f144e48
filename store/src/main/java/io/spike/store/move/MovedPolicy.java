package io.spike.store.move;

import io.spike.store.policy.PolicyText;

/** A policy in a tenant export. */
public record MovedPolicy(String name, PolicyText text) {}
