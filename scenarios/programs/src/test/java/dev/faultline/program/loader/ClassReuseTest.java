package dev.faultline.program.loader;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.incarnation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V21;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import dev.faultline.program.ProgramRun;
import dev.faultline.program.bridge.JdkInternals;
import java.io.Closeable;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.utility.RandomString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/** A restarted process gets the classes of its predecessor, and none of its objects. */
@Tag("system")
class ClassReuseTest {
  private static final String KILL = "faults=[{at: 1s, for: 1s, kill: {target: n1}}]";
  private static final String SELF = "dev/faultline/program/loader/ClassReuseTest";
  private static final String GETTER = "()Ljava/lang/Object;";
  private static final List<Object> CREATED = new ArrayList<>();

  sealed interface Shape {}

  enum Color implements Shape {
    RED,
    GREEN
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Painted {
    Color value();
  }

  interface Wall {
    @Painted(Color.GREEN)
    Object color();
  }

  public interface GaugeMBean {
    Object CREATED_BY_INITIALIZER = create();

    int getValue();
  }

  public static final class Gauge implements GaugeMBean {
    @Override
    public int getValue() {
      return CREATED.size();
    }
  }

  /** A test defines this class itself, as Javassist does to patch one. */
  static final class Patched {
    static final Object FIELD = create();

    static Object get() {
      return FIELD;
    }
  }

  static Object create() {
    CREATED.add(new Object());
    return CREATED.getLast();
  }

  static Object constant(MethodHandles.Lookup caller, String name, Class<?> type) {
    return create();
  }

  static CallSite callSite(
      MethodHandles.Lookup caller, String name, MethodType type, Object argument) {
    return new ConstantCallSite(MethodHandles.constant(Object.class, List.of(argument, create())));
  }

  static CallSite clock(MethodHandles.Lookup caller, String name, MethodType type) {
    return new ConstantCallSite(MethodHandles.constant(Object.class, System.currentTimeMillis()));
  }

  static CallSite slow(MethodHandles.Lookup caller, String name, MethodType type)
      throws InterruptedException {
    Thread.sleep(10);
    return new ConstantCallSite(MethodHandles.constant(Object.class, create()));
  }

  static CallSite generator(MethodHandles.Lookup caller, String name, MethodType type)
      throws ReflectiveOperationException {
    // Each test needs a name of its own, because tests share loaders.
    Class<?> target = define("Target" + name, code -> code.visitLdcInsn("target"));
    return new ConstantCallSite(caller.findStatic(target, "get", type));
  }

  @GuestTest(KILL)
  void switchesSeeTheNewEnumConstants() throws Exception {
    beforeAndAfterARestart(() -> {
      Shape shape = Color.GREEN;
      assertThat(
              switch (shape) {
                case Color.RED -> 1;
                case Color.GREEN -> 2;
              })
          .isEqualTo(2);
      assertThat(
              switch (Color.RED) {
                case RED -> 1;
                case Color other -> other.name().length();
              })
          .isEqualTo(1);
    });
  }

  @GuestTest(KILL)
  void aProxysMethodsHaveNewAnnotations() throws Exception {
    beforeAndAfterARestart(() -> assertThat(wall().color()).isSameAs(Color.GREEN));
  }

  @GuestTest
  void aProxysNameDependsOnlyOnItsInterfaces() {
    String first = proxyName(Runnable.class, Closeable.class);
    assertThat(proxyName(Closeable.class, Runnable.class)).isNotEqualTo(first);
    assertThat(proxyName(Runnable.class, Closeable.class))
        .isEqualTo(first)
        .matches("jdk\\.proxy1\\.\\$Proxy\\d+");
  }

  @GuestTest(KILL)
  void theLoadersAssertionStatusEndsWithItsProcess() throws Exception {
    beforeAndAfterARestart(() -> {
      assertThat(Wall.class.desiredAssertionStatus()).isFalse();
      ClassLoader.getSystemClassLoader().setDefaultAssertionStatus(true);
      assertThat(Wall.class.desiredAssertionStatus()).isTrue();
    });
  }

  @GuestTest(KILL)
  void jmxInitializesTheInterfaceOfABeanAgain() throws Exception {
    beforeAndAfterARestart(() -> {
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      ObjectName name = new ObjectName("test:type=Gauge");
      server.registerMBean(new Gauge(), name);
      assertThat(server.getAttribute(name, "Value")).isEqualTo(1);
    });
  }

  @GuestTest(KILL)
  void callSitesAndConstantsAreLinkedOnceInEachProcess() throws Exception {
    beforeAndAfterARestart(() -> {
      ConstantDynamic constant =
          new ConstantDynamic("first", "Ljava/lang/Object;", bootstrap("constant"));
      Class<?> type =
          define(
              "Linking",
              code -> {
                code.visitLdcInsn(constant);
                code.visitInvokeDynamicInsn("both", GETTER, bootstrap("callSite"), constant);
              });
      assertThat(get(type)).isEqualTo(CREATED.subList(1, 3)).isSameAs(get(type));
      assertThat(CREATED).hasSize(3);
    });
  }

  @GuestTest
  void aBootstrapMethodSeesTheSimulatedClock() throws Exception {
    assertThat(get(callerOf("clock", "Clock"))).isEqualTo(System.currentTimeMillis());
  }

  @GuestTest
  void threadsThatLinkACallSiteAtOnceGetOneTarget() throws Exception {
    Class<?> caller = callerOf("slow", "Slow");
    Thread other = inBackground(() -> assertThat(get(caller)).isSameAs(CREATED.get(1)));
    assertThat(get(caller)).isSameAs(CREATED.get(1));
    other.join();
    assertThat(CREATED).as("the caller's field, and two results").hasSize(3);
  }

  @GuestTest(KILL)
  void aBootstrapMethodMayGenerateAClass() throws Exception {
    beforeAndAfterARestart(
        () -> assertThat(get(callerOf("generator", "InGuest"))).isEqualTo("target"));
  }

  @GuestTest
  void aClassThatReplacesOneOfTheClassPathIsInitializedOnce() throws Exception {
    try (InputStream file = ClassLoader.getSystemResourceAsStream(SELF + "$Patched.class")) {
      MethodHandles.lookup().defineClass(file.readAllBytes());
    }
    assertThat(Patched.get()).isSameAs(Patched.FIELD);
    assertThat(CREATED).hasSize(1);
  }

  @GuestTest(KILL)
  void aGeneratedClassIsUnknownUntilItIsDefinedAndIsThenInitializedAgain() throws Exception {
    beforeAndAfterARestart(() -> {
      String name = (SELF + "Same").replace('/', '.');
      assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
      assertThatThrownBy(() -> ClassLoader.getSystemClassLoader().loadClass(name))
          .isInstanceOf(ClassNotFoundException.class);
      Consumer<MethodVisitor> body =
          code -> code.visitFieldInsn(GETSTATIC, SELF + "Same", "FIELD", "Ljava/lang/Object;");
      Class<?> type = define("Same", body);
      assertThat(CREATED).isEmpty();
      assertThat(get(type)).isSameAs(CREATED.getFirst());
      assertThat(Class.forName(name)).isSameAs(type);
      assertThatThrownBy(() -> define("Same", body)).isInstanceOf(LinkageError.class);
    });
  }

  @GuestTest(KILL)
  void hiddenClassesAreNew() throws Exception {
    beforeAndAfterARestart(() -> {
      byte[] bytes = generate("Hidden", code -> code.visitLdcInsn("hidden"));
      assertThat(get(MethodHandles.lookup().defineHiddenClass(bytes, true).lookupClass()))
          .isEqualTo("hidden");
      assertThat(CREATED).hasSize(1);
    });
  }

  /** Like Hibernate's proxies, it has a fixed name, and fields with random names. */
  @GuestTest(KILL)
  void byteBuddysClassesAreReused() throws Exception {
    beforeAndAfterARestart(() -> {
      Class<?> proxy =
          new ByteBuddy()
              .subclass(Wall.class)
              .name(Wall.class.getName() + "$Proxy")
              .defineField("handler", InvocationHandler.class)
              .method(ElementMatchers.named("color"))
              .intercept(InvocationHandlerAdapter.toField("handler"))
              .make()
              .load(
                  Wall.class.getClassLoader(),
                  ClassLoadingStrategy.UsingLookup.of(MethodHandles.lookup()))
              .getLoaded();
      assertThat(proxy.getDeclaredFields())
          .anyMatch(field -> field.getName().startsWith("cachedValue$"));
    });
  }

  /** Logs two of Byte Buddy's names, and a number of its own. */
  public static final class DrawsNames {
    public static void main(String[] arguments) {
      System.out.println(RandomString.make());
      System.out.println(RandomString.make());
      System.out.println(new Random().nextLong());
    }
  }

  @Test
  void onlyByteBuddysNamesAreTheSameUnderAllSeeds() {
    List<String> first = ProgramRun.once(DrawsNames.class, "seed=1").log();
    List<String> second = ProgramRun.once(DrawsNames.class, "seed=2").log();

    assertThat(first).doesNotHaveDuplicates().startsWith(second.get(0), second.get(1));
    assertThat(first.get(2)).isNotEqualTo(second.get(2));
  }

  /** The second run has a new loader, so it shows that the first one's replay is invisible. */
  @GuestTest(KILL)
  void aGeneratedClassMayDifferFromThatOfTheLastProcess() throws Exception {
    String text = "incarnation " + incarnation();
    Path log =
        Files.writeString(
            Path.of("log"), text + ";", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    System.out.println(text + " draws " + Math.random());
    Thread.sleep(10);
    assertThat(get(define("Varying", code -> code.visitLdcInsn(text)))).isEqualTo(text);
    if (text.endsWith("1")) {
      hang();
    }
    assertThat(log).hasContent("incarnation 1;incarnation 2;");
  }

  /** Logs whether its loader is a used one, and then needs a new one. */
  public static final class SeesItsLoader {
    public static void main(String[] arguments) throws Exception {
      String text = "incarnation " + incarnation();
      System.out.println(marksOfTheLoader().put("seen", "") == null ? "new" : "used");
      Thread.sleep(10);
      define("Revealing", code -> code.visitLdcInsn(text));
      hang();
    }
  }

  @Test
  void aReplayThatDiffersIsAFailureOfTheSimulator() {
    assertThatThrownBy(() -> ProgramRun.once(SeesItsLoader.class, KILL))
        .isInstanceOf(SimulatorFailureException.class)
        .hasMessageContaining("behaved differently");
  }

  /** The second process never generates the first one's class, so its requests are kept. */
  @GuestTest({KILL, TWO_NODES})
  @Tag("nightly")
  void aProcessMovesToANewLoaderBeforeItsRequestsFillTheHeap() throws Exception {
    DatagramPacket packet = new DatagramPacket(new byte[64_000], 64_000);
    int count = 1_100;
    try (DatagramSocket socket = new DatagramSocket(7)) {
      if (host().equals("n2")) {
        Thread.sleep(3_000);
        packet.setSocketAddress(new InetSocketAddress("n1", 7));
        for (int i = 0; i < count; i++) {
          socket.send(packet);
          Thread.sleep(1);
        }
        hang();
      }
      if (incarnation() == 1) {
        define("Once", code -> code.visitLdcInsn("once"));
        marksOfTheLoader().put("moves", "");
        hang();
      }
      for (int i = 0; i < count; i++) {
        socket.receive(packet);
      }
    }
    assertThat(marksOfTheLoader()).doesNotContainKey("moves");
  }

  private static void beforeAndAfterARestart(InGuest.Action action) throws Exception {
    action.run();
    String test = new Throwable().getStackTrace()[1].getMethodName();
    if (incarnation() == 1) {
      marksOfTheLoader().put(test, "");
      hang();
    }
    assertThat(marksOfTheLoader()).as("the classes are kept").containsKey(test);
  }

  /** Returns a map that the application class loader does not use, and keeps for its lifetime. */
  @SuppressWarnings("unchecked")
  private static Map<String, Object> marksOfTheLoader() {
    Object unsafe = JdkInternals.unsafe();
    return (Map<String, Object>)
        JdkInternals.getReference(
            unsafe,
            ClassLoader.getSystemClassLoader(),
            JdkInternals.fieldOffset(unsafe, ClassLoader.class, "parallelLockMap"));
  }

  private static String proxyName(Class<?>... interfaces) {
    return Proxy.newProxyInstance(new ClassLoader() {}, interfaces, (self, method, arguments) -> 0)
        .getClass()
        .getName();
  }

  private static Class<?> callerOf(String bootstrap, String name) throws IllegalAccessException {
    return define(name, code -> code.visitInvokeDynamicInsn(name, GETTER, bootstrap(bootstrap)));
  }

  private static Wall wall() {
    return (Wall)
        Proxy.newProxyInstance(
            Wall.class.getClassLoader(),
            new Class<?>[] {Wall.class},
            (self, method, arguments) -> method.getAnnotation(Painted.class).value());
  }

  private static Handle bootstrap(String name) {
    for (Method method : ClassReuseTest.class.getDeclaredMethods()) {
      if (method.getName().equals(name)) {
        return new Handle(H_INVOKESTATIC, SELF, name, Type.getMethodDescriptor(method), false);
      }
    }
    throw new AssertionError(name);
  }

  private static Object get(Class<?> generated) throws ReflectiveOperationException {
    return generated.getDeclaredMethod("get").invoke(null);
  }

  private static Class<?> define(String suffix, Consumer<MethodVisitor> body)
      throws IllegalAccessException {
    return MethodHandles.lookup().defineClass(generate(suffix, body));
  }

  /** Returns a class with {@code static final Object FIELD = create()} and a method "get". */
  private static byte[] generate(String suffix, Consumer<MethodVisitor> body) {
    ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.visit(V21, 0, SELF + suffix, null, "java/lang/Object", null);
    type.visitField(ACC_STATIC | ACC_FINAL, "FIELD", "Ljava/lang/Object;", null, null);
    MethodVisitor initializer = type.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
    initializer.visitMethodInsn(INVOKESTATIC, SELF, "create", GETTER, false);
    initializer.visitFieldInsn(PUTSTATIC, SELF + suffix, "FIELD", "Ljava/lang/Object;");
    initializer.visitInsn(RETURN);
    initializer.visitMaxs(0, 0);
    MethodVisitor get = type.visitMethod(ACC_STATIC, "get", GETTER, null, null);
    body.accept(get);
    get.visitInsn(ARETURN);
    get.visitMaxs(0, 0);
    return type.toByteArray();
  }
}
