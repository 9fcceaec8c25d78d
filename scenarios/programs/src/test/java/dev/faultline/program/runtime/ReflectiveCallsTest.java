package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.junit.jupiter.api.Tag;

/** Dynamic languages and frameworks reach the JDK through reflection. */
@Tag("system")
class ReflectiveCallsTest {

  @GuestTest
  void reflectionReadsTheVirtualClock() throws Exception {
    long time = (long) System.class.getMethod("currentTimeMillis").invoke(null);
    assertThat(System.currentTimeMillis() - time).isBetween(0L, 1L);
  }

  @GuestTest
  void aMethodHandleReadsTheVirtualClock() throws Throwable {
    long time =
        (long)
            MethodHandles.lookup()
                .findStatic(System.class, "nanoTime", MethodType.methodType(long.class))
                .invokeExact();
    assertThat(System.nanoTime() - time).isBetween(0L, 1_000_000L);
  }

  @GuestTest
  void reflectionSeesTheCurrentThread() throws Exception {
    assertThat(Thread.class.getMethod("currentThread").invoke(null))
        .isSameAs(Thread.currentThread());
  }
}
