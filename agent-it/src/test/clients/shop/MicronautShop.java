package planted;

import io.micronaut.aop.Around;
import io.micronaut.aop.InterceptorBean;
import io.micronaut.aop.MethodInterceptor;
import io.micronaut.aop.MethodInvocationContext;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.Micronaut;
import io.micronaut.runtime.context.scope.Refreshable;
import jakarta.inject.Singleton;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** With Netty's server among its libraries it serves; without, it can be a worker. */
public class MicronautShop {

  @Refreshable
  public static class Settings {
    private int workers;

    public int getWorkers() {
      return workers;
    }

    public void setWorkers(int count) {
      workers = count;
    }
  }

  @Around
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Traced {}

  @InterceptorBean(Traced.class)
  public static class Tracer implements MethodInterceptor<Object, Object> {
    @Override
    public Object intercept(MethodInvocationContext<Object, Object> call) {
      return call.proceed();
    }
  }

  @Singleton
  public static class Pool {
    private int workers;

    @Traced
    public void setWorkers(int count) {
      workers = count;
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    ApplicationContext context = Micronaut.run(MicronautShop.class, arguments);
    if (Boolean.getBoolean("shop.worker")) {
      context.getBean(Settings.class).setWorkers(8);
      context.getBean(Pool.class).setWorkers(8);
      new Engine(context.getBean(Settings.class), context.getBean(Pool.class)).run();
    }
    System.out.println("The shop is open");
  }
}
