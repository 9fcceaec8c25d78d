package dev.faultline.program.kernel;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.incarnation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CodeProfile;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class CallTriggersTest {
  private static void append(String file) throws IOException {
    try (FileOutputStream out = new FileOutputStream(file, true)) {
      out.write(0);
    }
  }

  private static void log() throws IOException {
    append("log");
  }

  private static void snapshot() throws IOException {
    append("snapshot");
  }

  @GuestTest(
      "faults=[{on: {call: write, when: after, stack: [CallTriggersTest.append, CallTriggersTest.snapshot], nth: 2}, for: 1s, kill: {target: reporter}}]")
  void aKillAtOneCallerOfAHelperKeepsOnlyTheEarlierWritesOfItsEvent() throws Exception {
    if (incarnation() == 1) {
      for (int i = 0; i < 5; i++) {
        log();
        snapshot();
      }
      hang();
    }
    assertThat(new File("log").length()).isEqualTo(2);
    assertThat(new File("snapshot").length()).isEqualTo(2);
  }

  @GuestTest({
    "faults=[{on: {call: rename}, for: 1s, kill: {target: reporter}},"
        + " {on: {call: delete}, for: 1s, kill: {target: reporter}}]"
  })
  void aSecondKillCanHitTheRecoveryFromTheFirst() throws Exception {
    long incarnation = incarnation();
    if (incarnation == 1) {
      Files.move(Files.createFile(Path.of("new")), Path.of("current"));
      hang();
    } else if (incarnation == 2) {
      Files.delete(Path.of("new"));
      hang();
    }
    assertThat(new File("new")).exists();
    assertThat(new File("current")).doesNotExist();
  }

  @GuestTest({
    TWO_NODES,
    "faults=[{on: {call: send, nth: 3, node: n2, after: 5ms}, for: 1h, crash: {target: reporter}}]"
  })
  void aCrashBetweenTwoSendsDeliversOnlyTheEarlierOnes() throws Exception {
    if (host().equals("n2")) {
      Socket socket = new ServerSocket(7).accept();
      for (int i = 0; i < 5; i++) {
        socket.getOutputStream().write(i);
      }
      hang();
    }
    try (Socket socket = new Socket("n2", 7)) {
      Thread.sleep(1_000);
      assertThat(socket.getInputStream().available()).isEqualTo(2);
    }
  }

  private static void increment(AtomicInteger counter) {
    counter.set(counter.get() + 1);
  }

  @GuestTest(
      "faults=[{on: {call: switch-point, stack: [CallTriggersTest.increment], nth: 2}, for: 3s, stall: {target: reporter}}]")
  void aStalledThreadIsOvertakenByALaterOne() throws Exception {
    AtomicInteger counter = new AtomicInteger();
    long begin = System.nanoTime();
    Thread first = inBackground(() -> increment(counter));
    Thread.sleep(1_000);
    increment(counter);
    first.join();
    assertThat(counter).hasValue(1);
    assertThat((System.nanoTime() - begin) / 1_000_000).isEqualTo(3_000);
  }

  @GuestTest("faults=[{on: {call: create}, for: 2s, stall: {target: reporter}}]")
  void aThreadThatIsOvertakenInCreateNewFileFindsTheFile() throws Exception {
    Thread first = inBackground(() -> assertThat(new File("lock").createNewFile()).isFalse());
    Thread.sleep(1_000);
    assertThat(new File("lock").createNewFile()).isTrue();
    first.join();
  }

  @GuestTest("faults=[{on: {call: create, when: after}, for: 2s, stall: {target: reporter}}]")
  void openingDoesNotTruncateTheFileThatItHasCreated() throws Exception {
    Thread creator = inBackground(() -> new FileOutputStream("log").close());
    Thread.sleep(1_000);
    assertThat(new File("log")).exists();
    log();
    creator.join();
    assertThat(new File("log")).hasSize(1);
  }

  @GuestTest(
      "faults=[{on: {call: create, stack: [CallTriggersTest.log]}, for: 1s, disk: {target: reporter, full: true}},"
          + " {on: {call: switch-point, stack: [CallTriggersTest.increment]}, for: 6s, stall: {target: reporter}}]")
  void aStallDoesNotTurnAnExitAfterADiskErrorIntoAViolation() throws IOException {
    if (incarnation() == 1) {
      long begin = System.nanoTime();
      assertThatThrownBy(CallTriggersTest::log).isInstanceOf(IOException.class);
      increment(new AtomicInteger());
      assertThat((System.nanoTime() - begin) / 1_000_000).isEqualTo(6_000);
      snapshot();
      System.exit(1);
    }
    assertThat(new File("snapshot")).exists();
  }

  /** Exits a second after its first disk error. */
  public static final class GivesUp {
    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(1_500);
      try {
        log();
      } catch (IOException full) {
        Thread.sleep(1_000);
        System.exit(1);
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @Test
  void aPauseDoesNotTurnAnExitAfterADiskErrorIntoAViolation() {
    String faults =
        "faults=[{at: 1s, for: 1s, disk: {target: n1, full: true}},"
            + " {at: 2s, for: 6s, pause: {target: n1}}]";
    ProgramRun.once(GivesUp.class, faults).withoutViolation();
  }

  /** Threads that contend for a lock and write, so that any change of their order shows. */
  public static final class Busy {
    public static void main(String[] arguments) throws Exception {
      List<Integer> order = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        int thread = i;
        inBackground(() -> {
          for (int round = 1; round <= 40; round++) {
            synchronized (order) {
              order.add(thread);
              log();
            }
            if (round % 20 == 0) {
              snapshot();
            }
            Thread.sleep(Math.floorMod(order.hashCode(), 3) * 10L);
          }
        });
      }
      hang();
    }
  }

  private static Scenario busy(String faults, String... overrides) {
    return new ScenarioLoader(Protocols.installed())
        .parse(
            "{duration: 3s, system: {protocol: program, nodes: 1, config: {preemption: 30%, main: "
                + Busy.class.getName()
                + "}}, faults: ["
                + faults
                + "]}",
            "test.yaml",
            List.of(overrides));
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(Protocols.installed()).run(scenario).result();
  }

  @Test
  void triggersThatDoNotFireAndProfilingLeaveTheRunUnchanged() {
    RunResult watched =
        run(
            busy(
                "{id: write, on: {call: write, nth: 1000}, kill: {target: reporter}},"
                    + "{id: lock, on: {call: switch-point, nth: 1000}, stall: {target: reporter}}"));
    assertThat(watched.fingerprint())
        .isEqualTo(
            new SimulationFactory(busy(""), Protocols.installed(), SimulationStartListener.NONE)
                .start(Options.DEFAULT)
                .run()
                .fingerprint());
    assertThat(watched.computeIdleFaults())
        .extracting(IdleFault::why)
        .contains("the point before a write came 126 times, not 1000 times");
  }

  @Test
  void anIdleRuleNamesItsCallSite() {
    assertThat(
            run(busy("{each: {call: rename}, for: 10ms, kill: {target: reporter}}"))
                .computeIdleFaults())
        .extracting(IdleFault::why)
        .containsExactly("its trigger never fired at the point before a rename");
  }

  @Test
  void theRecordingOfRepeatedFaultsAtCallsReplaysFromItsFile() {
    Scenario scenario =
        busy(
            "{each: {call: write, chance: 3%}, for: 0s..20ms, crash: {target: reporter}},"
                + "{each: {call: write, chance: 3%}, for: 1ms, pause: {target: leader}},"
                + "{each: {call: switch-point, chance: 10%}, for: 30ms, stall: {target: reporter}}");
    RunResult result = run(scenario);
    assertThat(result.faults())
        .extracting(FaultSpan::label)
        .contains("crash n1 before a write", "stall n1 before a switch point", "pause skipped");
    String file =
        new ScenarioWriter(Protocols.installed())
            .print(scenario.recording(result, "test"), Optional.empty());
    Scenario recording =
        new ScenarioLoader(Protocols.installed()).parse(file, "found.yaml", List.of());
    assertThat(run(recording).fingerprint()).isEqualTo(result.fingerprint());
  }

  @Test
  void aProfileTellsTheCallersOfAHelperApartAndEachOfItsSitesCanBeHit() {
    SeedRun run = new SeedRunner(Protocols.installed()).run(busy(""));
    List<CallSite> writes =
        run.census().code().visits().stream()
            .map(CodeProfile.Visit::site)
            .filter(site -> site.call() == CallSite.Call.WRITE)
            .distinct()
            .toList();
    assertThat(writes)
        .extracting(site -> site.stack().get(1).replaceAll(":.*", ""))
        .containsExactly("CallTriggersTest.log", "CallTriggersTest.snapshot");
    for (CallSite site : writes) {
      String stack = "'" + String.join("', '", site.stack()) + "'";
      assertThat(
              run(busy("{on: {call: write, stack: [" + stack + "]}, kill: {target: n1}}")).faults())
          .extracting(FaultSpan::label)
          .containsExactly("kill n1 before a write in " + site.stack().getFirst());
    }
  }

  @Test
  void aWorkerThatHasRunWithoutCoverageStillMeasuresIt() {
    // No other test has these packages, so no worker has probes in them yet.
    Scenario scenario =
        busy("", "system.config.ownPackages=[unused, " + Busy.class.getPackageName() + "]");
    new SimulationFactory(scenario, Protocols.installed(), SimulationStartListener.NONE)
        .start(Options.DEFAULT)
        .run();

    assertThat(new SeedRunner(Protocols.installed()).run(scenario).census().code().blocks())
        .hasSizeGreaterThan(10);
  }

  @Test
  void aStallNeedsACallAndAFrameNeedsAMethod() {
    assertThatThrownBy(() -> ProgramRun.once(Busy.class, "faults=[{at: 1s, stall: {target: n1}}]"))
        .hasMessageContaining("must be triggered by a call");
    assertThatThrownBy(() -> busy("{on: {call: sync, stack: [Store]}, kill: {target: n1}}"))
        .hasMessageContaining("such as Store.flush:88");
  }
}
