package dev.faultline.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects every kind of fault into every target of every protocol, and compares the run with that
 * of the same seed without the fault. The comparison uses the trace, not the simulator's counters.
 */
class FaultMatrixTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final Set<String> IN_EVERY_BUILD = Set.of("mqtt", "services");

  /** The effects; {@code T} stands for the target, and {@code L} for the last server. */
  private static final List<String> EFFECTS =
      List.of(
          "crash: { target: T }",
          "wipe: { target: T }",
          "kill: { target: T }",
          "stop: { target: T }",
          "rollingRestart: { target: T, down: 100ms, every: 200ms }",
          "upgrade: { target: T }",
          "pause: { target: T }",
          "slow: { target: T, factor: 50x }",
          "slow: { target: T, by: 5ms }",
          "disk: { target: T, sync: 50x }",
          "disk: { target: T, fail: true }",
          "disk: { target: T, full: true }",
          "disk: { target: T, corrupt: 100% }",
          "clock: { target: T, drift: 50% }",
          "clock: { target: T, jump: 1h }",
          "partition: { isolate: T }",
          "partition: { split: T }",
          "partition: { bridge: T }",
          "partition: [[T], [c2]]",
          "partition: { oneWay: { from: T, to: c2 } }",
          "partition: { links: [[T, c2]] }",
          "partition: ring",
          "clog: { from: T, to: [L, c2] }",
          "network: { from: T, latency: 30ms }",
          "network: { from: T, loss: 5% }",
          "network: { from: T, duplicate: 50% }",
          "network: { from: T, corrupt: 50% }",
          "network: { from: T, burst: { good: 200ms, bad: 200ms, loss: 90% } }",
          "drop: { from: T }",
          "delay: { from: T, by: 50ms }",
          "duplicate: { from: T, after: 10ms }",
          "corrupt: { from: T }",
          "reset: { to: T }",
          "stall: { target: T }",
          "traitor: { target: T }",
          "errors: { target: T }",
          "rollout: { target: T, errors: 50% }",
          "drain: { target: T }",
          "add: { target: T }",
          "remove: { target: T }",
          "replace: { target: T }",
          "members: { target: T }",
          "transfer: { target: T }");

  private enum Outcome {
    /** The run differs, and the fault is not reported. */
    EFFECT,
    /** The scenario is rejected with one line. */
    REFUSED,
    /** The run is the same, and the fault is reported. */
    WARNED,
    /** A node read its changed clock, or set a timer on it, and then did the same as before. */
    TOLERATED,
    SILENT,
    FALSE_WARNING,
    /** The run differs in another way than the manual says. */
    WRONG
  }

  private record Run(PreparedRun prepared, RunResult result, TraceDigest trace) {}

  static Stream<MatrixSystem> representative() {
    return systems().filter(system -> IN_EVERY_BUILD.contains(system.name()));
  }

  /** The systems whose names begin with a match of {@code faultline.matrix.only}, or all. */
  static Stream<MatrixSystem> systems() {
    Pattern only = Pattern.compile(System.getProperty("faultline.matrix.only", ""));
    return MatrixSystem.all(PROTOCOLS).stream().filter(it -> only.matcher(it.name()).lookingAt());
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("representative")
  void aFaultChangesTheRunOrIsReported(MatrixSystem system) {
    assertNoDefects(cells(system));
  }

  @Tag("nightly")
  @ParameterizedTest(name = "{0}")
  @MethodSource("systems")
  void aFaultChangesTheRunOrIsReportedInEveryProtocol(MatrixSystem system) {
    Map<Outcome, List<String>> cells = cells(system);
    cells.forEach(
        (outcome, names) -> System.out.println(system + ": " + outcome + " " + names.size()));
    assertNoDefects(cells);
  }

  @Test
  void everyKindOfFaultIsInTheMatrix() {
    assertThat(EFFECTS)
        .map(effect -> effect.substring(0, effect.indexOf(':')))
        .containsAll(
            FaultKind.ofEffects().stream()
                .filter(kind -> kind.listedAs() == kind)
                .map(FaultKind::word)
                .toList());
  }

  private static void assertNoDefects(Map<Outcome, List<String>> cells) {
    assertThat(cells).containsKeys(Outcome.EFFECT, Outcome.REFUSED, Outcome.WARNED);
    assertThat(Stream.of(Outcome.SILENT, Outcome.FALSE_WARNING, Outcome.WRONG))
        .allSatisfy(
            defect -> assertThat(cells.getOrDefault(defect, List.of())).as("%s", defect).isEmpty());
  }

  private static Map<Outcome, List<String>> cells(MatrixSystem system) {
    Run calm = run(system, "");
    assertThat(run(system, "").trace().hash()).isEqualTo(calm.trace().hash());
    Map<Outcome, List<String>> cells = new EnumMap<>(Outcome.class);
    for (String effect : effects(system, calm.prepared())) {
      cells.computeIfAbsent(outcome(system, effect, calm), first -> new ArrayList<>()).add(effect);
    }
    return cells;
  }

  private static List<String> effects(MatrixSystem system, PreparedRun calm) {
    List<String> targets = new ArrayList<>(List.of("leader", "follower", "c1", "clients"));
    targets.add(calm.settings().nodes().getFirst().name());
    targets.addAll(calm.deployment().groups().keySet());
    targets.addAll(system.targets());
    return EFFECTS.stream()
        .flatMap(effect -> targets.stream().map(target -> effect.replace("T", target)))
        .map(effect -> effect.replace("L", calm.settings().nodes().getLast().name()))
        .distinct()
        .toList();
  }

  private static Run run(MatrixSystem system, String effect) {
    PreparedRun prepared =
        new ScenarioLoader(PROTOCOLS)
            .parse(system.yaml(effect), "cell", List.of())
            .prepare(PROTOCOLS);
    long from = Duration.ofSeconds(system.seconds()).toNanos();
    TraceDigest trace = new TraceDigest(from, 2 * from);
    Options options =
        Options.DEFAULT
            .checking(Optional.of(List.of(trace)), List.of())
            .keepGoing(true)
            .taping(trace);
    RunResult result = new Simulation(prepared.deployment(), prepared.settings(), options).run();
    return new Run(prepared, result, trace);
  }

  private static Outcome outcome(MatrixSystem system, String effect, Run calm) {
    Run faulty;
    try {
      faulty = run(system, effect);
    } catch (ScenarioException refused) {
      assertThat(refused.getMessage()).hasLineCount(1);
      return Outcome.REFUSED;
    }
    boolean isChanged = faulty.trace().hash() != calm.trace().hash();
    List<IdleFault> idle = faulty.result().computeIdleFaults();
    if (!idle.isEmpty()) {
      boolean areRequestsUnchanged = requests(faulty).equals(requests(calm));
      return !isChanged || (changesOnlyBackgroundWork(system, effect) && areRequestsUnchanged)
          ? Outcome.WARNED
          : Outcome.FALSE_WARNING;
    }
    if (!isChanged) {
      return mayBeTolerated(system, effect) ? Outcome.TOLERATED : Outcome.SILENT;
    }
    return followsTheManual(effect, faulty) && !hitsUncalledService(effect)
        ? Outcome.EFFECT
        : Outcome.WRONG;
  }

  /**
   * A drift moves timers that may never expire; a jump needs a server that reads the wall clock.
   */
  private static boolean mayBeTolerated(MatrixSystem system, String effect) {
    return effect.contains("drift:")
        || (effect.contains("jump:")
            && Set.of("file-lock", "quorum-store", "kafka", "stream").contains(system.name()));
  }

  /**
   * Probes notice a service that nothing calls, write-back notices a slow disk, and Kafka gets an
   * admin client even if there is no spare for a replacement.
   */
  private static boolean changesOnlyBackgroundWork(MatrixSystem system, String effect) {
    return hitsUncalledService(effect)
        || effect.contains("sync:")
        || (effect.startsWith("replace:") && system.name().equals("kafka"));
  }

  private static boolean hitsUncalledService(String effect) {
    return effect.contains(MatrixSystem.UNCALLED) && !effect.contains("bridge");
  }

  private static Object requests(Run run) {
    return List.of(
        run.result().traffic().outcomes(), run.result().traffic().measured().latencies());
  }

  private static boolean followsTheManual(String effect, Run run) {
    FaultSpan fault = run.result().faults().getFirst();
    List<NodeId> hit = fault.nodes();
    if (Set.of("crash", "wipe", "kill", "pause").contains(fault.kind().word())
        && !effect.startsWith("rolling")) {
      return hit.stream().noneMatch(run.trace().acting()::contains);
    }
    if (!effect.contains("isolate")) {
      return true;
    }
    boolean keepsClients = fault.label().contains("clients connected");
    List<NodeId> clients = run.prepared().settings().clients();
    List<NodeId> servers = run.prepared().settings().servers();
    return run.trace().deliveries().stream()
        .filter(ends -> ends.stream().anyMatch(hit::contains))
        .noneMatch(ends ->
            servers.containsAll(ends)
                || (!keepsClients
                    && !clients.containsAll(ends)
                    && ends.stream().anyMatch(clients::contains)));
  }
}
