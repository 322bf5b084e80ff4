package beans;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Scanner;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * A Spring context without annotation processing, which therefore has not looked at its lazy beans.
 * Each line on standard input names a bean to use.
 */
public class LazyBeans {

  @Retention(RetentionPolicy.RUNTIME)
  public @interface Job {}

  @Job
  public static class Part {
    final int size = 1;
  }

  public static class Statistics {
    final boolean on = !Boolean.getBoolean("quiet");
  }

  /** Only an instance knows what it makes. */
  public static class Client<T> implements FactoryBean<T> {
    public Client() {
      System.out.println("created on " + Thread.currentThread().getName());
    }

    @Override
    @SuppressWarnings("unchecked")
    public T getObject() {
      return (T) "client";
    }

    @Override
    public Class<?> getObjectType() {
      return String.class;
    }
  }

  static void serve(ApplicationContext context) {
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      context.getBean(input.nextLine());
    }
  }

  public static void main(String[] arguments) {
    var context = new GenericApplicationContext();
    context.registerBean("part", Part.class);
    context.registerBean("statistics", Statistics.class, bean -> bean.setLazyInit(true));
    context.registerBean("client", Client.class, bean -> bean.setLazyInit(true));
    context.refresh();
    Part.class.getAnnotation(Job.class); // A profile can name only a loaded class.
    serve(context);
  }
}
