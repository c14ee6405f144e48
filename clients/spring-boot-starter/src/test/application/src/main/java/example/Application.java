package example;

import io.spike.api.SecretValues;
import io.spike.client.CacheSettings;
import io.spike.client.SecretCache;
import io.spike.client.SpikeClient;
import io.spike.spring.SecretRefreshedEvent;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** Starts with the secret {@code shop/db}, changes it, and prints what it saw. */
@SpringBootApplication
public class Application {

  private static final CompletableFuture<SecretRefreshedEvent> REFRESHED = new CompletableFuture<>();

  @EventListener
  void onRefresh(SecretRefreshedEvent event) {
    REFRESHED.complete(event);
  }

  public static void main(String[] arguments) throws Exception {
    try (ConfigurableApplicationContext context = SpringApplication.run(Application.class,
        "--spring.config.import=spike:shop/db?prefix=db")) {
      String imported = context.getEnvironment().getProperty("db.user");
      SpikeClient spike = context.getBean(SpikeClient.class);
      try (SecretValues values = SecretValues.of(Map.of("user", "changed"))) {
        spike.put("shop/db", values);
      }
      REFRESHED.get(60, TimeUnit.SECONDS);
      try (SecretCache cache = spike.openCache(CacheSettings.DEFAULT); SecretValues cached = cache.get("shop/db")) {
        System.out.printf("Java %d, Spring Boot %s: imported %s, refreshed %s, cached %s, health indicator %s%n",
            Runtime.version().feature(), SpringBootVersion.getVersion(), imported,
            context.getEnvironment().getProperty("db.user"), cached.text("user"),
            context.containsBean("spikeHealthIndicator"));
      }
    }
  }
}
