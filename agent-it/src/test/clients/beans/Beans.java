package beans;

import java.util.Scanner;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.scheduling.concurrent.ThreadPoolExecutorFactoryBean;

/** A Spring context with each kind of bean. A line on standard input uses the lazy ones. */
public class Beans {

  /** A bean that says on which thread it is created. */
  public static class Part {
    private final int size;

    Part(int size) {
      this.size = size;
      System.out.println("created on " + Thread.currentThread().getName());
    }

    public int getSize() {
      return size;
    }
  }

  public record OfParent(int size) {}

  public record Made(Part part) {}

  @Bean({"main", "alias"})
  @Primary
  Part primary() {
    return new Part(1);
  }

  @Bean
  @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
  Part proxied() {
    return new Part(2);
  }

  @Bean
  @Lazy
  Part lazy() {
    return new Part(4);
  }

  @Bean
  @Lazy
  @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
  Part lazyProxied() {
    return new Part(5);
  }

  @Bean
  @Scope("prototype")
  Part prototype() {
    return new Part(7);
  }

  @Bean
  @Primary
  FactoryBean<Made> made() {
    return new FactoryBean<>() {
      @Override
      public Made getObject() {
        return new Made(new Part(6));
      }

      @Override
      public Class<?> getObjectType() {
        return Made.class;
      }
    };
  }

  @Bean
  Made switchedOff() {
    return null;
  }

  @Bean
  ThreadPoolExecutorFactoryBean pool() {
    return new ThreadPoolExecutorFactoryBean();
  }

  static void serve(ApplicationContext context) {
    for (var input = new Scanner(System.in); input.hasNextLine(); input.nextLine()) {
      context.getBean("lazy");
      context.getBean("lazyProxied", Part.class).getSize();
      context.getBean("made");
    }
  }

  public static void main(String[] arguments) {
    var parent = new AnnotationConfigApplicationContext();
    parent.registerBean("ofParent", OfParent.class, () -> new OfParent(3));
    parent.refresh();
    var context = new AnnotationConfigApplicationContext();
    context.setParent(parent);
    context.register(Beans.class);
    context.refresh();
    serve(context);
  }
}
