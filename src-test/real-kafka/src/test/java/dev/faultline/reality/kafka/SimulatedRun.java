package dev.faultline.reality.kafka;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.TopicFigures;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One trial of a story on the simulator, with the setup and the figures of {@link RealRun}. */
final class SimulatedRun {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration AFTERMATH = Duration.ofSeconds(60);

  /** The faults are spread over this time, a multiple of every heartbeat and commit interval. */
  private static final Duration SPREAD = Duration.ofSeconds(30);

  /** The number of fault times. It is prime, so that they differ in phase for every interval. */
  private static final int PHASES = 23;

  private static final Pattern REFUSAL = Pattern.compile("\\bNOT_ENOUGH_REPLICAS\\b");
  private static final String VICTIM = "r1";

  /** A broker that is killed in both stories in which writes are refused. */
  private static final NodeId SECOND_BROKER = NodeId.of("b2");

  private static final String SCENARIO =
      """
      duration: %dns
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 1, consumers: 0 }
        config:
          broker: { default.replication.factor: 3, min.insync.replicas: 2 }
      network: { latency: 100us, tcp: true }
      workload: { clients: 1, rate: %d/s, arrivals: constant, keys: { count: 10000 }, timeout: 2m }
      history: full
      seed: %d
      faults: [{ at: %dns, %s }]
      """;

  private record Processing(String consumer, TopicPartition partition, long nanos) {}

  private final int seed;
  private final long faultNanos;
  private final List<Processing> processed = new ArrayList<>();
  private final List<Long> refusalNanos = new ArrayList<>();

  private SimulatedRun(int seed) {
    this.seed = seed;
    faultNanos = WARM_UP.toNanos() + SPREAD.toNanos() * (seed % PHASES) / PHASES;
  }

  static List<Figures> of(Story story) {
    return IntStream.rangeClosed(1, story.seeds())
        .mapToObj(seed -> new SimulatedRun(seed).play(story))
        .toList();
  }

  private Figures play(Story story) {
    String outage = "for: " + Story.OUTAGE.toSeconds() + "s, ";
    return switch (story) {
      case LEADER_KILLED -> writes(run("for: 15s, kill: { target: b1 }"));
      case LEADER_RESTARTED -> writes(run("for: 10s, stop: { target: b1 }")).withGapByMode();
      case LEADER_FROZEN -> writes(run(outage + "pause: { target: b1 }"));
      case FOLLOWERS_KILLED -> refusedWrites(run(outage + "kill: { target: [b2, b3] }"));
      case LEADER_AND_FOLLOWER_KILLED -> refusedWrites(run(outage + "kill: { target: [b1, b2] }"));
      case CONSUMER_KILLED_CLASSIC -> killConsumer("classic");
      case CONSUMER_KILLED_KIP_848 -> killConsumer("consumer");
    };
  }

  private RunResult run(String fault, String... overrides) {
    String yaml =
        SCENARIO.formatted(
            faultNanos + AFTERMATH.toNanos(), Load.RECORDS_PER_SECOND, seed, faultNanos, fault);
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS).parse(yaml, "reality", List.of(overrides)).prepare(PROTOCOLS);
    Options options =
        run.options().observing((fact, node, nanos, event) -> observe(fact, node, nanos));
    Simulation simulation =
        new Simulation(run.deployment(), run.settings(), options.tracing(this::noteRefusal));
    // Tracing is slow, so it is on only while the first refusal is awaited.
    simulation.beforeEach(
        nanos -> simulation.trace(refusalNanos.isEmpty() && !simulation.isUp(SECOND_BROKER)));
    RunResult result = simulation.run();
    if (!result.violations().isEmpty()) {
      throw new IllegalStateException(result.violations().getFirst().message() + " in\n" + yaml);
    }
    return result;
  }

  private void observe(Fact fact, NodeId node, long nanos) {
    if (fact instanceof Processed batch) {
      processed.add(new Processing(node.name(), batch.partition(), nanos));
    }
  }

  /** No fact reports an error that the producer retries, so this inspects the responses. */
  private void noteRefusal(TraceEntry entry) {
    if (entry instanceof TraceEntry.Handled event && REFUSAL.matcher(event.content()).find()) {
      refusalNanos.add(entry.time());
    }
  }

  private Figures writes(RunResult result) {
    TopicFigures topic =
        result
            .measurements()
            .details(KafkaMetricCalculator.class)
            .orElseThrow()
            .figures()
            .topics()
            .getFirst();
    var sends =
        result.history().stream().filter(each -> each.intended() < result.duration()).toList();
    var acknowledged =
        sends.stream().filter(each -> each.outcome() instanceof Outcome.Ok<?>).toList();
    return Figures.NONE
        .with(Figure.LOST, (double) topic.lost())
        .with(Figure.DUPLICATES, (double) topic.duplicated())
        .with(Figure.FAILED, sends.size() - acknowledged.size())
        .with(
            Figure.ACK_GAP,
            Event.longestGapSeconds(
                acknowledged.stream().mapToLong(each -> each.completed()), faultNanos));
  }

  private Figures refusedWrites(RunResult result) {
    long restartNanos = faultNanos + Story.OUTAGE.toNanos();
    long acknowledged =
        result.history().stream()
            .filter(each -> each.outcome() instanceof Outcome.Ok<?>)
            .filter(each -> each.intended() > faultNanos && each.completed() < restartNanos)
            .count();
    Figures figures = writes(result).with(Figure.ACKS_WHILE_DOWN, (double) acknowledged);
    return refusalNanos.isEmpty() || refusalNanos.getFirst() > restartNanos
        ? figures
        : figures.with(Figure.FIRST_REFUSAL, (refusalNanos.getFirst() - faultNanos) / 1e9);
  }

  private Figures killConsumer(String protocol) {
    RunResult result =
        run(
            "kill: { target: " + VICTIM + " }",
            "system.nodes.consumers=2",
            "system.config.broker.num.partitions=2",
            "system.config.groups.app.processing=10us",
            "system.config.consumer.auto.offset.reset=earliest",
            "system.config.consumer.group.protocol=" + protocol);
    // The victim returns in the recovery phase, which a real trial does not have.
    processed.removeIf(each -> each.nanos() > result.duration());
    TopicPartition orphan =
        processed.stream()
            .filter(each -> each.consumer().equals(VICTIM))
            .toList()
            .getLast()
            .partition();
    GroupFigures group =
        result
            .measurements()
            .details(KafkaMetricCalculator.class)
            .orElseThrow()
            .figures()
            .groups()
            .getFirst();
    return Figures.NONE
        .with(Figure.SKIPPED, (double) group.skipped())
        .with(Figure.IDLE, longestPause(orphan::equals))
        .with(Figure.SURVIVOR_IDLE, longestPause(Predicate.not(orphan::equals)))
        .with(
            Figure.REPROCESSED,
            (double) group.reprocessed() * group.partitions() / Load.RECORDS_PER_SECOND);
  }

  private double longestPause(Predicate<TopicPartition> partition) {
    return Event.longestGapSeconds(
        processed.stream()
            .filter(each -> partition.test(each.partition()))
            .mapToLong(Processing::nanos),
        faultNanos);
  }
}
