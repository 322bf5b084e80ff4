package dev.usagetelemetry.cli.check;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** A server for tests that check profiles against its class files. Nobody calls its methods. */
@SuppressWarnings({"unused", "UnusedVariable", "UnusedMethod"})
public class Shop {

  private final Map<String, Shelf> shelves = new ConcurrentHashMap<>();
  private final Optional<Till> till = Optional.empty();
  private final String name = "";
  private final Till[] tills = {};
  private final Mood mood = Mood.CALM;
  private final Map<Mood, Integer> byMood = Map.of();
  private final Basket basket = new Basket();
  private final Set<Mood> moods = Set.of();
  private final Set<Path> folders = Set.of();
  private final Rota<Shelf> rota = new Rota<>();
  private final Rota<Mood> moodRota = new Rota<>();
  private final InetAddress address = InetAddress.getLoopbackAddress();
  private final Duration wait = Duration.ZERO;
  private final byte[] secret = {};
  static final int DOORS = 2;

  public void open(int doors) {}

  public static Shop founded(String... names) {
    return new Shop();
  }

  Mood answer(Mood other) {
    return other;
  }

  double half(double of) {
    return of / 2;
  }

  int named(String... names) {
    return names.length;
  }

  public void close() {}

  CompletionStage<Shop> openLater() {
    return CompletableFuture.completedFuture(this);
  }

  String getVersion() {
    return "1.0.0";
  }

  boolean isCrowded() {
    return false;
  }

  int getMaxCustomers() {
    return 3;
  }

  Collection<Shelf> shelves() {
    return shelves.values();
  }

  <T> T part(Class<T> type) {
    return type.cast(this);
  }

  Object anything() {
    return this;
  }

  Thread clerk() {
    return Thread.currentThread();
  }

  int lengthOf(String text) {
    return text.length();
  }

  Keeper keeper() {
    return new Owner();
  }

  record Shelf(String label, int size, List<String> goods) {}

  record Till(long sum) {}

  enum Mood {
    CALM,
    BUSY
  }

  /** A container that implements no JDK interface. */
  static final class Basket {
    public int size() {
      return 0;
    }
  }

  static final class Rota<T> {
    final Set<T> entries = Set.of();

    boolean has(Object entry) {
      return entries.contains(entry);
    }
  }

  /** Inherits all its methods. */
  static final class Corner extends Shop implements Opener {}

  /** Serves when its future has completed. */
  static final class Online {
    CompletableFuture<Online> start() {
      return CompletableFuture.completedFuture(this);
    }
  }

  /** Returns a future from every start method. */
  static final class Branch {
    CompletableFuture<Branch> start() {
      return start(1);
    }

    CompletableFuture<Branch> start(int doors) {
      return CompletableFuture.completedFuture(this);
    }
  }

  /** Has nothing to report, not even a version. */
  public static final class Stall {
    void start() {}

    CompletableFuture<Void> start(int hours) {
      return CompletableFuture.completedFuture(null);
    }
  }

  interface Opener {
    void open(int doors);
  }

  interface Keeper {
    void rest();
  }

  static final class Owner implements Keeper {
    @Override
    public void rest() {}

    int years() {
      return 2;
    }
  }
}
