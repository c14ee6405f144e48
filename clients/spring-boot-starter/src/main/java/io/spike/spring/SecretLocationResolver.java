package io.spike.spring;

import java.util.List;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;

/** Resolves {@code spike:} locations once profiles are active, so that a profile's document in the same file applies. */
final class SecretLocationResolver implements ConfigDataLocationResolver<SecretResource> {

  @Override
  public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return location.hasPrefix(SecretImport.SCHEME);
  }

  @Override
  public List<SecretResource> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return List.of();
  }

  @Override
  public List<SecretResource> resolveProfileSpecific(ConfigDataLocationResolverContext context,
      ConfigDataLocation location, Profiles profiles) {
    return List.of(new SecretResource(SecretImport.parse(location.getNonPrefixedValue(SecretImport.SCHEME)),
        location.isOptional(), SpikeSettings.bind(context.getBinder())));
  }
}
