package com.example;

/** A server with the methods that ProGuard changes most. */
public class Server {
  private static long logged;

  public final Store store = System.nanoTime() == 0 ? new FileStore() : new RocksStore();
  public final Object[] sessions = {new Object(), new Object(), new Object()};
  public final int lanes;

  /** The last loop needs neither "this" nor the argument. */
  public Server(int lanes) {
    this.lanes = lanes;
    flush();
    for (int i = 0; i < logged % 3; i++) log(i);
  }

  public void grind(long bytes, String grain) {
    log(bytes + grain);
    for (int i = 0; i < logged % 3; i++) log(i);
  }

  /** The optimizer gives the argument's slot to the variable. */
  public void write(int bytes) {
    int blocks = bytes / 512 + 1;
    log(blocks);
    log(blocks);
  }

  /** Short enough to be copied into its callers. */
  public final void merge() {
    logged++;
  }

  /** The optimizer can turn this recursion into a loop. */
  private boolean deliver(int attempt) {
    log(attempt);
    if (attempt >= 3) return true;
    return deliver(attempt + 1);
  }

  public void send(int bytes) {
    log(bytes);
  }

  /** Assigns its argument, and no longer needs it at the exit. */
  public void send(int bytes, String to) {
    if (bytes <= 0) bytes = 16;
    log(bytes + to);
    for (int i = 0; i < logged % 3; i++) log(i);
  }

  public void connect(Object session) {
    log(session);
  }

  /** Assigns its argument, and no longer needs it at the exit. */
  public void close(Object session) {
    if (session == null) session = sessions[0];
    log(session);
    for (int i = 0; i < logged % 3; i++) log(i);
  }

  public void open() {
    flush();
  }

  private static void flush() {
    System.out.flush();
  }

  private static void log(Object line) {
    logged += String.valueOf(line).length();
  }

  public static void main(String[] arguments) throws Exception {
    int zero = arguments.length;
    Server server = new Server(3 + zero);
    server.grind(700 + zero, "rye");
    server.write(4096 + zero);
    for (int i = 0; i < 5 + zero; i++) server.merge();
    server.deliver(1 + zero);
    server.send(900 + zero, "north");
    server.send(100 + zero);
    for (Object session : server.sessions) server.connect(session);
    server.close(server.sessions[1]);
    server.open();
    System.in.read();
    log(server);
  }
}

interface Store {}

class RocksStore implements Store {}

class FileStore implements Store {}
