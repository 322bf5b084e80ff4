package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.wiring.AllLoadedClasses;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.Test;

class LoadedClassesTest {

  /** Several class loaders define a copy of this class. */
  static final class Config {}

  private static final String NAME = Config.class.getName();
  private static final ClassLoader SERVER = LoadedClassesTest.class.getClassLoader();

  @Test
  void finds_the_copy_of_a_class_that_the_server_sees() throws Exception {
    var one = new CopyingLoader(SERVER);
    var other = new CopyingLoader(SERVER);
    var inOne = one.copy(Config.class);
    var inOther = other.copy(Config.class);
    var loaded = new LoadedClasses(() -> new Class<?>[] {inOther, Config.class, inOne});

    assertThat(loaded.find(NAME, one)).isSameAs(inOne);
    assertThat(loaded.find(NAME, other)).isSameAs(inOther);
    assertThat(loaded.find(NAME, SERVER)).isSameAs(Config.class);
    assertThat(loaded.find(NAME, new CopyingLoader(one))).isSameAs(inOne);
  }

  /** The JVM's own records show this, so the agent need not ask a class loader. */
  @Test
  void finds_a_class_that_another_loader_defined() throws Exception {
    var type = new CopyingLoader(SERVER).copy(Config.class);
    var importing =
        new ClassLoader(null) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.equals(NAME)) {
              return type;
            }
            throw new ClassNotFoundException(name);
          }
        };
    assertThat(ofThisJvm().find(NAME, importing)).isNull();

    assertThat(Class.forName(NAME, false, importing)).isSameAs(type);
    assertThat(ofThisJvm().find(NAME, importing)).isSameAs(type);
  }

  @Test
  void neither_loads_a_class_nor_takes_that_of_another_application() throws Exception {
    var other = new CopyingLoader(SERVER).copy(Config.class);
    var watched =
        new ClassLoader(null) {
          @Override
          protected Class<?> findClass(String name) {
            throw new AssertionError("asked to load " + name);
          }
        };
    assertThat(new LoadedClasses(() -> new Class<?>[] {other}).find(NAME, watched)).isNull();
  }

  private static LoadedClasses ofThisJvm() {
    return new LoadedClasses(new AllLoadedClasses(ByteBuddyAgent.install()));
  }
}
