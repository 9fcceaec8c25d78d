package dev.faultline.program.runtime;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.millisOf;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.security.auth.module.UnixSystem;
import dev.faultline.check.Violation;
import dev.faultline.program.GuestTest;
import dev.faultline.program.InGuest;
import dev.faultline.program.ProgramRun;
import dev.faultline.program.Signals;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import jdk.jfr.Event;
import jdk.jfr.EventType;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class HarmlessCallsTest {

  private static final String STOP = "faults=[{at: 1s, for: 1s, stop: {target: n1}}]";

  @Label("Request")
  static final class RequestEvent extends Event {
    static final EventType TYPE = EventType.getEventType(RequestEvent.class);

    String path = "/";
  }

  /** Passes TERM on to the JDK's handler, or exits by itself. */
  static final class HandlesTerm {
    public static void main(String[] arguments) throws Exception {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
      if (host().equals("n1")) {
        Signals.handle(
            "TERM",
            previous -> {
              System.out.println(Thread.currentThread().getName());
              Thread.sleep(100);
              previous.run();
            });
      }
      hang();
    }
  }

  static final class Probes {
    public static void main(String[] arguments) throws Exception {
      for (String name : List.of("TERM", "INT")) {
        Signals.handle(name, previous -> {});
        new RequestEvent().commit();
        assertThatThrownBy(() -> System.loadLibrary("zstd_64"))
            .isInstanceOf(UnsatisfiedLinkError.class);
        assertThatThrownBy(() -> System.load("/tmp/libzstd_6412345678.so"))
            .isInstanceOf(UnsatisfiedLinkError.class);
        assertThatThrownBy(() -> new ProcessBuilder("uname", "-a").start())
            .isInstanceOf(IOException.class);
      }
      hang();
    }
  }

  @Test
  void aHandlerOfTermRunsOnStopAndOnlyInItsProcess() {
    ProgramRun run =
        ProgramRun.of(
            HandlesTerm.class,
            TWO_NODES,
            "faults=[{at: 1s, for: 1s, stop: {target: n1}}, {at: 5s, for: 1s, stop: {target: n2}}]");

    assertThat(run.withoutViolation().log())
        .containsExactly("n1 SIGTERM handler", "n1 hook", "n2 hook");
    assertThat(run.result().measurements().diagnostics()).isEmpty();
  }

  @GuestTest(STOP)
  void aHandlerOfTermReplacesTheExit() throws Exception {
    Signals.handle("TERM", previous -> {});
    if (InGuest.incarnation() > 1) {
      hang();
    }
    Thread.sleep(1_500);
    assertThatThrownBy(() -> Signals.handle("KILL", previous -> {}))
        .hasCauseInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void eachKindOfNoticeIsOneDiagnostic() {
    ProgramRun run = ProgramRun.of(Probes.class, TWO_NODES).withoutViolation();

    assertThat(run.diagnostics("program/not-found"))
        .containsExactly(
            "native libraries were not found (zstd_64)",
            "programs for child processes were not found (uname)");
    assertThat(run.diagnostics("program/simplified-api"))
        .containsExactly("JFR events were not recorded");
  }

  @GuestTest
  void flightRecorderEventsDoNothing() {
    RequestEvent event = new RequestEvent();
    event.begin();
    event.commit();
    FlightRecorder.addPeriodicEvent(RequestEvent.class, () -> {});

    assertThat(event.path).isEqualTo("/");
    assertThat(
            List.of(
                event.shouldCommit(), RequestEvent.TYPE.isEnabled(), FlightRecorder.isAvailable()))
        .containsOnly(false);
    assertThatThrownBy(Recording::new).isInstanceOf(IllegalStateException.class);
  }

  @GuestTest({TWO_NODES, "faults=[{at: 1s, for: 1m, crash: {target: n2}}]"})
  void aMachineIsReachableWhileItIsUp() throws Exception {
    if (host().equals("n2")) {
      hang();
    }
    InetAddress peer = InetAddress.getByName("n2");
    assertThat(InetAddress.getLocalHost().isReachable(100)).isTrue();
    assertThat(peer.isReachable(100)).isTrue();
    assertThat(InetAddress.getByAddress(new byte[] {10, 0, 0, 99}).isReachable(100)).isFalse();

    Thread.sleep(2_000);

    assertThat(millisOf(() -> assertThat(peer.isReachable(300)).isFalse())).isBetween(300L, 310L);
  }

  @GuestTest
  void thereIsOneProcessAndNoProgramToStart() {
    assertThatThrownBy(() -> new ProcessBuilder("hostname").start())
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("Cannot run program \"hostname\"", "No such file or directory");
    ProcessHandle self = ProcessHandle.current();
    assertThat(self.isAlive()).isTrue();
    assertThat(self.children()).isEmpty();
    assertThat(self.parent()).isEmpty();
    assertThat(self.info().command()).isEmpty();
    assertThat(self).hasToString("1");
    assertThat(ProcessHandle.of(self.pid())).contains(self);
    assertThat(ProcessHandle.of(2)).isEmpty();
    assertThat(new UnixSystem().getUsername()).isEqualTo(System.getProperty("user.name"));
  }

  @GuestTest
  void theNativeLinkerFindsOnlyTheFunctionsThatManageMemory() throws Throwable {
    Object linker = foreign("Linker", "nativeLinker", 0).invoke(null);
    Object lookup = foreign("Linker", "defaultLookup", 0).invoke(linker);
    Method find = foreign("SymbolLookup", "find", 1);
    MethodHandle malloc = downcall(((Optional<?>) find.invoke(lookup, "malloc")).orElseThrow());
    Object memory = foreign("MemorySegment", "reinterpret", 1).invoke(malloc.invoke(3L), 3L);
    foreign("MemorySegment", "fill", 1).invoke(memory, (byte) 'a');

    assertThat(foreign("MemorySegment", "asByteBuffer", 0).invoke(memory))
        .isEqualTo(InGuest.bytes("aaa"));
    assertThat((Optional<?>) find.invoke(lookup, "getpid")).isEmpty();
  }

  static final class CallsAnAddress {
    public static void main(String[] arguments) throws Throwable {
      downcall(foreign("MemorySegment", "ofAddress", 1).invoke(null, 4_096L)).invoke(0L);
    }
  }

  @Test
  void aCallOfAnotherNativeFunctionIsUnsupported() {
    Violation violation = ProgramRun.once(CallsAnAddress.class).violation();
    assertThat(violation.check()).isEqualTo("program/unsupported");
    assertThat(violation.message()).contains("CallsAnAddress.main", "native code is not simulated");
  }

  /** Links a function that has the signature of malloc. */
  private static MethodHandle downcall(Object function) throws Exception {
    Class<?> layouts = Class.forName("java.lang.foreign.ValueLayout");
    Object sizes = Array.newInstance(Class.forName("java.lang.foreign.MemoryLayout"), 1);
    Array.set(sizes, 0, layouts.getField("JAVA_LONG").get(null));
    return (MethodHandle)
        foreign("Linker", "downcallHandle", 3)
            .invoke(
                foreign("Linker", "nativeLinker", 0).invoke(null),
                function,
                foreign("FunctionDescriptor", "of", 2)
                    .invoke(null, layouts.getField("ADDRESS").get(null), sizes),
                Array.newInstance(Class.forName("java.lang.foreign.Linker$Option"), 0));
  }

  /** That package is a preview in Java 21. */
  private static Method foreign(String type, String name, int parameters) throws Exception {
    return Stream.of(Class.forName("java.lang.foreign." + type).getMethods())
        .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters)
        .findFirst()
        .orElseThrow();
  }

  @GuestTest
  void theThreadBeanShowsTheThreadsOfTheProcess() throws Exception {
    Thread sleeper = inBackground(Thread.ofPlatform().name("sleeper"), () -> Thread.sleep(1_000));
    Thread.sleep(1);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    threads.setThreadContentionMonitoringEnabled(true);
    threads.setThreadCpuTimeEnabled(true);

    ThreadInfo info = threads.getThreadInfo(sleeper.threadId(), Integer.MAX_VALUE);

    assertThat(info.getThreadState()).isEqualTo(Thread.State.TIMED_WAITING);
    assertThat(info.getStackTrace()).isNotEmpty().isEqualTo(sleeper.getStackTrace());
    assertThat(threads.dumpAllThreads(true, true))
        .extracting(ThreadInfo::getThreadName)
        .containsExactly("main", "sleeper");
    assertThat(threads.getThreadInfo(99)).isNull();
    assertThat(threads.getThreadCpuTime(sleeper.threadId())).isEqualTo(-1);
  }

  @GuestTest
  void theThreadBeanCountsOnlyPlatformThreads() {
    inBackground(Thread.ofPlatform().daemon(), InGuest::hang);
    inBackground(Thread.ofVirtual(), InGuest::hang);
    assertThat(ManagementFactory.getThreadMXBean().getThreadCount()).isEqualTo(2);
    assertThat(ManagementFactory.getThreadMXBean().getDaemonThreadCount()).isEqualTo(1);
  }

  @GuestTest
  void thereAreNoBeansForMemoryPoolsAndGarbageCollectors() {
    assertThat(ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class)).isEmpty();
    assertThat(ManagementFactory.getPlatformMXBeans(MemoryManagerMXBean.class)).isEmpty();
    assertThat(ManagementFactory.getPlatformMXBeans(MemoryPoolMXBean.class)).isEmpty();
  }

  @GuestTest
  void allAttributesOfThePlatformsBeansCanBeRead() throws Exception {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    for (ObjectName name : server.queryNames(new ObjectName("java.lang:*"), null)) {
      for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) {
        // A plain JVM has no boot class path either.
        if (!attribute.getName().equals("BootClassPath")) {
          Object[] value = {server.getAttribute(name, attribute.getName())};
          // The second run must print the same.
          System.out.println(Arrays.deepToString(value));
        }
      }
    }

    assertThat(
            server.getAttribute(
                new ObjectName("java.lang:type=OperatingSystem"), "MaxFileDescriptorCount"))
        .isEqualTo(65_536L);
    HotSpotDiagnosticMXBean options =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    assertThat(options.getVMOption("ObjectAlignmentInBytes").getValue()).isEqualTo("8");
    assertThatThrownBy(() -> options.getVMOption("ErrorFile"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @GuestTest
  void aWatchServiceReportsChangesUntilItIsClosed() throws Exception {
    Path file = Path.of("/tmp/settings");
    WatchService watcher = FileSystems.getDefault().newWatchService();
    WatchKey key = Path.of("/tmp").register(watcher, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
    assertThat(watcher.poll(3, TimeUnit.SECONDS)).isNull();
    inBackground(() -> {
      for (InGuest.Action step :
          List.<InGuest.Action>of(
              () -> Files.createFile(file),
              () -> Files.writeString(file, "a"),
              () -> Files.delete(file),
              watcher::close)) {
        Thread.sleep(2_500);
        step.run();
      }
    });

    for (Object kind : List.of(ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE)) {
      assertThat(watcher.take()).isSameAs(key);
      assertThat(key.pollEvents())
          .extracting(event -> event.kind() + " " + event.context())
          .containsExactly(kind + " settings");
      assertThat(key.reset()).isTrue();
    }
    assertThatThrownBy(watcher::take).isInstanceOf(ClosedWatchServiceException.class);
  }

  @GuestTest
  void aWatchServiceReportsTheWriteToANewFileAndAReplacementAsLinuxDoes() throws Exception {
    Path file = Path.of("/tmp/settings");
    try (WatchService modified = FileSystems.getDefault().newWatchService();
        WatchService created = FileSystems.getDefault().newWatchService()) {
      Path.of("/tmp").register(modified, ENTRY_MODIFY);
      Files.writeString(file, "a");
      assertThat(modified.poll()).isNotNull();
      Path.of("/tmp").register(created, ENTRY_CREATE);
      Files.move(Files.writeString(Path.of("/new"), "b"), file, StandardCopyOption.ATOMIC_MOVE);
      assertThat(created.poll()).isNotNull();
    }
  }
}
