package planted;

import io.dropwizard.Application;
import io.dropwizard.Configuration;
import io.dropwizard.setup.Environment;

/** A program with Dropwizard 2. Argument: the first of two ports. */
public final class OldDropwizardServer extends Application<Configuration> {

  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[0]);
    for (String kind : new String[] {"admin", "application"}) {
      System.setProperty("dw.server." + kind + "Connectors[0].port", Integer.toString(port++));
      System.setProperty("dw.server." + kind + "Connectors[0].bindHost", "127.0.0.1");
    }
    new OldDropwizardServer().run("server");
    System.out.println("OldDropwizardServer is up");
  }

  @Override
  public void run(Configuration configuration, Environment environment) {}
}
