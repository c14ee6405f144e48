package io.spike.spring;

import io.spike.client.SpikeClient;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** A {@link SpikeClient} bean, refreshes and a health indicator, for applications that set {@code spike.addr}. */
@AutoConfiguration
@Conditional(SpikeAutoConfiguration.HasAddress.class)
@Import({HealthConfiguration.class, Boot3HealthConfiguration.class})
public final class SpikeAutoConfiguration {

  static final class HasAddress implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return Binder.get(context.getEnvironment()).bind("spike.addr", String[].class).isBound();
    }
  }

  /** As Spring Boot's own condition, which is in different packages in versions 3 and 4. */
  static final class HealthEnabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      return environment.getProperty("management.health.spike.enabled", Boolean.class,
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true));
    }
  }

  /** Spring reads an import before the profile's files, whose settings could name another cluster. */
  @Bean
  SpikeConnection spikeConnection(ConfigurableEnvironment environment) {
    SpikeSettings settings = SpikeSettings.bind(Binder.get(environment));
    for (SecretPropertySource source : SecretPropertySource.findAll(environment)) {
      if (!source.getSource().settings.equals(settings)) {
        throw new SpikeStartupException(
            source.getName() + " was read with spike.* settings that a later file overrides.",
            "Put the import and its settings in the same file, or set them in the environment.", null);
      }
      // Logging is not yet configured while imports are read.
      source.warnOfIgnoredKeys();
    }
    return SpikeConnection.open(settings);
  }

  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean
  SpikeClient spikeClient(SpikeConnection connection) {
    return connection.client();
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "spike.watch", matchIfMissing = true)
  SecretWatcher spikeSecretWatcher(SpikeConnection connection, ConfigurableEnvironment environment,
      ApplicationEventPublisher events) {
    return new SecretWatcher(connection.client(), environment, events);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(DataSource.class)
  static final class DataSourceConfiguration {

    @Bean
    @Lazy(false)
    DataSourceRefresher spikeDataSourceRefresher(ConfigurableEnvironment environment,
        ObjectProvider<DataSource> dataSources) {
      return new DataSourceRefresher(environment, dataSources);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentChangeEvent.class)
  static final class SpringCloudConfiguration {

    @Bean
    SpringCloudRefresher spikeSpringCloudRefresher(ApplicationContext context) {
      return new SpringCloudRefresher(context);
    }
  }
}
