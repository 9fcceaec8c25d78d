package dev.faultline.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Runs a {@link GuestTest} in a worker. */
final class GuestTestRunner implements InvocationInterceptor {

  private static final String PASSED = "the test has passed";

  static final class Main {
    public static void main(String[] arguments) throws Throwable {
      Class<?> type = Class.forName(arguments[0]);
      Constructor<?> constructor = type.getDeclaredConstructor();
      Method test = type.getDeclaredMethod(arguments[1]);
      constructor.setAccessible(true);
      test.setAccessible(true);
      try {
        test.invoke(constructor.newInstance());
      } catch (InvocationTargetException e) {
        throw e.getTargetException();
      }
      System.out.println(PASSED);
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  @Override
  public void interceptTestMethod(
      InvocationInterceptor.Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> context,
      ExtensionContext extension) {
    invocation.skip();
    Method test = context.getExecutable();
    String arguments =
        "system.config.args=[" + test.getDeclaringClass().getName() + ", " + test.getName() + "]";
    String[] overrides =
        Stream.concat(Stream.of(arguments), Stream.of(test.getAnnotation(GuestTest.class).value()))
            .toArray(String[]::new);
    assertThat(ProgramRun.of(Main.class, overrides).withoutViolation().log())
        .contains("n1 " + PASSED);
  }
}
