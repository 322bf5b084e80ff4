package demo

import groovy.transform.CompileStatic
import groovy.transform.TailRecursive
import java.util.function.Consumer

// counts greet: entry of demo.Host.greet()
trait Greeter { void greet() { Calls.note('greet') } }
class Host implements Greeter {}

// counts session: construction of demo.Session(..)
// refuses session: construction of demo.Session() -> construction of demo.Session(java.lang.String)
class Session { Session(String user = 'guest') { Calls.note('session') } }

// counts ticket: construction of demo.Ticket(..)
class Ticket {
  Ticket(String text) { Calls.note('ticket') }
  Ticket(String first, int second) { this(first) }
}

// counts accept: entry of demo.Mailer.accept(..)
class Mailer implements Consumer<String> { void accept(String mail) { Calls.note('accept') } }

class Depot {
  // counts send: entry of demo.Depot.send(..)
  // counts send: exit of demo.Depot.send(java.lang.String, int)
  // refuses send: entry of demo.Depot.send() -> demo.Depot.send(java.lang.String, int)
  void send(String text = '', int copies = 1) { Calls.note('send') }

  // counts post: entry of demo.Depot.post(..)
  @CompileStatic static void post(String text = '') { Calls.note('post') }

  // refuses spin: entry of demo.Depot.spin(int) -> loop
  @TailRecursive int spin(int turns) { Calls.note('spin'); turns == 0 ? 0 : spin(turns - 1) }
}

10.times {
  def depot = new Depot()
  new Host().greet()
  new Session()
  new Ticket('', 2)
  new Mailer().accept('')
  [''].forEach(new Mailer())
  depot.send()
  depot.send('', 2)
  Depot.post()
  depot.spin(2)
}
Calls.serve()
