package dev.faultline.benchmark;

/** Prints what an event of each foundational protocol costs beside one of Raft, with all checks. */
public final class FoundationsBenchmark {
  private static final int WARM_UP = 10;
  private static final int ROUNDS = 21;

  private FoundationsBenchmark() {}

  public static void main(String[] arguments) {
    measure("mqtt/calm", "duration=60s", "workload.rate=400/s", LibraryRuns.RAFT_NETWORK);
    measure("coap/lossy-link", "duration=12h");
    measure(
        "generals/two-traitors-of-seven",
        "duration=100s",
        "workload.rate=20/s",
        LibraryRuns.RAFT_NETWORK);
    measure(
        "logical-clocks/calm",
        "duration=200s",
        "system.nodes=5",
        "clocks.offset=10ms",
        "checks=[logical-clocks]",
        LibraryRuns.RAFT_NETWORK);
    measure("link/sliding-window", "duration=200s");
  }

  private static void measure(String scenario, String... overrides) {
    LibraryRuns runs = new LibraryRuns();
    double[][] nanos =
        Meter.interleaved(WARM_UP, ROUNDS, runs.raft(), runs.of(scenario, overrides));
    Meter.printRatio(scenario + " / Raft", nanos[1], nanos[0]);
  }
}
