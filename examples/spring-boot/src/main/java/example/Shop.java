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
  String databaseUser() {
    return database.sql("select session_user::text").query(String.class).single();
  }
}
