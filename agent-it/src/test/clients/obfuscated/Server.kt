package com.example

import kotlin.coroutines.*

val parked = ArrayList<Continuation<Unit>>()

suspend fun pause(): Unit = suspendCoroutine { parked.add(it) }

/** Makes one call that suspends twice, with an argument that the function does not use. */
class Server(val size: Int = 4) {
  suspend fun fetch(format: String, unused: Int): Int {
    pause()
    pause()
    return format.length
  }

  fun open() = System.out.flush()

  companion object {
    @JvmStatic
    fun main(arguments: Array<String>) {
      val server = Server()
      suspend { server.fetch("CSV", 7 + arguments.size) }
          .startCoroutine(Continuation(EmptyCoroutineContext) { it.getOrThrow() })
      while (parked.isNotEmpty()) parked.removeAt(0).resume(Unit)
      server.open()
      System.`in`.read()
      println(server)
    }
  }
}
