package org.example.blog;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Another vendor's Spring Boot application. */
@SpringBootApplication
public class Blog {
  public static void main(String[] args) {
    SpringApplication.run(Blog.class, args);
  }
}
