package io.spike.nexus.tenant;

import io.spike.store.entry.Usage;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;

/** A snapshot of a tenant: its name, record, description and usage. */
public record TenantView(String name, Tenant record, TenantDescription description, Usage usage) {}
