package demo

import kotlin.coroutines.*

val later = ArrayDeque<Continuation<Unit>>()
suspend fun pause() = suspendCoroutine<Unit> { later.add(it) }
fun launch(work: suspend () -> Unit) = work.startCoroutine(Continuation(EmptyCoroutineContext) {})

open class Depot {
  // counts begun: entry of demo.Depot.handle(..)
  // counts ended: exit of demo.Depot.handle(..)
  suspend fun handle(fails: Boolean) { Calls.note("begun"); pause(); check(!fails); pause(); Calls.note("ended") }

  // counts climb: entry of demo.Depot.climb(..)
  // counts climb: exit of demo.Depot.climb(..)
  suspend fun climb(steps: Int): Int { Calls.note("climb"); pause(); return if (steps == 0) 0 else climb(steps - 1) + 1 }

  // counts open: entry of demo.Depot.overridable(..)
  // counts open: exit of demo.Depot.overridable(..)
  open suspend fun overridable(size: Long) { pause(); pause(); Calls.note("open") }

  // counts handOver: entry of demo.Depot.handOver(..)
  // refuses handOver: exit of demo.Depot.handOver(..) -> entry
  suspend fun handOver() { Calls.note("handOver"); pause() }

  // counts ready: exit of demo.Depot.ready(..)
  suspend fun ready() { Calls.note("ready") }

  // counts send: entry of demo.Depot.send(..)
  // counts send: entry of demo.Depot.send(java.lang.String, int)
  // refuses send: entry of demo.Depot.send(java.lang.String) -> demo.Depot.send(java.lang.String, int)
  @JvmOverloads fun send(text: String = "", copies: Int = 1) { Calls.note("send") }

  // counts post: entry of demo.Depot.post(..)
  // counts short: entry of demo.Depot.post()
  fun post(text: String, copies: Int = 1) { Calls.note("post") }
  fun post() { Calls.note("post"); Calls.note("short"); post("") }

  // refuses timed: entry of demo.Depot.timed(..) -> inline
  inline fun timed(work: () -> Unit) { Calls.note("timed"); work() }

  // counts caller: entry of demo.Depot.caller()
  fun caller() { Calls.note("caller"); timed {} }

  // refuses spin: entry of demo.Depot.spin(int) -> loop
  tailrec fun spin(turns: Int) { Calls.note("spin"); if (turns > 0) spin(turns - 1) }

  // refuses find: entry of demo.Depot.find(..) -> value class
  fun find(name: String) { Calls.note("find") }
  fun find(id: Id) { Calls.note("find") }

  // counts hidden: entry of demo.Depot.hidden()
  @JvmSynthetic fun hidden() { Calls.note("hidden") }

  companion object {
    // refuses make: entry of demo.Depot.make() -> demo.Depot$Companion.make()
    // counts make: entry of demo.Depot$Companion.make()
    @JvmStatic fun make(): Depot { Calls.note("make"); return Depot() }
  }
}

// counts lookUp: entry of demo.Registry.lookUp()
object Registry { @JvmStatic fun lookUp() { Calls.note("lookUp") } }

// counts session: construction of demo.Session(..)
// refuses session: construction of demo.Session() -> construction of demo.Session(java.lang.String)
class Session(val user: String = "guest") { init { Calls.note("session") } }

// counts ticket: construction of demo.Ticket(..)
// counts blank: construction of demo.Ticket()
class Ticket(val number: Int, val seat: Int = 0) {
  init { Calls.note("ticket") }
  constructor() : this(1) { Calls.note("blank") }
}

// counts greet: entry of demo.Greeter.greet()
// counts greet: entry of demo.Host.greet()
// refuses greet: entry of demo.Greeter$DefaultImpls.greet(..) -> demo.Greeter.greet()
interface Greeter { fun greet() { Calls.note("greet") } }
class Host : Greeter

// refuses run: entry of demo.Id.run() -> value class
@JvmInline value class Id(val number: Int) : Runnable { override fun run() { Calls.note("run") } }

fun main() {
  repeat(10) {
    val depot = Depot.make()
    Depot::class.java.getMethod("make").invoke(null)
    launch { depot.handle(false); depot.climb(2); depot.overridable(1); depot.handOver(); depot.ready() }
    launch { depot.handle(true) }
    depot.send()
    Depot::class.java.getMethod("send", String::class.java).invoke(depot, "")
    depot.post()
    depot.caller()
    depot.spin(2)
    depot.hidden()
    Registry.lookUp()
    Session()
    Session::class.java.getConstructor().newInstance()
    Ticket()
    Ticket(2)
    Host().greet()
    Id(1).run()
  }
  while (later.isNotEmpty()) later.removeFirst().resume(Unit)
  Calls.serve()
}
