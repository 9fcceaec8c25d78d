package dev.faultline.campaign.likelihood;

import dev.faultline.random.Decision;
import dev.faultline.reports.page.Likelihood.Jump;
import dev.faultline.reports.page.Likelihood.Point;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Says what an analysis measured, what it held fixed, and what it did not find. */
final class LikelihoodSentences {
  private LikelihoodSentences() {}

  static String measure(FailingRun run) {
    return "The share of forks that violate "
        + run.violation().check()
        + run.horizon()
            .map(horizon -> " by " + NumberFormats.moment(horizon.toNanos()))
            .orElse(" in the whole run")
        + ", with its 95 % confidence interval. A fork repeats the run up to an event, and"
        + " redraws every later random decision.";
  }

  static String fixed(Scenario scenario) {
    List<String> parts = new ArrayList<>(List.of("settings"));
    long once = scenario.faults().stream().filter(Fault.Once.class::isInstance).count();
    if (once > 0) {
      parts.add(NumberFormats.count(once, "listed fault"));
    }
    if (once < scenario.faults().size()) {
      parts.add(NumberFormats.count(scenario.faults().size() - once, "fault rule"));
    }
    if (!scenario.operations().isEmpty()) {
      parts.add(NumberFormats.count(scenario.operations().size(), "listed operation"));
    }
    String last = parts.removeLast();
    return "All forks have the scenario's "
        + (parts.isEmpty() ? last : String.join(", ", parts) + " and " + last)
        + (scenario.isStored() && once == scenario.faults().size() && !scenario.drawsOperations()
            ? ", so the shares hold only with these faults and operations."
            : ".");
  }

  static List<String> remarks(List<Point> curve, List<Jump> jumps, boolean cutShort) {
    if (curve.isEmpty()) {
      return List.of("No share was measured: the run is too long for the budget.");
    }
    if (curve.size() == 1 && curve.getFirst().failed() >= JumpSearch.FULL_SAMPLE) {
      return List.of(
          "No jump: all "
              + curve.getFirst().forks()
              + " forks fail from the start, so random decisions hardly matter in this scenario.");
    }
    if (cutShort) {
      return List.of(
          jumps.isEmpty()
              ? "No jump was confirmed before the search was cut short." + largestRise(curve)
              : "The search was cut short, so there may be more jumps.");
    }
    return jumps.isEmpty()
        ? List.of("No jump: no single event was found that clearly raises the share.")
        : List.of();
  }

  /** Names the neighbouring points with the largest rise, among those whose intervals separate. */
  private static String largestRise(List<Point> curve) {
    return IntStream.range(1, curve.size())
        .filter(i -> curve.get(i).low() > curve.get(i - 1).high())
        .boxed()
        .max(Comparator.comparingDouble(i -> curve.get(i).share() - curve.get(i - 1).share()))
        .map(i ->
            " The share rises most between "
                + place(curve.get(i - 1))
                + " and "
                + place(curve.get(i))
                + ".")
        .orElse("");
  }

  private static String place(Point point) {
    return point.event() == 0
        ? "the start"
        : NumberFormats.moment(point.timeNanos())
            + " (event "
            + NumberFormats.count(point.event())
            + ")";
  }

  static String decision(Decision decision) {
    return switch (decision) {
      case LOSS, BURST_LOSS -> "whether a message is lost";
      case DUPLICATE -> "whether a message is duplicated";
      case DELAY -> "the latency of a message that it sends";
      case DUPLICATE_DELAY -> "the latency of a duplicate";
      case CORRUPTION -> "the corruption of a message";
      case BURST -> "the length of a loss burst";
      case HANDLER -> "a random value of the node, such as a timeout";
      case SERVICE_TIME -> "a service time";
      case SYNC -> "the duration of a sync";
      case CRASHED_WRITE -> "which unsynced writes survive";
      case DISK_CORRUPTION -> "the corruption of a record on disk";
      case CLOCK -> "the offset or drift of a clock";
      case FAULT -> "the duration of a repeated fault, or when the next one begins";
      case STRIKE -> "whether, when and for how long it triggers a fault";
      case TARGET -> "the target of the fault";
      case OPERATION_TIME -> "the time of the client's next operation";
      case OPERATION -> "the client's operation";
    };
  }
}
