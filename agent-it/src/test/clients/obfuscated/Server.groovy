package com.example

/** Makes one call, which goes through the overload that Groovy adds for a default argument. */
class Server {
  void fetch(String format = 'CSV') { format.length() }

  void resize(int size) { if (size <= 0) size = 16 }

  void open() { System.out.flush() }

  static void main(String[] arguments) {
    def server = new Server()
    server.fetch()
    server.open()
    System.in.read()
    println server
  }
}
