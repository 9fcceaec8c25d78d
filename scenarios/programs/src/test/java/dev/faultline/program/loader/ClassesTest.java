package dev.faultline.program.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;

/** Each test runs twice, the second time on classes that the first run has used. */
@Tag("system")
class ClassesTest {
  private static final List<String> EVENTS = new ArrayList<>();

  private static String note(String event) {
    EVENTS.add(event);
    return event;
  }

  interface WithDefault {
    String NAME = note("interface");

    default String name() {
      return "default";
    }
  }

  static class Base {
    static final String BASE = note("base");
  }

  static final class Derived extends Base implements WithDefault {
    static final String DERIVED = note("derived");
  }

  enum Counter {
    INSTANCE;

    @SuppressWarnings("ImmutableEnumChecker") // The state is what is tested.
    int count;
  }

  static final class Broken {
    static final int VALUE = Integer.parseInt("broken");
  }

  static final class Waiting {
    static final String VALUE =
        CompletableFuture.completedFuture("ready").thenApplyAsync(Function.identity()).join();
  }

  static final class Introspective {
    static final String TRACED = new Throwable().getStackTrace()[0].getMethodName();
    static final String WALKED =
        StackWalker.getInstance().walk(frames -> frames.findFirst()).orElseThrow().getMethodName();
  }

  public static final class Plugin implements LongSupplier {
    @Override
    public long getAsLong() {
      return System.currentTimeMillis();
    }
  }

  @GuestTest
  void classesAreInitializedLazilyAndInOrder() {
    assertThat(Derived.class.getSimpleName()).isEqualTo("Derived");
    assertThat(EVENTS).isEmpty();
    assertThat(new Derived().name()).isEqualTo("default");
    assertThat(EVENTS).containsExactly("base", "interface", "derived");
  }

  @GuestTest
  void reflectionInitializesAndSeesTheOriginalClass() throws Exception {
    Field field = Base.class.getDeclaredField("BASE");
    assertThat(field.get(null)).isEqualTo("base");
    assertThat(Modifier.toString(field.getModifiers())).isEqualTo("static final");
    assertThat(Base.class.getDeclaredFields()).containsExactly(field);
    assertThat(Base.class.getDeclaredMethods()).isEmpty();
  }

  @GuestTest
  void aHandleForAStaticFieldInitializes() throws Throwable {
    assertThat(
            (String)
                MethodHandles.lookup()
                    .unreflectGetter(Base.class.getDeclaredField("BASE"))
                    .invoke())
        .isEqualTo("base");
  }

  @GuestTest
  void enumConstantsAreNew() {
    assertThat(++Counter.valueOf("INSTANCE").count).isEqualTo(1);
    assertThat(EnumSet.allOf(Counter.class)).containsExactly(Counter.INSTANCE);
  }

  @GuestTest
  void aFailedInitializerIsRemembered() {
    assertThatThrownBy(() -> System.out.println(Broken.VALUE))
        .isInstanceOf(ExceptionInInitializerError.class);
    assertThatThrownBy(() -> System.out.println(Broken.VALUE))
        .isInstanceOf(NoClassDefFoundError.class);
  }

  @GuestTest
  void anInitializerHasItsNameOnTheStack() {
    assertThat(List.of(Introspective.TRACED, Introspective.WALKED)).containsOnly("<clinit>");
  }

  @GuestTest
  void anInitializerMayWait() {
    assertThat(Waiting.VALUE).isEqualTo("ready");
  }

  @GuestTest
  void proxiesAndSerializationWork() throws Exception {
    WithDefault proxy =
        (WithDefault)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {WithDefault.class},
                (self, method, arguments) -> "proxy");
    assertThat(proxy.name()).isEqualTo("proxy");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(Counter.INSTANCE);
    }
    assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
        .isSameAs(Counter.INSTANCE);
  }

  @GuestTest
  void classesOfAGuestsOwnLoaderAreSimulatedToo() throws Exception {
    try (URLClassLoader own =
        new URLClassLoader(
            new URL[] {Plugin.class.getProtectionDomain().getCodeSource().getLocation()}, null)) {
      LongSupplier clock =
          (LongSupplier) own.loadClass(Plugin.class.getName()).getConstructor().newInstance();
      assertThat(clock).isNotInstanceOf(Plugin.class);
      assertThat(System.currentTimeMillis() - clock.getAsLong()).isBetween(-1L, 0L);
    }
  }
}
