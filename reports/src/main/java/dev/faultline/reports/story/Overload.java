package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.recording.Recording;
import dev.faultline.reports.Units;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import dev.faultline.work.ServerLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The story of a system under load that missed a threshold, or whose goodput did not come back. No
 * single operation shows that, so it is told from what was measured: how things were at first, what
 * struck, where requests piled up, and when clients fared worst.
 */
final class Overload {
  private static final String LASTING =
      "Clients do not stop asking when a fault ends. What piled up meanwhile, retries, and work that nobody waits for any more can keep a system overloaded long after.";
  private static final String UNSERVED =
      "Each operation that fails, or gets no answer in time, is a user who was not served.";

  private static final int TOLD_FAULTS = 2;

  private final Account account;
  private final Violation violation;
  private final RunResult result;
  private final Availability availability;
  private final List<Optional<Latency>> latencies;
  private final Telling telling = new Telling();

  Overload(Account account, Violation violation) {
    this.account = account;
    this.violation = violation;
    this.result = account.result();
    this.availability = result.availability();
    this.latencies = result.traffic().latencyPerWindow();
  }

  static boolean isShownBy(Account account, Violation violation) {
    String check = violation.check();
    if (check.equals(Standstill.LIVENESS)) {
      return violation.standstill().isEmpty();
    }
    RunResult result = account.result();
    return (check.startsWith(Standstill.LATENCY) || isAboutFailures(check))
        && (!result.hasHistory() || !result.readings().servers().isEmpty());
  }

  private static boolean isAboutFailures(String check) {
    return check.equals(Standstill.AVAILABILITY)
        || check.startsWith(Standstill.AVAILABILITY + ".")
        || check.equals("timeToRecover")
        || check.equals("requestsLost");
  }

  Story story() {
    tellCalm();
    Optional<ServerLoad> behind =
        result.readings().servers().stream().max(Comparator.comparingDouble(ServerLoad::meanQueue));
    tellFaults(behind.map(server -> NodeId.of(server.name())));
    behind.ifPresent(this::tellQueue);
    return switch (violation.check()) {
      case Standstill.LIVENESS -> {
        tellFailures();
        tellRecovery();
        yield story(LASTING);
      }
      case String check when isAboutFailures(check) -> {
        tellFailures();
        tellWhole();
        yield story(UNSERVED);
      }
      default -> {
        tellSlowest();
        tellWhole();
        yield story(Standstill.SLOW);
      }
    };
  }

  private Story story(String reason) {
    return new Story(
        Story.Opening.LOAD,
        Headline.rounded(violation.message()),
        reason,
        "",
        telling.steps(),
        Story.Picture.of(new TreeSet<>(), List.of(), account.faults()));
  }

  /** Halfway to the first fault: what is due just before it may still be open when it strikes. */
  private void tellCalm() {
    long first = account.faults().stream().mapToLong(FaultSpan::from).min().orElse(0);
    int window = availability.windows().indexOf(first / 2);
    if (window > 0 && counts(window).due() > 0) {
      tell(window, "Before any fault");
    }
  }

  /**
   * Those that hit the server with the longest queue come first, then those that lasted longest.
   */
  private void tellFaults(Optional<NodeId> behind) {
    account.faults().stream()
        .sorted(
            Comparator.comparing(
                    (FaultSpan fault) -> behind.filter(fault.nodes()::contains).isEmpty())
                .thenComparingLong(fault -> fault.from() - fault.to()))
        .limit(TOLD_FAULTS)
        .forEach(this::tell);
  }

  private void tell(FaultSpan fault) {
    Recording recording = account.recording();
    String text = new FaultSentence(account, fault, result.end()).text();
    telling.add(fault.from(), FaultEvents.of(recording, fault), List.of(), text, Weight.FAULT);
  }

  private void tellQueue(ServerLoad server) {
    highest(window -> queue(server, window))
        .filter(window -> queue(server, window) >= 1)
        .ifPresent(window -> tellQueue(server, window));
  }

  private void tellQueue(ServerLoad server, int window) {
    List<ServerLoad> all = result.readings().servers();
    double elsewhere =
        all.stream()
            .filter(other -> !other.name().equals(server.name()))
            .mapToDouble(other -> queue(other, window))
            .reduce(0, Double::sum);
    String others =
        all.size() == 1
            ? ""
            : "; at the other servers "
                + Units.significant(elsewhere / (all.size() - 1))
                + " wait on average";
    say(
        start(window),
        "The queue of "
            + server.name()
            + " has grown to "
            + Math.round(queue(server, window))
            + others,
        Weight.SUBJECT);
  }

  private static double queue(ServerLoad server, int window) {
    return window < server.overTime().size() ? server.overTime().get(window).meanQueue() : 0;
  }

  private void tellSlowest() {
    highest(window -> (double) latencies.get(window).map(Latency::p99).orElse(0L))
        .ifPresent(window -> tell(window, "Answers are slowest"));
  }

  private void tellFailures() {
    highest(window -> 1 - share(window)).ifPresent(window -> tell(window, "Clients fare worst"));
  }

  /** The first window after the warm-up in which a value is highest, and above 0. */
  private Optional<Integer> highest(IntToDoubleFunction value) {
    return IntStream.range(0, latencies.size())
        .filter(window -> start(window + 1) > result.readings().period().from())
        .filter(window -> value.applyAsDouble(window) > 0)
        .boxed()
        .max(Comparator.comparingDouble(value::applyAsDouble));
  }

  private void tell(int window, String when) {
    long length = Math.min(start(window + 1), result.measured()) - start(window);
    String asked =
        unbroken(Units.significant(counts(window).due() * 1e9 / length)) + " operations a second";
    say(
        start(window),
        when + ": of " + asked + " " + fared(share(window), latencies.get(window)),
        Weight.SUBJECT);
  }

  /** The verdict may come long after the bound, when goodput is back after all. */
  private void tellRecovery() {
    long over = account.faults().stream().mapToLong(FaultSpan::to).max().orElse(result.duration());
    say(over, "All faults are over, and clients go on asking", Weight.SUBJECT);
    say(
        violation.time(),
        "The run is judged: goodput was still not back"
            + (violation.isOfOverload()
                ? ", and the system is overloaded"
                : " when the time for that was up"),
        Weight.CULPRIT);
  }

  private void tellWhole() {
    String asked =
        Units.count(availability.due(), "operation")
            + (result.readings().period().from() > 0 ? " after the warm-up " : " ");
    String mean = result.traffic().meanLatency().map(nanos -> ", mean " + time(nanos)).orElse("");
    say(
        result.measured(),
        "Of " + asked + fared(availability.share(), result.latency()) + mean,
        Weight.CULPRIT);
  }

  private static String fared(double share, Optional<Latency> latency) {
    return latency
        .map(known ->
            (share == 1 ? "all" : unbroken(Units.percent(share)))
                + " succeed, with p50 "
                + time(known.p50())
                + ", p99 "
                + time(known.p99()))
        .orElse("none succeeds");
  }

  private static String time(long nanos) {
    return unbroken(Units.duration(nanos));
  }

  /** No line may end within a number. */
  private static String unbroken(String number) {
    return number.replace(" ", "");
  }

  private void say(long time, String words, Weight weight) {
    telling.add(time, 0, List.of(), words, weight);
  }

  private double share(int window) {
    Availability.Counts counts = counts(window);
    return counts.due() == 0 ? 1 : (double) counts.succeeded() / counts.due();
  }

  private Availability.Counts counts(int window) {
    return availability.perWindow().get(window);
  }

  private long start(int window) {
    return availability.windows().start(window);
  }
}
