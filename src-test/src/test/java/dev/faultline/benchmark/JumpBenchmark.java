package dev.faultline.benchmark;

import com.sun.management.OperatingSystemMXBean;
import dev.faultline.debugger.DebuggerSession;
import dev.faultline.debugger.Prompt;
import dev.faultline.debugger.Screen;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/**
 * Prints how long {@code debug} takes to reach events of a run of a million: the last one first,
 * then ten others.
 *
 * <p>Arguments: the scenario file, how many seconds somebody reads and types before each command,
 * and overrides of the scenario's settings.
 */
public final class JumpBenchmark implements Prompt {
  private static final long EVENTS = 1_000_000;
  private static final int JUMPS = 10;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final Random events = new Random(1);
  private final Duration pause;
  private final List<Jump> jumps = new ArrayList<>();
  private Jump begun = new Jump(0, 0, 0);

  /** A place to go to; when somebody went there, and then how long it took. */
  private record Jump(long event, double clock, double processor) {}

  private JumpBenchmark(Duration pause) {
    this.pause = pause;
  }

  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    List<String> overrides = List.of(arguments).subList(2, arguments.length);
    Scenario scenario = new ScenarioLoader(protocols).load(Path.of(arguments[0]), overrides);
    JumpBenchmark somebody = new JumpBenchmark(Duration.ofSeconds(Long.parseLong(arguments[1])));
    Screen screen =
        new Screen(new PrintWriter(Writer.nullWriter()), new TerminalStyle(false, false), () -> 96);
    try (DebuggerSession session =
        new DebuggerSession(
            scenario, protocols, Duration.ofSeconds(10), screen, (file, text) -> file)) {
      session.talk(somebody);
    }
    somebody.print();
  }

  @Override
  public Optional<String> read(String place, Choices choices) {
    if (begun.event() > 0) {
      if (!place.startsWith("#" + begun.event() + " ")) {
        throw new IllegalStateException("at " + place + " instead of " + begun.event());
      }
      jumps.add(new Jump(begun.event(), clock() - begun.clock(), processor() - begun.processor()));
    }
    if (jumps.size() > JUMPS) {
      return Optional.empty();
    }
    try {
      Thread.sleep(pause);
    } catch (InterruptedException e) {
      return Optional.empty();
    }
    long event = jumps.isEmpty() ? EVENTS : 1 + events.nextLong(EVENTS);
    begun = new Jump(event, clock(), processor());
    return Optional.of("goto #" + event);
  }

  private static double clock() {
    return System.nanoTime() / 1e9;
  }

  /** Of the whole process: the compiler and the garbage collector too. */
  private double processor() {
    return system.getProcessCpuTime() / 1e9;
  }

  private void print() {
    for (Jump jump : jumps) {
      System.out.printf(
          Locale.ROOT,
          "#%-8d %5.2f s by the clock, %5.2f s of processor time%n",
          jump.event(),
          jump.clock(),
          jump.processor());
    }
    List<Jump> others = jumps.subList(1, jumps.size());
    double[] clock = others.stream().mapToDouble(Jump::clock).sorted().toArray();
    double[] processor = others.stream().mapToDouble(Jump::processor).sorted().toArray();
    System.out.printf(
        Locale.ROOT,
        "after the first: median %.2f s and worst %.2f s by the clock, %.2f s and %.2f s of"
            + " processor time; load %.1f on %d processors, heap %d MB%n",
        clock[JUMPS / 2],
        clock[JUMPS - 1],
        processor[JUMPS / 2],
        processor[JUMPS - 1],
        system.getSystemLoadAverage(),
        system.getAvailableProcessors(),
        Runtime.getRuntime().totalMemory() >> 20);
  }
}
