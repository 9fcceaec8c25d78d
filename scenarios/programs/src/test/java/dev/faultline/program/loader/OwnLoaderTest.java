package dev.faultline.program.loader;

import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.incarnation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.IdleFault;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.File;
import java.lang.invoke.MethodHandles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

  @GuestTest("faults=[{on: {call: write, nth: 2}, for: 1s, kill: {target: reporter}}]")
  void aCallUnderAMonitorTriggersAKill() throws Exception {
    runInOwnLoader(Registration.class);
    if (incarnation() == 1) {
      Files.write(Path.of("log"), new byte[1]);
      hang();
    }
    assertThat(new File("log")).isEmpty();
  }

  /** An initializer needs the monitor under which another thread creates files. */
  public static final class Journal implements Runnable {
    private static final AtomicInteger FILES = new AtomicInteger();

    static final class Lazy {
      static {
        append();
      }
    }

    private static synchronized void append() {
      new File("file" + FILES.incrementAndGet()).mkdir();
    }

    @Override
    public void run() {
      Thread.ofPlatform().start(Journal::append);
      while (FILES.get() == 0) {
        Thread.yield();
      }
      System.out.println(new Lazy().getClass());
    }
  }

  public static final class Journals {
    public static void main(String[] arguments) throws Exception {
      for (int i = 0; i < 10; i++) {
        runInOwnLoader(Journal.class);
        Thread.sleep(100);
      }
      System.out.println("done");
      hang();
    }
  }

  @Test
  void aThreadThatHoldsAMonitorIsNotStalledAndGoesOnFirst() {
    ProgramRun run =
        ProgramRun.of(
                Journals.class,
                "faults=[{id: held, on: {call: create}, for: 1m, stall: {target: reporter}},"
                    + " {each: {call: create}, for: 1ms, pause: {target: reporter}}]")
            .withoutViolation();

    assertThat(run.log()).endsWith("n1 done");
    assertThat(run.result().faults()).hasSizeGreaterThan(5);
    assertThat(run.result().computeIdleFaults()).extracting(IdleFault::id).contains("held");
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
