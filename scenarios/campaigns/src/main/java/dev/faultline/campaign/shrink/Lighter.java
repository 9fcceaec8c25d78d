package dev.faultline.campaign.shrink;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a scenario smaller that keeps the generator of its operations. */
final class Lighter {
  private static final List<Integer> DIVISORS = List.of(100, 10, 2);
  private static final Duration SHORTEST = Duration.ofMillis(100);

  private Lighter() {}

  /** All ways; those that make runs short come first. */
  static Pass passes(Settings settings, Protocols protocols) {
    return Sequence.of(
        new Descent(Lighter::shorter),
        new Descent(Lighter::fewerServers),
        new Descent(Lighter::plainerLoad),
        new Removal<>(Scenario::faults, Lighter::withFaults, Integer.MAX_VALUE),
        new Descent(scenario -> Servers.fewerInOtherTiers(scenario, protocols)),
        new Descent(scenario ->
            settings.simpler(scenario).stream().filter(other -> other.workload().isPresent())));
  }

  private static Scenario withFaults(Scenario scenario, List<Fault> faults) {
    return scenario.edited(draft -> draft.faults = faults);
  }

  /** Over sooner, with its faults where they are, or sooner and shorter in proportion. */
  private static Stream<Scenario> shorter(Scenario scenario) {
    return DIVISORS.stream()
        .filter(by -> scenario.duration().dividedBy(by).compareTo(SHORTEST) >= 0)
        .flatMap(by ->
            Stream.of(scenario, hastened(scenario, by))
                .map(each -> endingAt(each, part(scenario.duration(), by))));
  }

  private static Scenario hastened(Scenario scenario, int by) {
    return scenario.edited(draft -> {
      draft.measure = Optional.empty();
      draft.faults =
          draft.faults.stream()
              .map(fault ->
                  fault instanceof Fault.Once(FaultAction action)
                      ? new Fault.Once(hastened(action, by))
                      : fault)
              .toList();
    });
  }

  private static FaultAction hastened(FaultAction action, int by) {
    FaultAction brief = Parts.lasting(action, action.lasts().map(length -> part(length, by)));
    return action.anchor() instanceof Anchor.At(Duration time)
        ? Parts.at(brief, part(time, by))
        : brief;
  }

  /** In whole milliseconds, rounded up. */
  private static Duration part(Duration time, int by) {
    return Duration.ofMillis(Math.ceilDiv(time.toNanos(), by * 1_000_000L));
  }

  /** The same scenario with another length, without the faults that would come later. */
  static Scenario endingAt(Scenario scenario, Duration end) {
    return scenario.edited(draft -> {
      draft.duration = end;
      draft.faults =
          draft.faults.stream()
              .filter(fault ->
                  !(fault instanceof Fault.Once(FaultAction action))
                      || Parts.time(action).compareTo(end) < 0)
              .toList();
    });
  }

  /** Each server keeps its share of the rate: more would be an overload that was not there. */
  private static Stream<Scenario> fewerServers(Scenario scenario) {
    List<NodeId> servers = scenario.system().firstTier();
    WorkloadSettings load = scenario.workload().orElseThrow();
    return Servers.counts(1, servers.size())
        .map(count ->
            with(
                Servers.keeping(scenario, servers, count),
                scaled(load, (double) count / servers.size())));
  }

  private static Stream<Scenario> plainerLoad(Scenario scenario) {
    WorkloadSettings load = scenario.workload().orElseThrow();
    return Stream.of(
            plainerArrivals(load, scenario.duration()),
            DIVISORS.stream().map(by -> scaled(load, 1.0 / by)),
            Servers.counts(1, load.clients()).map(load::withClients))
        .flatMap(all -> all)
        .filter(other -> !other.equals(load))
        .map(other -> with(scenario, other));
  }

  /** At random at the same mean rate, or else a shorter list. */
  private static Stream<WorkloadSettings> plainerArrivals(WorkloadSettings load, Duration end) {
    Stream<WorkloadSettings> random =
        load.rate().stream().map(rate -> at(load, rate, Optional.empty()));
    if (!(load.arrivals().orElse(null) instanceof Arrivals.Times(List<Duration> times))) {
      return random;
    }
    int due = (int) times.stream().filter(time -> time.compareTo(end) < 0).count();
    Rate mean = whole(Math.min(1, (double) due / end.toNanos()) * 1e9);
    return Stream.concat(
        load.rate().isPresent() ? random : Stream.of(at(load, mean, Optional.empty())),
        Stream.of(due / 2, due)
            .filter(count -> count > 0)
            .map(count ->
                load.withArrivals(load.rate(), new Arrivals.Times(times.subList(0, count)))));
  }

  private static WorkloadSettings scaled(WorkloadSettings load, double factor) {
    return load.rate()
        .filter(rate -> rate.perSecond() > 1)
        .map(rate -> at(load, whole(rate.perSecond() * factor), load.arrivals()))
        .orElse(load);
  }

  private static Rate whole(double perSecond) {
    return new Rate(Math.max(1, Math.floor(perSecond)));
  }

  private static WorkloadSettings at(
      WorkloadSettings load, Rate rate, Optional<Arrivals> arrivals) {
    return new WorkloadSettings(
        load.service(),
        load.clients(),
        Optional.of(rate),
        load.keys(),
        load.mix(),
        load.timeout(),
        load.open(),
        arrivals,
        load.think(),
        load.work());
  }

  private static Scenario with(Scenario scenario, WorkloadSettings load) {
    return scenario.edited(draft -> draft.workload = Optional.of(load));
  }
}
