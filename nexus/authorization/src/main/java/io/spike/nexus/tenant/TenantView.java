package io.spike.nexus.tenant;

import io.spike.store.entry.Usage;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;

/**
 * A snapshot of a tenant: its name, its stored state and settings ({@code record}), its class and labels ({@code
 * description}), and its storage usage.
 */
public record TenantView(String name, Tenant record, TenantDescription description, Usage usage, long storedBytes) {}
