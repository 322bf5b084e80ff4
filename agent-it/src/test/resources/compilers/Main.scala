package demo

import scala.annotation.varargs

// refuses lookUp: entry of demo.Registry.lookUp() -> demo.Registry$.lookUp()
// counts lookUp: entry of demo.Registry$.lookUp()
object Registry { def lookUp(): Unit = Calls.note("lookUp") }

// counts greet: entry of demo.Greeter.greet()
// counts greet: entry of demo.Host.greet()
trait Greeter { def greet(): Unit = Calls.note("greet") }
class Host extends Greeter

// counts session: construction of demo.Session(..)
class Session(user: String = "guest") {
  Calls.note("session")
  def this(number: Int) = this(number.toString)
}

// refuses twice: entry of demo.Id.twice() -> demo.Id$.twice$extension(int)
// counts twice: entry of demo.Id$.twice$extension(int)
class Id(val number: Int) extends AnyVal { def twice: Int = { Calls.note("twice"); 2 * number } }

// counts accept: entry of demo.Mailer.accept(..)
class Mailer extends java.util.function.Consumer[String] { def accept(mail: String): Unit = Calls.note("accept") }

// refuses double: entry of demo.Doubler.apply(..) -> specialized
class Doubler extends (Int => Int) { def apply(number: Int): Int = { Calls.note("double"); 2 * number } }

class Depot {
  // counts send: entry of demo.Depot.send(..)
  def send(text: String = "", copies: Int = 1): Unit = Calls.note("send")

  // counts all: entry of demo.Depot.all(..)
  // refuses all: entry of demo.Depot.all(java.lang.String[]) -> demo.Depot.all(scala.collection.immutable.Seq)
  @varargs def all(texts: String*): Unit = Calls.note("all")

  // refuses spin: entry of demo.Depot.spin(int) -> loop
  final def spin(turns: Int): Unit = { Calls.note("spin"); if (turns > 0) spin(turns - 1) }

  // counts drain: entry of demo.Depot.drain(int)
  def drain(size: Int): Unit = { var left = size; while (left > 0) left -= 1; Calls.note("drain") }

  // counts find: exit of demo.Depot.find(..)
  def find(numbers: List[Int]): Int = { Calls.note("find"); numbers.foreach(each => if (each > 1) return each); 0 }
}

object Main {
  def main(args: Array[String]): Unit = {
    for (_ <- 1 to 10) {
      val depot = new Depot
      Registry.lookUp()
      new Host().greet()
      new Session()
      new Session(1)
      new Id(1).twice
      new Mailer().accept("")
      (new Mailer: java.util.function.Consumer[String]).accept("")
      (new Doubler: Int => Int)(1)
      depot.send()
      depot.all("")
      classOf[Depot].getMethod("all", classOf[Array[String]]).invoke(depot, Array(""))
      depot.spin(2)
      depot.drain(3)
      depot.find(List(1, 2))
    }
    Calls.serve()
  }
}
