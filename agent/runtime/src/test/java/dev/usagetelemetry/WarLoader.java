package dev.usagetelemetry;

import net.bytebuddy.ByteBuddy;

/** Has the name and the state by which the agent sees that Tomcat has ended a war's loader. */
public class WarLoader extends CopyingLoader {
  public enum State {
    STARTED,
    DESTROYED
  }

  private static final Class<? extends WarLoader> OF_TOMCAT =
      new ByteBuddy()
          .subclass(WarLoader.class)
          .name("org.apache.catalina.loader.WebappClassLoaderBase")
          .make()
          .load(WarLoader.class.getClassLoader())
          .getLoaded();

  private State state = State.STARTED;

  protected WarLoader(ClassLoader parent) {
    super(parent);
  }

  public static WarLoader below(ClassLoader parent) throws ReflectiveOperationException {
    return OF_TOMCAT.getConstructor(ClassLoader.class).newInstance(parent);
  }

  public State getState() {
    return state;
  }

  public void undeploy() {
    state = State.DESTROYED;
  }
}
