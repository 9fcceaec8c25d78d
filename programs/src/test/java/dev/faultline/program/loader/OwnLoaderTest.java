package dev.faultline.program.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.lang.invoke.MethodHandles;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;

/** The JVM initializes the classes of a guest's own loader, and pins the thread meanwhile. */
@Tag("system")
class OwnLoaderTest {

  public static final class Plugin implements Runnable {
    private static final AtomicBoolean IS_LOGGING = new AtomicBoolean();

    static final class Lazy {
      static {
        System.out.println(log());
      }
    }

    private static synchronized boolean log() {
      for (int i = 0; i < 100; i++) {
        IS_LOGGING.set(true);
      }
      return IS_LOGGING.getAndSet(false);
    }

    @Override
    public void run() {
      Thread other = Thread.ofPlatform().start(Plugin::log);
      while (other.isAlive() && !IS_LOGGING.get()) {
        Thread.onSpinWait();
      }
      try {
        MethodHandles.lookup().ensureInitialized(Lazy.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("not a nestmate", e);
      }
    }
  }

  public static final class Registration implements Runnable {
    static final class Driver {
      static {
        System.setProperty("drivers", String.valueOf(Integer.getInteger("drivers", 0) + 1));
      }
    }

    @Override
    public void run() {
      System.out.println(new Driver().getClass());
    }
  }

  @GuestTest
  void theClassOfTheSameNameOnTheClassPathStaysUninitialized() throws Exception {
    runInOwnLoader(Registration.class);
    assertThat(Integer.getInteger("drivers")).isEqualTo(1);
  }

  @GuestTest("system.config.preemption=50%")
  void anInitializerMayNeedTheMonitorOfAPreemptedThread() throws Exception {
    runInOwnLoader(Plugin.class);
  }

  private static void runInOwnLoader(Class<? extends Runnable> type) throws Exception {
    URL classes = type.getProtectionDomain().getCodeSource().getLocation();
    try (URLClassLoader own = new URLClassLoader(new URL[] {classes}, null)) {
      Runnable plugin = (Runnable) own.loadClass(type.getName()).getConstructor().newInstance();
      assertThat(plugin).isNotInstanceOf(type);
      plugin.run();
    }
  }
}
