package com.example.eventstore;

/** Runs the administrator's commands, one per line. */
final class Console {

  private final Node node;

  Console(Node node) {
    this.node = node;
  }

  /**
   * Runs one command: {@code project start NAME}, {@code subscribe STREAM GROUP}, {@code
   * unsubscribe STREAM GROUP} or {@code lose-leader}.
   */
  void obey(String line) {
    var words = line.split(" ", -1);
    switch (words[0]) {
      case "project" -> node.projections().run(words[2]);
      case "subscribe" -> node.subscriptions().subscribe(words[1], words[2]);
      case "unsubscribe" -> node.subscriptions().unsubscribe(words[1], words[2]);
      case "lose-leader" -> node.loseLeader();
      default -> throw new IllegalArgumentException("No such command: " + line);
    }
  }
}
