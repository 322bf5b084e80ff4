package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;

/** The Spring Boot application of the guide for vendors. A line of input stops or restarts it. */
@SpringBootApplication
public class Shop {
  public static void main(String[] args) {
    var context = SpringApplication.run(Shop.class, args);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      if (input.nextLine().equals("stop")) {
        context.close();
        System.out.println("the shop is closed");
      } else {
        context = SpringApplication.run(Shop.class, args);
      }
    }
  }
}

@Component
@ConfigurationProperties("shop")
class ShopProperties {
  private int workers = 1;
  private boolean guestCheckout = true;

  public void setWorkers(int workers) {
    this.workers = workers;
  }
}

@Service
class Catalog {
  private final List<String> products = new ArrayList<>(List.of("tea", "coffee"));
}
