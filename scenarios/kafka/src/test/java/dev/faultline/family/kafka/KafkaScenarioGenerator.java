package dev.faultline.family.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws settings, load and faults for the comparison with real Kafka. */
final class KafkaScenarioGenerator {
  private static final int FIRST_FAULT_MILLIS = 15_000;
  private static final int SHIFT_MILLIS = 1_370;
  private static final int MAX_SHIFT_MILLIS = 5_000;

  private final SplittableRandom random;
  private final int brokers;
  private final int controllers;
  private final int consumers;
  private final boolean isCombined;
  private final boolean hasRacks;
  private final boolean hasLargeRecords;

  private KafkaScenarioGenerator(long number) {
    this.random = new SplittableRandom(number);
    this.brokers = pick(3, 3, 3, 4);
    this.controllers = pick(1, 1, 1, 3);
    this.consumers = pick(0, 1, 2, 2);
    this.isCombined = chance(20);
    this.hasRacks = chance(15);
    this.hasLargeRecords = chance(15);
  }

  /**
   * Returns a scenario. Real servers always start at the same time, so their timers have about the
   * same phases in each run; the seed shifts the faults instead.
   */
  static String yaml(long number, int seed) {
    return new KafkaScenarioGenerator(number).scenario(number, seed);
  }

  private String scenario(long number, int seed) {
    boolean isTransactional = chance(15);
    String producer = producer(isTransactional);
    return """
    name: generated-%d
    seed: %d
    duration: 60s
    system:
      protocol: kafka
      nodes: { brokers: %d, controllers: %d, consumers: %d }
      config:
        broker: { %s }
        producer: { %s }
        consumer: { %s }
        recordBytes: %d
    %s
    network: { latency: %s%s }
    workload: { clients: %d, rate: 10/s, keys: { count: 1000 }, timeout: 3m }
    measure: { from: 14s }
    slo: { latency: 1s }
    faults:
    %s
    """
        .formatted(
            number,
            seed,
            brokers,
            controllers,
            consumers,
            broker(),
            producer,
            consumer(isTransactional),
            hasLargeRecords ? 4_000 : 100,
            applications(isTransactional, !producer.contains("enable.idempotence: false")),
            pick("1ms", "500us..3ms"),
            hasRacks ? ", zones: [east, west, north]" : "",
            pick(1, 1, 2),
            faults(seed));
  }

  private String broker() {
    int replicas = pick(2, 3, 3, 3);
    return join(
        "num.partitions: " + pick(1, 2, 3, 4),
        "default.replication.factor: " + replicas,
        "min.insync.replicas: " + pick(1, 2, 2),
        isCombined ? "process.roles: 'broker,controller'" : "",
        hasRacks ? "broker.rack: zone" : "",
        hasLargeRecords ? sometimes(30, "message.max.bytes: 10000") : "",
        sometimes(
            8, "log.retention.ms: 8000, log.roll.ms: 3000, log.retention.check.interval.ms: 2000"),
        sometimes(20, "transaction.version: 1"),
        sometimes(20, "unclean.leader.election.enable: true"),
        sometimes(20, "eligible.leader.replicas.version: 0"),
        sometimes(10, "log.flush.interval.messages: 1"),
        sometimes(10, "controlled.shutdown.enable: false"),
        sometimes(50, "replica.lag.time.max.ms: " + pick(5_000, 10_000)),
        sometimes(40, "broker.session.timeout.ms: 4000, broker.heartbeat.interval.ms: 1000"),
        "group.consumer.min.session.timeout.ms: 6000, group.consumer.session.timeout.ms: 12000");
  }

  private String producer(boolean isTransactional) {
    return join(
        isTransactional
            ? "transactional.id: tx, transaction.timeout.ms: 10000"
            : pick(
                "",
                "",
                "enable.idempotence: false",
                "enable.idempotence: false, retries: " + pick(0, 3),
                "acks: 1, enable.idempotence: false",
                "acks: 0, enable.idempotence: false"),
        hasLargeRecords && !isTransactional
            ? sometimes(60, "buffer.memory: 131072, max.block.ms: 50")
            : "",
        sometimes(10, "max.in.flight.requests.per.connection: 1"),
        sometimes(20, "linger.ms: 50"),
        pick(
            "", "request.timeout.ms: 5000", "request.timeout.ms: 3000, delivery.timeout.ms: 8000"));
  }

  private String consumer(boolean isTransactional) {
    return join(
        pick(
            "session.timeout.ms: 10000",
            "session.timeout.ms: 10000, partition.assignment.strategy: cooperative-sticky",
            "group.protocol: consumer"),
        sometimes(30, "enable.auto.commit: false"),
        sometimes(15, "group.instance.id: member"),
        sometimes(50, "auto.offset.reset: earliest"),
        sometimes(40, "request.timeout.ms: 5000"),
        isTransactional ? "isolation.level: read_committed" : "");
  }

  private String applications(boolean isTransactional, boolean isIdempotent) {
    String groups =
        consumers == 0
            ? ""
            : pick(
                "",
                "",
                "",
                "groups: { app: { processing: 40ms } }",
                "groups: { app: { processing: 40ms, async: true } }",
                "topics: { in: {}, out: {} }\n    groups: { app: { topic: in, output: out, exactlyOnce: "
                    + (isIdempotent && chance(70))
                    + " } }");
    return "    "
        + groups
        + (isTransactional ? "\n    commitInterval: 500ms\n    aborts: " + pick("0%", "20%") : "");
  }

  private String faults(int seed) {
    List<String> faults = new ArrayList<>();
    int at = FIRST_FAULT_MILLIS + seed * SHIFT_MILLIS % MAX_SHIFT_MILLIS;
    for (int count = pick(1, 1, 2, 2, 3); count > 0; count--) {
      faults.add("  - { at: " + at + "ms, " + fault() + " }");
      at += pick(1_000, 3_000, 7_000);
    }
    return String.join("\n", faults);
  }

  private String fault() {
    String duration = "for: " + pick(2, 6, 12, 20) + "s, ";
    String broker = "b" + (1 + random.nextInt(brokers));
    String node =
        pick(
            broker,
            broker,
            broker,
            "leader",
            isCombined ? broker : "k1",
            consumers > 0 ? "r1" : broker,
            "c1");
    String others =
        IntStream.rangeClosed(1, brokers)
            .mapToObj(i -> "b" + i)
            .filter(each -> !each.equals(broker))
            .collect(Collectors.joining(", "));
    String quorum = isCombined ? others : "controllers";
    String servers = isCombined ? others : others + ", controllers";
    return switch (random.nextInt(14)) {
      case 0, 1 -> duration + "kill: { target: " + node + " }";
      case 2, 3 -> duration + "crash: { target: " + node + " }";
      case 4 -> duration + "stop: { target: " + node + " }";
      case 5 -> duration + "pause: { target: " + node + " }";
      case 6 -> duration + "wipe: { target: " + broker + " }";
      case 7 ->
          duration
              + "partition: "
              + pick(
                  "{ isolate: " + broker + " }",
                  "[[" + broker + "], [" + others + "]]",
                  "[[" + broker + "], [" + quorum + "]]");
      case 8 ->
          duration
              + "partition: "
              + pick(
                  "[[" + broker + "], [clients]]",
                  "[[" + broker + "], [" + servers + ", clients]]");
      case 9 ->
          duration
              + pick(
                  "clog: { from: " + broker + ", to: [" + others + "] }",
                  "network: { from: " + broker + ", loss: 10% }",
                  "network: { from: " + broker + ", latency: 300ms }");
      case 10 ->
          duration
              + "disk: { target: "
              + broker
              + ", "
              + pick("full: true", "fail: true", "sync: 200x")
              + " }";
      case 11 ->
          pick(
              "clock: { target: "
                  + pick(broker, "c1")
                  + ", jump: "
                  + pick("2h", "-1m", "1m")
                  + " }",
              duration + "slow: { target: " + broker + ", by: 20ms }");
      case 12 -> "rollingRestart: { target: brokers, down: 2s, every: 8s }";
      default ->
          duration
              + pick("kill", "crash")
              + ": { target: "
              + (hasRacks ? pick("east", "west") : "[" + others + "]")
              + " }";
    };
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private String sometimes(int percent, String setting) {
    return chance(percent) ? setting : "";
  }

  private static String join(String... settings) {
    return Stream.of(settings)
        .filter(setting -> !setting.isEmpty())
        .collect(Collectors.joining(", "));
  }

  @SafeVarargs
  private <T> T pick(T... values) {
    return values[random.nextInt(values.length)];
  }
}
