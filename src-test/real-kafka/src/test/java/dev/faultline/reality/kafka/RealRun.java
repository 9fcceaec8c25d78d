package dev.faultline.reality.kafka;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** One trial of a story on a real cluster, with its own topic and clients. */
final class RealRun {
  private static final Logger LOG = Logger.getLogger(RealRun.class.getName());
  private static final int LEADER = 1;
  private static final Duration BROKER_HEARTBEAT = Duration.ofSeconds(2);
  private static final Duration AUTO_COMMIT = Duration.ofSeconds(5);
  private static final Duration CATCH_UP = Duration.ofSeconds(3);

  /** In the stories about consumers: one for each consumer. */
  private static final int PARTITIONS = 2;

  /** Injects a fault, repairs it, and returns the figures that only this fault has. */
  private interface BrokerFault {
    Figures apply(Load load) throws Exception;
  }

  private final Cluster cluster;
  private final Story story;
  private final int trial;
  private final String topic;

  private RealRun(Cluster cluster, Story story, int trial) {
    this.cluster = cluster;
    this.story = story;
    this.trial = trial;
    topic = "trial-" + trial;
  }

  /** Runs all trials on a new cluster. */
  static List<Figures> of(Story story, Path folder) throws Exception {
    ExecutorService threads =
        Executors.newFixedThreadPool(story.isConcurrent() ? story.realTrials() : 1);
    try (Cluster cluster = new Cluster(folder)) {
      cluster.start();
      List<Future<Figures>> trials =
          IntStream.range(0, story.realTrials())
              .mapToObj(trial -> threads.submit(() -> new RealRun(cluster, story, trial).play()))
              .toList();
      List<Figures> results = new ArrayList<>();
      for (Future<Figures> trial : trials) {
        results.add(trial.get());
        LOG.info(story.title() + ": " + results.getLast());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private Figures play() throws Exception {
    return switch (story) {
      case LEADER_KILLED -> produceDuring(load -> restartLeader(load, "KILL"));
      case LEADER_RESTARTED -> produceDuring(load -> restartLeader(load, "TERM")).withGapByMode();
      case LEADER_FROZEN -> produceDuring(load -> freezeLeader());
      case FOLLOWERS_KILLED -> produceDuring(load -> killTwo(load, 2, 3));
      case LEADER_AND_FOLLOWER_KILLED -> produceDuring(load -> killTwo(load, LEADER, 2));
      case CONSUMER_KILLED_CLASSIC -> killConsumer("classic");
      case CONSUMER_KILLED_KIP_848 -> killConsumer("consumer");
    };
  }

  /** Waits one period and a fraction that spreads the trials evenly over the period. */
  private void warmUp(Duration period) throws InterruptedException {
    Thread.sleep(Math.round(period.toMillis() * (1 + (trial + 0.5) / story.realTrials())));
    LOG.info("injecting the fault of " + topic);
  }

  private Figures produceDuring(BrokerFault fault) throws Exception {
    cluster.createTopic(topic, 1);
    try (Load load = new Load(cluster, topic, 1)) {
      load.awaitProgress();
      cluster.awaitInSync(topic);
      warmUp(BROKER_HEARTBEAT);
      long faultNanos = System.nanoTime();
      Figures figures = fault.apply(load);
      load.awaitProgress();
      cluster.awaitInSync(topic);
      List<Event> acknowledged = load.finish();
      List<Integer> log = cluster.read(topic);
      // Otherwise followers would be waiting in fetches for this topic during the next trial.
      cluster.deleteTopic(topic);
      return figures
          .with(Figure.LOST, missing(acknowledged, log))
          .with(Figure.DUPLICATES, duplicates(log))
          .with(Figure.FAILED, load.sent() - acknowledged.size())
          .with(Figure.ACK_GAP, Event.longestGapSeconds(acknowledged, faultNanos));
    }
  }

  private Figures restartLeader(Load load, String signal) throws Exception {
    cluster.broker(LEADER).signal(signal);
    cluster.broker(LEADER).awaitExit();
    load.awaitProgress();
    cluster.start(LEADER);
    return Figures.NONE;
  }

  private Figures freezeLeader() throws Exception {
    cluster.broker(LEADER).signal("STOP");
    Thread.sleep(Story.OUTAGE);
    cluster.broker(LEADER).signal("CONT");
    // Until it has caught up, the broker still reports itself as in sync.
    Thread.sleep(BROKER_HEARTBEAT);
    return Figures.NONE;
  }

  private Figures killTwo(Load load, int first, int second) throws Exception {
    try (RetriedErrors errors = new RetriedErrors()) {
      long killNanos = System.nanoTime();
      cluster.broker(first).kill();
      cluster.broker(second).kill();
      int next = load.sent();
      Thread.sleep(Story.OUTAGE);
      Figures figures = Figures.NONE.with(Figure.ACKS_WHILE_DOWN, load.acknowledgedFrom(next));
      cluster.start(first);
      cluster.start(second);
      return errors
          .firstNanos("NOT_ENOUGH_REPLICAS")
          .map(nanos -> figures.with(Figure.FIRST_REFUSAL, (nanos - killNanos) / 1e9))
          .orElse(figures);
    }
  }

  private Figures killConsumer(String protocol) throws Exception {
    cluster.createTopic(topic, PARTITIONS);
    try (Load load = new Load(cluster, topic, PARTITIONS);
        GroupMember victim = new GroupMember(cluster, topic, protocol, "victim");
        GroupMember survivor = new GroupMember(cluster, topic, protocol, "survivor")) {
      Wait.until(
          "both consumers have a partition",
          () -> !victim.processed().isEmpty() && !survivor.processed().isEmpty());
      warmUp(AUTO_COMMIT);
      long killNanos = System.nanoTime();
      victim.kill();
      int orphan = victim.processed().getLast().number() % PARTITIONS;
      Wait.until(
          "the survivor takes over",
          () ->
              inPartition(survivor.processed(), orphan).stream()
                  .anyMatch(each -> each.nanos() > killNanos));
      // The load continues for a while, so that a pause of the other partition has an end too.
      Thread.sleep(CATCH_UP);
      List<Event> acknowledged = load.finish();
      Thread.sleep(CATCH_UP);
      List<Event> processed = new ArrayList<>(victim.processed());
      processed.addAll(survivor.processed());
      List<Integer> numbers = processed.stream().map(Event::number).toList();
      return Figures.NONE
          .with(Figure.SKIPPED, missing(acknowledged, numbers))
          .with(Figure.IDLE, Event.longestGapSeconds(inPartition(processed, orphan), killNanos))
          .with(
              Figure.SURVIVOR_IDLE,
              Event.longestGapSeconds(inPartition(processed, 1 - orphan), killNanos))
          .with(
              Figure.REPROCESSED,
              (double) duplicates(numbers) * PARTITIONS / Load.RECORDS_PER_SECOND);
    }
  }

  private static List<Event> inPartition(List<Event> events, int partition) {
    return events.stream().filter(each -> each.number() % PARTITIONS == partition).toList();
  }

  private static long missing(List<Event> expected, List<Integer> numbers) {
    Set<Integer> present = Set.copyOf(numbers);
    return expected.stream().filter(each -> !present.contains(each.number())).count();
  }

  private static int duplicates(List<Integer> numbers) {
    return numbers.size() - Set.copyOf(numbers).size();
  }
}
