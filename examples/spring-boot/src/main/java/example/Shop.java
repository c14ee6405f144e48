package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Has no code for SPIKE: the starter gives a rotated password to the connection pool. */
@SpringBootApplication
@RestController
public class Shop {

  private final JdbcClient database;

  Shop(JdbcClient database) {
    this.database = database;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @GetMapping("/")
  String connectedAt() {
    return database.sql("select backend_start::text from pg_stat_activity where pid = pg_backend_pid()")
        .query(String.class).single();
  }
}
