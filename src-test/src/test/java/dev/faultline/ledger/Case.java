package dev.faultline.ledger;

import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A short random scenario, with the settings that the reference needs. Times are milliseconds.
 *
 * @param flaw the id of a flawed variant, whose first violation stops the run; or empty
 * @param faults those of the scenario language; none in a calm run
 */
record Case(
    String protocol,
    long seed,
    String config,
    String flaw,
    int duration,
    int warmUp,
    int timeout,
    String workload,
    String world,
    List<String> faults,
    Gates gates) {
  /** A job that ends within the timeouts of these tests. */
  static final String QUICK_JOB =
      "{ job: { input: 1MiB, map: { rate: 1GB/s }, mapreduce.job.reduces: 0 }, hdfs: { dfs.blocksize: 1m }, heartbeatInterval: 50ms }";

  /** The limits of an availability and a latency gate, each for the run, windows and faults. */
  record Gates(int atLeastPercent, int percentile, int below, int window) {}

  static Case draw(String name, long seed) {
    Protocol<?> protocol = Run.PROTOCOLS.require(name);
    SplittableRandom random = new SplittableRandom(seed * 31 + name.hashCode());
    int duration = pick(random, 2_000, 3_000, 4_500, 6_000, 9_000);
    int clients = pick(random, 1, 2, 3, 6);
    int rate = Math.min(pick(random, 5, 20, 40, 150), 300_000 / duration);
    String workload =
        "service: %s, clients: %d, %s%s"
            .formatted(
                protocol.services().get(random.nextInt(protocol.services().size())),
                clients,
                pick(
                    random,
                    "rate: " + rate + "/s",
                    "rate: " + rate + "/s",
                    "rate: " + rate + "/s, arrivals: constant",
                    "rate: " + rate + "/s, arrivals: { bursts: { on: 400ms, off: 700ms } }",
                    "think: 20ms..150ms"),
                pick(random, "", "", ", open: 1", ", open: unlimited"));
    String world =
        "recovery: %s\nnetwork: { latency: %s, loss: %s }"
            .formatted(
                random.nextBoolean(),
                pick(random, "1ms", "500us..4ms", "2ms..20ms"),
                pick(random, "0%", "0%", "0%", "2%"));
    List<String> faults = new ArrayList<>();
    for (int left = pick(random, 0, 1, 1, 1, 2, 2, 3); left > 0; left--) {
      faults.add(fault(random, protocol, clients, duration, left));
    }
    if (name.equals("primary-backup") && random.nextBoolean()) {
      // Few of the other faults cause a failover while the primary takes writes.
      faults.add(
          "{ id: failover, at: %dms, for: 1s, partition: { isolate: n1 } }"
              .formatted(random.nextInt(500, duration)));
    }
    return new Case(
        name,
        seed,
        config(name, random),
        "",
        duration,
        pick(random, 0, 0, 500, 1_000),
        pick(random, 60, 250, 1_000, 3_000),
        workload,
        world,
        faults,
        new Gates(
            pick(random, 30, 80, 99),
            pick(random, 50, 90, 99),
            pick(random, 37, 173, 777, 4_321),
            pick(random, 300, 700, 1_000)));
  }

  /** With their defaults, no request runs twice, no write is lost and no job ends in time. */
  private static String config(String protocol, SplittableRandom random) {
    return switch (protocol) {
      case "mapreduce" -> QUICK_JOB;
      case "balancer" ->
          "{ health: %s, clients: %s }"
              .formatted(
                  pick(
                      random,
                      "false",
                      "{ check: { interval: 100ms } }",
                      "{ outliers: { consecutiveErrors: 2 } }"),
                  pick(
                      random,
                      "false",
                      "{ attemptTimeout: 25ms, retries: {} }",
                      "{ hedging: { attempts: 3, after: 15ms } }"));
      case "primary-backup" ->
          "{ mode: %s, %s }"
              .formatted(
                  pick(random, "synchronous", "asynchronous", "asynchronous"),
                  pick(
                      random,
                      "silence: 500ms",
                      "silence: 250ms, lease: 200ms, failback: { after: 300ms }"));
      default -> "{}";
    };
  }

  private static String fault(
      SplittableRandom random, Protocol<?> protocol, int clients, int duration, int id) {
    List<Tier> tiers = protocol.tiers().stream().filter(tier -> tier.usual() > 0).toList();
    String server = tiers.get(random.nextInt(tiers.size())).letter() + "1";
    String target = pick(random, server, "{ random: 1 }", "majority", "all");
    String effect =
        pick(
            random,
            "crash: { target: " + target + " }",
            "crash: { target: " + target + " }",
            "crash: { target: c" + random.nextInt(1, clients + 1) + " }",
            "pause: { target: " + target + " }",
            "pause: { target: c1 }",
            "partition: { isolate: " + server + " }",
            "slow: { target: " + target + ", by: 15ms }",
            "network: { loss: 30% }",
            onMessages(random, server));
    int at = random.nextBoolean() ? random.nextInt(duration) : 500 * random.nextInt(duration / 500);
    String faultDuration =
        pick(random, "", "for: 50ms, ", "for: 400ms, ", "for: 1s, ", "for: 1700ms, ");
    return "{ id: f%d, at: %dms, %s%s }".formatted(id, at, faultDuration, effect);
  }

  private static String onMessages(SplittableRandom random, String server) {
    return pick(
            random,
            "drop: { to: %s, count: %d }",
            "drop: { from: %s, to: c1, count: %d }",
            "delay: { from: %s, count: %d, by: 300ms }",
            "duplicate: { to: %s, count: %d, after: 200ms }",
            "corrupt: { from: %s, count: %d }")
        .formatted(server, pick(random, 1, 5, 20, 100_000));
  }

  Case withFlaw(String id) {
    return new Case(
        protocol, seed, config, id, duration, warmUp, timeout, workload, world, faults, gates);
  }

  @SafeVarargs
  private static <T> T pick(SplittableRandom random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Gates over windows and faults keep the history, so a summary goes without them. */
  String yaml(boolean full) {
    List<String> scopes = new ArrayList<>(List.of(""));
    if (full) {
      scopes.add(", window: " + gates.window() + "ms");
      if (!faults.isEmpty()) {
        scopes.add(", during: faults");
      }
    }
    List<String> checks = new ArrayList<>(flaw.isEmpty() ? List.of() : List.of(protocol));
    for (String scope : scopes) {
      checks.add("{ availability: { atLeast: %d%%%s } }".formatted(gates.atLeastPercent(), scope));
      checks.add(
          "{ latency: { p%d: \"< %dms\"%s } }".formatted(gates.percentile(), gates.below(), scope));
    }
    return """
    name: case
    seed: %d
    duration: %dms
    system: { protocol: %s, config: %s%s }
    workload: { %s, timeout: %dms }
    measure: { from: %dms }
    history: %s
    %s
    faults: %s
    checks: %s
    """
        .formatted(
            seed,
            duration,
            protocol,
            config,
            flaw.isEmpty() ? "" : ", flaw: " + flaw,
            workload,
            timeout,
            warmUp,
            full ? "full" : "summary",
            world,
            faults,
            checks);
  }
}
