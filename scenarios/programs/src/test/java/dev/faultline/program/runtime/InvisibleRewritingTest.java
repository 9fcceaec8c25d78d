package dev.faultline.program.runtime;

import static dev.faultline.program.InGuest.hang;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.FileInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

@Tag("system")
class InvisibleRewritingTest {

  @SuppressWarnings("serial") // The default serialVersionUID is the subject.
  static class Counter implements Serializable {
    static final transient List<String> NAMES = new ArrayList<>();
    static transient int instances;

    int count;

    public synchronized void add(int[] amounts) {
      count += amounts.length;
    }

    public void add(int amount) {
      synchronized (this) {
        count += amount;
      }
    }
  }

  @SuppressWarnings("serial")
  static class WithoutInitializer implements Serializable {
    static int instances;
  }

  static final class Reflects {
    public static void main(String[] arguments) {
      describe().forEach(System.out::println);
      hang();
    }

    static List<String> describe() {
      return Stream.of(Counter.class, WithoutInitializer.class)
          .flatMap(type ->
              Stream.of(
                  Arrays.toString(type.getDeclaredFields()),
                  Stream.of(type.getDeclaredMethods())
                      .map(Object::toString)
                      .sorted()
                      .toList()
                      .toString(),
                  Long.toString(ObjectStreamClass.lookup(type).getSerialVersionUID())))
          .toList();
    }
  }

  static final class Traces {
    static final class Initialized {
      static final Throwable TRACE = new Throwable();
      static final Class<?> CALLER =
          StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
    }

    public static void main(String[] arguments) throws Exception {
      print(Initialized.TRACE.getStackTrace());
      System.out.println(Initialized.CALLER.getSimpleName());
      print(Thread.currentThread().getStackTrace());
      CompletableFuture<Throwable> inThread = new CompletableFuture<>();
      new Thread(() -> inThread.complete(new Throwable())).start();
      print(inThread.get().getStackTrace());
      hang();
    }

    private static void print(StackTraceElement[] frames) {
      System.out.println(
          Stream.of(frames)
              .map(frame -> frame.toString().replaceAll(".*\\.(.*?)(\\$main.*)?\\(.*", "$1"))
              .toList());
    }
  }

  @GuestTest
  void aNewObjectIsAnObjectWithASeededHashCode() {
    Object object = new Object();
    int hash = object.hashCode();
    synchronized (object) {
      System.out.println(object);
    }

    assertThat(object.getClass()).isSameAs(Object.class);
    assertThat(Stream.of(object).<Class<?>>map(Object::getClass)).containsExactly(Object.class);
    assertThat(object).hasToString("java.lang.Object@" + Integer.toHexString(hash));
    assertThat(System.identityHashCode(object)).isEqualTo(hash);
    assertThat(Stream.generate(() -> new Object().hashCode()).limit(100)).doesNotHaveDuplicates();
    assertThatThrownBy(
            () -> new ObjectOutputStream(OutputStream.nullOutputStream()).writeObject(object))
        .hasMessage("java.lang.Object");
  }

  @Test
  void membersAndDefaultSerialVersionUidsAreThoseOfAPlainJvm() {
    assertThat(ProgramRun.of(Reflects.class).withoutViolation().log())
        .isEqualTo(Reflects.describe().stream().map("n1 "::concat).toList());
  }

  @Test
  void stacksHaveNoFramesOfTheSimulator() {
    assertThat(ProgramRun.of(Traces.class).withoutViolation().log())
        .containsExactly(
            "n1 [<clinit>, main]", "n1 Traces", "n1 [getStackTrace, main]", "n1 [lambda, run]");
  }

  @GuestTest
  void anErrorOfTheSimulatedMachineBeginsInTheJdk() {
    Throwable missing = catchThrowable(() -> new FileInputStream("/missing").close());

    assertThat(missing.getStackTrace())
        .noneMatch(frame -> "app".equals(frame.getClassLoaderName()));
    assertThat(missing.getStackTrace()[0].getModuleName()).isEqualTo("java.base");
  }

  /** In the second run, the loader still has the class of the first. */
  @GuestTest
  void aClassThatIsNotYetGeneratedIsMissingWithTheSameStackInEachRun() throws Exception {
    String name = InvisibleRewritingTest.class.getName() + "Generated";
    catchThrowable(() -> Class.forName(name)).printStackTrace();
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V21, 0, name.replace('.', '/'), null, "java/lang/Object", null);
    MethodHandles.lookup().defineClass(writer.toByteArray());
  }

  @GuestTest
  void thePackagesOfTheJdkAreOpen() throws Exception {
    Buffer.class.getDeclaredField("address").setAccessible(true);

    assertThat(Class.forName("jdk.internal.misc.VM").getMethod("isBooted").invoke(null))
        .isEqualTo(true);
    assertThat(Object.class.getModule().isOpen("java.nio")).isFalse();
  }
}
