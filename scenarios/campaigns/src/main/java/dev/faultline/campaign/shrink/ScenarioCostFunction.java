package dev.faultline.campaign.shrink;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The cost function of shrinking: how hard a failing scenario is to read, in points. Each fault and
 * operation costs points. Random behaviour, above all network noise, hides the cause and costs
 * more.
 *
 * @param defaults a scenario with the same protocol; each setting that differs from it has a cost
 */
record ScenarioCostFunction(Scenario defaults) {
  private static final long FAULT = 100;
  private static final long OPERATION = 60;
  private static final long CLIENT = 20;
  private static final long SERVER = 15;
  private static final long SETTING = 50;
  private static final long NOISE = 300;

  /** The cost of workload settings, most of which do not affect listed operations. */
  private static final long WORKLOAD = 10;

  /** The cost of a safety violation in the recovery phase, which takes longer to understand. */
  private static final long LATE_VIOLATION = 300;

  private static final long EVENT = 3;
  private static final long DIGIT = 1;
  private static final long LETTER = 1;

  long of(ScenarioWithResult sample) {
    return ofSystem(sample.scenario())
        + ofEntries(sample.scenario())
        + (sample.failsInRecovery() ? LATE_VIOLATION : 0)
        + EVENT * events(sample);
  }

  /**
   * Returns the events that can be steps. The recovery phase of a stall has none, however long it
   * is, so the messages and disk syncs of the fault phase are counted instead.
   */
  private static long events(ScenarioWithResult sample) {
    RunResult result = sample.result();
    return sample.violation().needsRecovery()
        ? result.messages() + result.syncs()
        : result.events();
  }

  /** Returns the most events with which the candidate costs less than the sample. */
  long maxEvents(Scenario candidate, ScenarioWithResult sample) {
    return maxEvents(ofSystem(candidate) + ofEntries(candidate), sample);
  }

  /** Like {@link #maxEvents}, for a candidate that may yet lose its faults and operations. */
  long maxEventsAfterRemovals(Scenario candidate, ScenarioWithResult sample) {
    return maxEvents(ofSystem(candidate), sample);
  }

  private long maxEvents(long points, ScenarioWithResult sample) {
    long events = Math.floorDiv(of(sample) - points - 1, EVENT);
    return events >= 0 && sample.violation().needsRecovery() ? Long.MAX_VALUE : events;
  }

  private long ofSystem(Scenario scenario) {
    return servers(scenario.system().nodes().size())
        + SERVER * scenario.system().spares().size()
        + SETTING * scenario.system().upgrade().stream().count()
        + settings(scenario);
  }

  static long ofEntries(Scenario scenario) {
    return ScenarioEditor.actions(scenario).stream().mapToLong(ScenarioCostFunction::of).sum()
        + OPERATION * scenario.operations().size()
        + CLIENT * scenario.workload().map(WorkloadSettings::clients).orElse(0)
        + DIGIT * digits(scenario)
        + LETTER * letters(scenario);
  }

  private long settings(Scenario scenario) {
    boolean steady = scenario.network().latency() instanceof Distribution.Constant;
    return NOISE * SettingsShrinker.differences(scenario.network(), defaults.network())
        - (steady && !isUsualLatency(scenario) ? NOISE - SETTING : 0)
        + NOISE * scenario.network().links().size()
        + NOISE * scenario.network().delays().size()
        + NOISE * SettingsShrinker.differences(scenario.clocks(), ClockSettings.TRUE)
        + NOISE * scenario.system().serviceTime().stream().count()
        + NOISE * scenario.randomness().stream().count()
        + (hasUsualWorkload(scenario) ? 0 : WORKLOAD)
        + SETTING * SettingsShrinker.differences(scenario.disk(), DiskSettings.DEFAULT)
        + SETTING
            * SettingsShrinker.differences(scenario.system().config(), defaults.system().config());
  }

  /** Returns the cost of this many servers, which is higher if it is even or not the default. */
  private long servers(int servers) {
    return SERVER * servers
        + (servers == defaults.system().nodes().size() ? 0 : SERVER)
        + (servers % 2 == 0 ? SERVER : 0);
  }

  private static long of(FaultAction action) {
    return FAULT
        + FaultDescriptors.of(action.effect()).shrinkCost(action.effect())
        + SERVER * NodeRenamer.nodes(action.effect()).size()
        + (action.start() instanceof StartCondition.At ? 0 : SERVER);
  }

  private static long letters(Scenario scenario) {
    return scenario.operations().stream()
        .mapToLong(each -> each.operation().toString().length() + each.client().name().length())
        .sum();
  }

  private boolean hasUsualWorkload(Scenario scenario) {
    return scenario
        .workload()
        .flatMap(load -> defaults.workload().map(usual -> usual.withClients(load.clients())))
        .equals(scenario.workload());
  }

  private boolean isUsualLatency(Scenario scenario) {
    return scenario.network().latency().equals(defaults.network().latency());
  }

  private static long digits(Scenario scenario) {
    return Stream.concat(
            ScenarioEditor.actions(scenario).stream()
                .flatMap(action ->
                    Stream.concat(
                        Stream.of(ScenarioEditor.time(action)), action.duration().stream())),
            Stream.concat(
                Stream.of(scenario.duration()),
                scenario.operations().stream().map(PlannedOperation::at)))
        .mapToLong(ScenarioCostFunction::digits)
        .sum();
  }

  private static long digits(Duration time) {
    return Durations.format(time).chars().filter(Character::isDigit).count();
  }
}
