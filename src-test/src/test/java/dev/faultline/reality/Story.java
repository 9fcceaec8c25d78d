package dev.faultline.reality;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Servers with one worker each, at 40 % load, and what happens to them.
 *
 * @param slow the server, counted from 0, that takes twice as long
 * @param passive whether three failures take a server out for two seconds
 * @param fault the outages as a scenario writes them
 */
record Story(
    String name,
    int servers,
    OptionalInt slow,
    boolean passive,
    List<Outage> outages,
    String fault) {
  static final Duration LENGTH = Duration.ofSeconds(30);
  static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final double MEAN_WORK_MICROS = 10_000;
  private static final double LOAD = 0.4;

  /** The process of a server, counted from 0, is dead between two moments, in seconds. */
  record Outage(int server, int from, int to) {}

  record Request(long dueMicros, long workMicros) {}

  static List<Story> all() {
    return List.of(
        new Story("steady load", 5, OptionalInt.empty(), false, List.of(), ""),
        withSlow(0),
        new Story(
            "a killed server",
            5,
            OptionalInt.empty(),
            false,
            List.of(new Outage(0, 8, 20)),
            "{ at: 8s, for: 12s, kill: { target: s1 } }"),
        new Story(
            "a rolling restart",
            5,
            OptionalInt.empty(),
            false,
            IntStream.range(0, 5).mapToObj(i -> new Outage(i, 4 + 5 * i, 6 + 5 * i)).toList(),
            "{ at: 4s, rollingRestart: { target: [s1..s5], down: 2s, every: 5s, by: kill } }"),
        new Story(
            "three of ten fail",
            10,
            OptionalInt.empty(),
            true,
            IntStream.range(0, 3).mapToObj(i -> new Outage(i, 8, 24)).toList(),
            "{ at: 8s, for: 16s, kill: { target: [s1..s3] } }"));
  }

  private static Story withSlow(int server) {
    String fault = "{ at: 0s, slow: { target: s" + (server + 1) + ", factor: 2x } }";
    return new Story("one slow server", 5, OptionalInt.of(server), false, List.of(), fault);
  }

  /**
   * The runs whose mean is reported. Each server is the slow one in turn: round robin gives each
   * another fifth of the requests, and the two sides may begin with different servers.
   */
  List<Story> rounds() {
    return slow.isEmpty()
        ? List.of(this)
        : IntStream.range(0, servers).mapToObj(Story::withSlow).toList();
  }

  /** Poisson arrivals and exponential work. Both sides get the same, which removes much noise. */
  List<Request> requests() {
    SplittableRandom random = new SplittableRandom(1);
    double gap = MEAN_WORK_MICROS / (LOAD * servers);
    List<Request> requests = new ArrayList<>();
    for (double due = 0;
        due < (double) LENGTH.toMillis() * 1000;
        due += gap * random.nextExponential()) {
      requests.add(
          new Request((long) due, 1 + (long) (MEAN_WORK_MICROS * random.nextExponential())));
    }
    return requests;
  }
}
