package dev.faultline.calibration;

import dev.faultline.history.Latencies;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.simulation.RunResult;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Queueing networks, fan-out and nested retries in the protocol {@code services}. */
final class CallGraphFormulas {

  private static final String SCENARIO =
      """
      system: { protocol: services, config: { services: { %s } } }
      network: { latency: 0s }
      workload: { clients: 10, rate: 50/s, timeout: 15s }
      measure: { from: %ds }
      duration: %ds
      """;

  /** The requests that arrive in one mean service time. */
  private static final double ARRIVALS = 0.5;

  private static final String EXPONENTIAL = "{ exponential: { mean: 10ms } }";
  private static final int ATTEMPTS = 3;

  private CallGraphFormulas() {}

  static List<Figure> all() {
    return Stream.of(
            jackson(),
            fanOut(10, 100),
            fanOut(100, 20),
            retries(2, 100),
            retries(3, 100),
            retries(2, 90),
            retries(3, 90))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Figure> jackson() {
    Seeds tandem =
        new Seeds(
            10, 400, station("front", "middle"), station("middle", "back"), station("back", ""));
    Seeds branching =
        new Seeds(
            10,
            400,
            station(
                "front",
                "{ call: middle, probability: 80% }, { call: back, times: 2, probability: 70% }"),
            station("middle", ""),
            station("back", ""));
    String visits = "Jackson network, v = 1, 0.8, 1.4";
    return List.of(
        tandem.figure(
            "Jackson network, v = 1, 1, 1",
            "mean time",
            "Σ v/(1−λv)",
            networkTime(1, 1, 1),
            0.05,
            Experiments::meanTime),
        branching.figure(
            visits,
            "mean time",
            "Σ v/(1−λv)",
            networkTime(1, 0.8, 1.4),
            0.05,
            Experiments::meanTime),
        branching.figure(
            visits,
            "load of the third service",
            "λv",
            ARRIVALS * 1.4,
            0.02,
            run ->
                CallGraphFigures.of(run.readings())
                    .orElseThrow()
                    .service("back")
                    .orElseThrow()
                    .meanCores()));
  }

  private static String station(String name, String calls) {
    return name
        + ": { parallelism: 1, threads: unlimited, endpoints: { get: { cpu: "
        + EXPONENTIAL
        + ", calls: ["
        + calls
        + "] } } }";
  }

  /** Each station behaves as M/M/1, and is visited so many times by the mean request. */
  private static double networkTime(double... visits) {
    return Arrays.stream(visits).map(each -> each * Theory.sojourn(ARRIVALS * each)).sum();
  }

  private static List<Figure> fanOut(int calls, int seconds) {
    Seeds seeds =
        new Seeds(
            1,
            seconds,
            "front: { endpoints: { get: { cpu: 0s, calls: [{ parallel: [{ call: back, times: "
                + calls
                + " }] }] } } }",
            "back: { threads: unlimited, endpoints: { get: { cpu: 0s, wait: "
                + EXPONENTIAL
                + " } } }");
    String system = "fan-out, N = " + calls;
    double harmonic = IntStream.rangeClosed(1, calls).mapToDouble(i -> 1.0 / i).sum();
    return List.of(
        seeds.figure(
            system, "mean time", "1 + 1/2 + … + 1/N", harmonic, 0.02, Experiments::meanTime),
        seeds.figure(
            system,
            "p99",
            "−ln(1−0.99^(1/N))",
            -Math.log(1 - Math.pow(0.99, 1.0 / calls)),
            0.05,
            run -> run.traffic().latencies().percentile(99) / Rig.UNIT_NANOS),
        seeds.figure(
            system,
            "share slower than one call's p99",
            "1−0.99^N",
            1 - Math.pow(0.99, calls),
            0.05,
            CallGraphFormulas::shareBeyondP99OfOneCall));
  }

  private static double shareBeyondP99OfOneCall(RunResult run) {
    double bound = Theory.sojournQuantile(0, 0.99) * Rig.UNIT_NANOS;
    Latencies latencies = run.traffic().latencies();
    return latencies.sum(nanos -> nanos > bound ? 1 : 0) / (double) latencies.count();
  }

  private static List<Figure> retries(int levels, int percent) {
    String last =
        "level" + levels + ": { endpoints: { get: { cpu: 0s, errors: " + percent + "% } } }";
    Stream<String> callers = IntStream.range(0, levels).mapToObj(CallGraphFormulas::retrying);
    boolean isExact = percent == 100;
    Seeds seeds =
        new Seeds(
            0, isExact ? 2 : 40, Stream.concat(callers, Stream.of(last)).toArray(String[]::new));
    double failing = percent / 100.0;
    double most = Math.pow(ATTEMPTS, levels);
    return List.of(
        seeds.figure(
            "k = " + ATTEMPTS + " attempts at d = " + levels + " levels, p = " + failing,
            "attempts at the last service",
            isExact ? "k^d" : "(1−p^(k^d))/(1−p)",
            isExact ? most : (1 - Math.pow(failing, most)) / (1 - failing),
            isExact ? 0 : 0.02,
            run -> {
              CallGraphFigures graph = CallGraphFigures.of(run.readings()).orElseThrow();
              return (double) graph.service("level" + levels).orElseThrow().calls().attempts()
                  / (double) graph.service("level0").orElseThrow().calls().calls();
            }));
  }

  private static String retrying(int level) {
    String callee = "level" + (level + 1);
    return "level"
        + level
        + ": { endpoints: { get: { cpu: 0s, calls: ["
        + callee
        + "] } }, edges: { "
        + callee
        + ": { retries: { attempts: "
        + ATTEMPTS
        + ", backoff: 0s } } } }";
  }

  /** The runs of one system, which are made when the first of its figures is measured. */
  private static final class Seeds {
    private final String text;
    private List<RunResult> runs = List.of();

    Seeds(int warmUpSeconds, int seconds, String... services) {
      text =
          String.format(
              Locale.ROOT,
              SCENARIO,
              String.join(", ", services),
              warmUpSeconds,
              warmUpSeconds + seconds);
    }

    /** Returns a row whose tolerance is a share of the expected value. */
    Figure figure(
        String system,
        String what,
        String formula,
        double expected,
        double share,
        ToDoubleFunction<RunResult> measure) {
      return new Figure(
          system, what, formula, expected, share * expected, () -> Estimate.of(runs(), measure));
    }

    private List<RunResult> runs() {
      if (runs.isEmpty()) {
        runs = Rig.runSeeds(text, List.of());
      }
      return runs;
    }
  }
}
