package com.example.shop;

import java.net.InetAddress;
import java.net.ServerSocket;

/** A tool of the shop's vendor. It reads the shop's settings, and keeps looking for free ports. */
public class Export {
  public static void main(String[] args) throws Exception {
    new ShopProperties();
    for (var round = 0; round < 40; round++) {
      try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        Thread.sleep(200);
      }
    }
    System.out.println("exported");
  }
}
