package planted;

import io.quarkus.agroal.DataSource;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Takes and returns connections, and pauses and resumes jobs, on request. */
@Singleton
@Path("/PLANTED")
public class Resource {

  @Inject javax.sql.DataSource first;

  @Inject
  @DataSource("PLANTED-second")
  javax.sql.DataSource second;

  @Inject Scheduler scheduler;

  private final Deque<Connection> taken = new ArrayDeque<>();

  /** Before 3.20, Quarkus creates a pool when the application first needs a connection. */
  void useEachPoolOnce(@Observes StartupEvent started) throws SQLException {
    take();
    giveBack();
  }

  @GET
  @Path("take")
  public synchronized String take() throws SQLException {
    taken.add(first.getConnection());
    taken.add(second.getConnection());
    return "ok";
  }

  @GET
  @Path("give-back")
  public synchronized String giveBack() throws SQLException {
    while (!taken.isEmpty()) {
      taken.pop().close();
    }
    return "ok";
  }

  @GET
  @Path("pause/{job}")
  public String pause(@PathParam("job") String job) {
    scheduler.pause(job);
    return "ok";
  }

  @GET
  @Path("pause-all")
  public String pauseAll() {
    scheduler.pause();
    return "ok";
  }

  @GET
  @Path("resume/{job}")
  public String resume(@PathParam("job") String job) {
    scheduler.resume(job);
    return "ok";
  }

  @Scheduled(identity = "PLANTED-job", every = "1h", delayed = "1h")
  void hourly() {}

  @Scheduled(identity = "PLANTED-other-job", cron = "0 0 3 * * ?")
  void nightly() {}
}
