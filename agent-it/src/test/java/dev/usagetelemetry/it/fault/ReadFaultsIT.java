package dev.usagetelemetry.it.fault;

import static dev.usagetelemetry.it.fault.Read.count;
import static dev.usagetelemetry.it.fault.Read.flag;
import static dev.usagetelemetry.it.fault.Read.id;
import static dev.usagetelemetry.it.fault.Read.number;
import static dev.usagetelemetry.it.fault.Read.token;
import static dev.usagetelemetry.it.fault.Read.version;

import java.util.ArrayList;
import java.util.List;

/** Objects of the host that misbehave when the agent reads them. */
class ReadFaultsIT extends Family {

  /** This many readers can be stuck for 2 s each within the 10 s of a report. */
  private static final int STUCK_AT_A_TIME = 4;

  ReadFaultsIT() {
    super("OBJECTS");
  }

  @Override
  List<FaultSequence> courses() {
    var courses = new ArrayList<FaultSequence>();
    for (var from = 0; from < STUCK.size(); from += STUCK_AT_A_TIME) {
      courses.add(
          new ReadCourse(STUCK.subList(from, Math.min(STUCK.size(), from + STUCK_AT_A_TIME))));
    }
    courses.addAll(quick());
    return courses;
  }

  /** Objects that return or throw at once. */
  static List<FaultSequence> quick() {
    return List.of(new ReadCourse(THROWING), new ReadCourse(CONTAINERS), new ReadCourse(VALUES));
  }

  private static final List<Read> STUCK =
      List.of(
          number("a getter waits", "b.stuck.waits()"),
          number("a getter waits and ignores interrupts", "b.stuck.waitsForEver()"),
          number("a getter parks", "b.stuck.parks()"),
          number("a getter spins", "b.stuck.spins()"),
          number("a getter waits for a lock", "b.stuck.wantsALock()"),
          number("a getter takes 4 s", "b.stuck.sleepsALittleTooLong()"),
          number("a getter calculates forever", "b.stuck.calculates()"),
          flag("a text waits", "b.stuck.whoseTextWaits() = 'x'"),
          count("an iterator waits", "b.stuck.whoseNextWaits()[*]"),
          count("an iterator is slow and never ends", "b.stuck.slowly()[*]"),
          number(
              "a class never finishes its initialization",
              "static(com.example.program.host.NeverBegins).value()"),
          number(
              "a field of a class that never finishes its initialization",
              "static(com.example.program.host.NeverBegins).VALUE"));

  private static final List<Read> THROWING =
      List.of(
          number("a getter throws", "b.throwing.runtime()"),
          number("a getter throws a checked exception", "b.throwing.checked()"),
          number("a getter throws an AssertionError", "b.throwing.assertion()"),
          number("a getter needs a missing class", "b.throwing.linkage()"),
          number("a getter recurses until the stack ends", "b.throwing.stackOverflow()"),
          number("a getter allocates more than the heap", "b.throwing.outOfMemory()"),
          number("a getter throws an OutOfMemoryError", "b.throwing.outOfMemoryThrown()"),
          number("a getter throws ThreadDeath", "b.throwing.threadDeath()"),
          number("a getter throws an InternalError", "b.throwing.internal()"),
          number("a getter throws an InterruptedException", "b.throwing.interrupted()"),
          number("a getter interrupts its reader", "b.throwing.interruptsTheReader()").or("7"),
          number("an exception has no message", "b.throwing.withoutText()"),
          number("an exception throws when it is printed", "b.throwing.whoseTextThrows()"),
          number("an exception is its own cause", "b.throwing.whoseCauseIsItself()"),
          number("an exception has a message of 10 MB", "b.throwing.withALongText()"),
          number(
              "a class fails to initialize",
              "static(com.example.program.host.FailsToBegin).value()"),
          number(
              "a field of a class that fails to initialize",
              "static(com.example.program.host.FailsToBegin).VALUE"),
          number("a class is missing", "static(com.example.program.host.NoSuchClass).value()"),
          count("a proxy throws in every method", "b.classes.proxyThatThrows()"),
          count("a proxy answers with another type", "b.classes.proxyOfAnotherType()"));

  private static final List<Read> CONTAINERS =
      List.of(
          count("a list changes during iteration", "b.containers.changing()[where it > 0]").any(),
          count("a map changes during iteration", "b.containers.changingMap()[where it > 0]").any(),
          number("a list changes while it is summed", "sum(b.containers.changing())").any(),
          count("an iterable never ends", "b.containers.endless()[*]"),
          flag("an endless iterable is searched", "any(b.containers.endless(), it = 2)"),
          count("a stream never ends", "b.containers.endlessStream()[*]"),
          count("a stream is used up", "b.containers.usedStream()[*]"),
          count("a list has two billion elements", "b.containers.huge()").or("2147483647"),
          count("a list of two billion is iterated", "b.containers.huge()[where it > 0]"),
          number("a sum of two billion elements", "sum(b.containers.huge()[*])"),
          count("an array has five million elements", "b.containers.hugeArray()").or("5000000"),
          count("an array of five million is iterated", "b.containers.hugeArray()[where it > 0]"),
          count("a list contains itself", "b.containers.ofItself()[*][*][*][*]").or("1"),
          flag("the text of a list that contains itself", "b.containers.ofItself() = 'x'")
              .or("false"),
          id("the id of a map that contains itself", "b.containers.mapOfItself()").any(),
          count("a size is negative", "b.containers.withANegativeSize()"),
          count("a size throws", "b.containers.withASizeThatThrows()"),
          count("an iterator throws", "b.containers.withASizeThatThrows()[*]"),
          count("a collection has no iterator", "b.containers.withoutAnIterator()[*]"),
          count("an iterable has no iterator", "b.containers.withAnIteratorThatIsNull()[*]"),
          count("an iterator promises a missing element", "b.containers.whoseNextIsMissing()[*]"),
          count("a map has no entries", "b.containers.mapWithoutEntries()"),
          number("a map throws on every lookup", "b.containers.mapWhoseGetThrows()['x']"),
          count("a list contains only nulls", "b.containers.ofNulls()").or("3"),
          number("a sum of nulls", "sum(b.containers.ofNulls()[*])").or("0"),
          count("a collection grows while it is read", "b.containers.growing()").any());

  private static final List<Read> VALUES =
      List.of(
          number("a box contains itself", "b.boxes.ofItself()"),
          number("a box in a box, 100,000 deep", "b.boxes.deep()").or("7"),
          number("null instead of a box", "b.boxes.nullInPlaceOfABox()"),
          number("a future is never done", "b.boxes.never()"),
          number("a future has failed", "b.boxes.failed()"),
          number("a future was cancelled", "b.boxes.cancelled()"),
          number("a future contains itself", "b.boxes.futureOfItself()"),
          number("a reference was cleared", "b.boxes.cleared()"),
          number("a supplier is not a number", "b.boxes.ofASupplier()"),
          token("a text throws", "b.texts.whoseTextThrows()"),
          token("a text is null", "b.texts.whoseTextIsNull()"),
          token("a text recurses", "b.texts.whoseTextRecurses()"),
          id("an id throws", "b.texts.whoseTextThrows()"),
          flag("an equality throws", "b.texts.whoseEqualsThrows() = b.texts.whoseTextIsNull()"),
          version("a version has 50 million letters", "b.texts.huge()"),
          token("a token has 50 million letters", "b.texts.huge()"),
          version("a version is a secret", "b.texts.secret()"),
          version("a version has half a character", "b.texts.withHalfACharacter()"),
          version("a version has control characters", "b.texts.withControlCharacters()")
              .or("\"1.2.3\""),
          version("a version is an address", "b.texts.address()"),
          number("a number is a secret", "b.texts.secret()"),
          number("a number is NaN", "b.numbers.notANumber()"),
          number("a number is infinite", "b.numbers.infinite()"),
          number("a number is a fraction", "b.numbers.fraction()"),
          number("a number has 100,000 digits", "b.numbers.vast()"),
          number("a number has a billion zeros after the decimal point", "b.numbers.tiny()"),
          number("a number has a billion zeros", "b.numbers.immense()"),
          number("a sum is too large", "b.numbers.most() + b.numbers.most()"),
          count("a count is negative", "b.numbers.negative()"),
          number("a number throws", "b.numbers.strange()"),
          number("a number is missing", "b.numbers.missing()"),
          flag("a flag is a number", "b.numbers.negative()"),
          flag("a comparison with a missing value", "b.numbers.missing() < 5"));
}
