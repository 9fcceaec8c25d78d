package dev.faultline.laws;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The five core systems, and the settings, load and fault targets that a law draws for each. */
enum CoreSystem {
  RAFT,
  PAXOS,
  TWO_PHASE_COMMIT,
  SAGA,
  BALANCER;

  /**
   * A system under an open-loop load that it can sustain.
   *
   * @param system the value of the key {@code system}, in YAML's flow style, like {@code workload}
   * @param targets what a fault can name: servers and roles
   */
  record Setup(String protocol, String system, String workload, List<String> targets) {}

  Setup draw(RandomGenerator random) {
    return switch (this) {
      case RAFT -> replicatedLog("raft", random);
      case PAXOS -> random.nextBoolean() ? replicatedLog("multi-paxos", random) : paxos(random);
      case TWO_PHASE_COMMIT -> twoPhaseCommit(random);
      case SAGA -> saga(random);
      case BALANCER -> balancer(random);
    };
  }

  private static Setup replicatedLog(String protocol, RandomGenerator random) {
    int servers = pick(random, 3, 5);
    String timing =
        pick(
            random,
            "{}",
            "{ heartbeat: 50ms, electionTimeout: 300ms..600ms }",
            "{ heartbeat: 100ms, electionTimeout: 1s..2s }");
    return new Setup(
        protocol,
        "{ protocol: %s, nodes: %s, config: %s }".formatted(protocol, servers, timing),
        load(random, "service: kv, keys: { count: 200 }", 20, 60),
        List.of("leader", "leader", "follower", "n" + (1 + random.nextInt(servers))));
  }

  private static Setup paxos(RandomGenerator random) {
    int servers = pick(random, 3, 5);
    return new Setup(
        "paxos",
        "{ protocol: paxos, nodes: %s }".formatted(servers),
        load(random, "service: decision", 15, 40),
        names("n", servers));
  }

  private static Setup twoPhaseCommit(RandomGenerator random) {
    int servers = pick(random, 3, 4);
    return new Setup(
        "two-phase-commit",
        "{ protocol: two-phase-commit, nodes: %s }".formatted(servers),
        load(random, "service: txn, keys: { count: 5000 }", 20, 50),
        names("n", servers));
  }

  private static Setup saga(RandomGenerator random) {
    String system =
        """
        { protocol: saga, nodes: 4, config: { services: [stock, payment, shipping], \
        initialBalance: 100000, steps: [\
        { do: reserve, undo: release, at: stock, take: 1 piece, duration: %sms }, \
        { do: charge, undo: refund, at: payment, take: 5 money, of: customer, duration: %sms }, \
        { do: ship, at: shipping, pivot: true, duration: 10ms }] } }\
        """
            .formatted(pick(random, 5, 20), pick(random, 10, 40));
    return new Setup(
        "saga",
        system,
        load(random, "service: orders, keys: { count: 500 }", 10, 30),
        List.of("stock", "payment", "shipping"));
  }

  private static Setup balancer(RandomGenerator random) {
    int servers = 2 + random.nextInt(4);
    int workers = pick(random, 2, 4);
    int workMillis = pick(random, 20, 40);
    String system =
        """
        { protocol: balancer, nodes: { servers: %s, balancers: 1 }, \
        config: { policy: %s, workers: %s, health: %s } }\
        """
            .formatted(
                servers,
                pick(random, "round-robin", "random", "least-requests"),
                workers,
                pick(random, "{}", "{ check: true }", "{ passive: true }"));
    int capacity = servers * workers * 1000 / workMillis;
    int least = Math.min(60, capacity / 5);
    int most = Math.min(250, capacity * 3 / 4);
    return new Setup(
        "balancer",
        system,
        load(random, "work: " + workMillis + "ms", least, most),
        names("s", servers));
  }

  private static String load(RandomGenerator random, String more, int leastRate, int mostRate) {
    return "{ clients: 4, rate: %s/s, open: unlimited, timeout: %s, %s }"
        .formatted(random.nextInt(leastRate, mostRate), pick(random, "500ms", "1s", "3s"), more);
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList();
  }

  @SafeVarargs
  static <T> T pick(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
