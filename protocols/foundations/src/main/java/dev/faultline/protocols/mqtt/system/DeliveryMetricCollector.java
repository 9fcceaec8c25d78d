package dev.faultline.protocols.mqtt.system;

import static dev.faultline.figures.ProblemThresholds.isNotableShare;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.BEFORE_SUBSCRIPTION;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.FIRST_HOP;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.LOST_SESSIONS;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.PUBLISH_QUEUE;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.QUEUE_LIMIT;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.RESUBSCRIPTION;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.SAVE_TIME;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.SUBSCRIPTION_RACE;

import dev.faultline.check.Sighting;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Problem;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MosquittoConfig;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.Buffered;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.Enqueued;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.Packet.DeliveryPacket;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory;
import dev.faultline.protocols.mqtt.invariants.DeliveryHistory.Delivery;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What became of the messages that were published during the load, counted for each subscriber. */
final class DeliveryMetricCollector implements LostWritesMetricCollector {
  private static final Metric DELIVERED =
      new Metric("delivered", "messages delivered", MetricUnit.COUNT);
  private static final Metric LOST = new Metric("lost", "messages lost", MetricUnit.COUNT);
  private static final Metric DUPLICATES = new Metric("duplicates", "duplicates", MetricUnit.COUNT);
  private static final Metric PACKETS =
      new Metric("packetsPerMessage", "packets per message", MetricUnit.RATIO);
  private static final Metric DELAY =
      new Metric("longestDelivery", "longest delivery", MetricUnit.NANOSECONDS);
  private static final Metric UNACKNOWLEDGED =
      new Metric("unacknowledged", "neither acknowledged nor delivered", MetricUnit.COUNT);
  private static final Metric SHARE =
      new Metric("deliveredShare", "share delivered", MetricUnit.SHARE);
  private static final Metric QUEUE =
      new Metric("longestQueue", "longest subscriber queue", MetricUnit.COUNT);

  private static final Metric DROPPED =
      new Metric("dropped", "dropped at a full queue", MetricUnit.COUNT);

  /** From about this many queued messages, the size of a save matters more than its sync. */
  private static final int SLOW_SAVE_MESSAGES = 10_000;

  /** A delivery that takes longer is a delay that the latency of publications may hide. */
  private static final long LATE_NANOS = Duration.ofSeconds(1).toNanos();

  private final MqttConfig config;
  private final NodeId broker;
  private final long from;
  private final long to;
  private final DeliveryHistory history;
  private final MaxWaitTracker delay;
  private int longestQueue;
  private int longestDeviceQueue;

  // Neither is iterated.
  private final Set<NodeId> subscribed = new HashSet<>();
  private final Set<NodeId> cutOffByRestart = new HashSet<>();

  /** The subscribers that have subscribed since their last start; never iterated. */
  private final Set<NodeId> subscribedSinceStart = new HashSet<>();

  private boolean restartedWithoutSubscription;
  private boolean resubscribed;

  // These cover the whole run, because the packets of a backlog come after the load.
  private long published;
  private long packets;

  DeliveryMetricCollector(MqttSetup setup, long from, long to) {
    this.config = setup.config();
    this.broker = setup.broker();
    this.from = from;
    this.to = to;
    this.history = new DeliveryHistory(setup);
    this.delay = new MaxWaitTracker(to);
  }

  @Override
  public List<Metric> metrics() {
    return List.of(
        DELIVERED, LOST, DUPLICATES, PACKETS, DELAY, UNACKNOWLEDGED, SHARE, QUEUE, DROPPED);
  }

  @Override
  public Metric lostWrites() {
    return LOST;
  }

  @Override
  public String writeNoun() {
    return "message";
  }

  @Override
  public Optional<List<Long>> lossTimes() {
    return Optional.of(
        history.all().stream().filter(Delivery::isLost).map(Delivery::lostAt).toList());
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (!(fact instanceof PacketSent) && node.equals(broker)) {
      history.atBroker(fact, time);
    }
    switch (fact) {
      case PacketSent sent -> {
        packets += sent.packet() instanceof DeliveryPacket ? 1 : 0;
        history.sent(sent);
      }
      case Published(ApplicationMessage message) -> {
        published++;
        if (time >= from && time < to) {
          history.published(message, new Sighting(fact, node, time, /* event= */ 0));
        }
      }
      case PublishCompleted(ApplicationMessage message) -> history.completed(message, node);
      case Delivered delivered -> {
        Delivery delivery = history.delivered(delivered.message(), node);
        if (delivery != null && delivery.copies() == 1) {
          delay.add(delivery.publishedAt(), time);
        }
      }
      case Enqueued(int length) when time >= from && time < to ->
          longestQueue = Math.max(longestQueue, length);
      case Buffered(int length) when time >= from && time < to ->
          longestDeviceQueue = Math.max(longestDeviceQueue, length);
      case Subscribed() -> {
        history.subscribed(node);
        subscribed.add(node);
        subscribedSinceStart.add(node);
      }
      case Closed closed -> history.disconnected(node, time);
      case Connected(NodeId peer, boolean sessionPresent, long localNanos) -> {
        restartedWithoutSubscription |=
            cutOffByRestart.remove(peer) && !sessionPresent && time >= from;
        resubscribed |= !sessionPresent && time < to && subscribedSinceStart.contains(node);
      }
      case Crashed() -> {
        subscribedSinceStart.remove(node);
        history.crashed(node, time);
        if (node.equals(broker)) {
          cutOffByRestart.addAll(subscribed);
        }
      }
      default -> {}
    }
  }

  @Override
  public Measurements measure(long end) {
    long delivered = 0;
    long duplicates = 0;
    long lost = 0;
    long dropped = 0;
    long outstanding = 0;
    long unacknowledged = 0;
    for (Delivery delivery : history.all()) {
      if (delivery.copies() > 0) {
        delivered++;
        duplicates += delivery.copies() - 1;
      } else if (delivery.isOutstanding()) {
        outstanding++;
        delay.addUnfinished(delivery.publishedAt(), end);
      } else if (delivery.isMissing()) {
        lost++;
        dropped += delivery.wasDropped() ? 1 : 0;
      } else if (!delivery.precedesSubscription()) {
        unacknowledged++;
      }
    }
    return new Measurements(
            List.of(
                DELIVERED.exactly(delivered),
                outstanding == 0
                    ? LOST.exactly(lost)
                    : LOST.atLeast(lost, outstanding + " more had not arrived when the run ended"),
                DUPLICATES.exactly(duplicates),
                PACKETS.ratio(packets, published, "nothing was published"),
                delay.as(DELAY, "nothing was delivered"),
                UNACKNOWLEDGED.exactly(unacknowledged),
                SHARE.ratio(delivered, history.all().size(), "nothing was published"),
                QUEUE.exactly(longestQueue),
                DROPPED.exactly(dropped)),
            List.of())
        .withDiagnostics(explanations(lost, dropped, duplicates))
        .withDiagnostics(warnings(lost, dropped))
        .withInapplicable(dropped == 0 ? List.of(DROPPED) : List.of())
        .withProblems(problems(lost, dropped, duplicates, end));
  }

  private List<Problem> problems(long lost, long dropped, long duplicates, long end) {
    Optional<Problem> loss =
        LOST.problemIfAny(lost, "message", "lost")
            .map(problem -> problem.withEquivalentChecks("figure." + SHARE.key()))
            // An operation ends at the broker, so it succeeds even if its message is lost later.
            .map(problem ->
                problem.withUnseenLoss(
                    new LostDeliveries(history.all())
                        .asUnseenLoss(
                            lost == dropped
                                ? List.of(LOST, SHARE, DROPPED)
                                : List.of(LOST, SHARE))));
    Optional<Problem> wait =
        Optional.of(delay.nanos())
            .filter(nanos -> ProblemThresholds.isMost(nanos, Math.min(end, to) - from))
            .map(nanos ->
                DELAY
                    .problem(
                        "deliveries were delayed by " + Durations.words(Duration.ofNanos(nanos)))
                    .withLimitBelow(nanos.doubleValue()));
    Optional<Problem> repetition =
        DUPLICATES.problemIfAny(
            config.deliveryQos() == 2 ? duplicates : 0, "duplicate", "delivered at QoS 2");
    return Stream.of(loss, repetition, wait).flatMap(Optional::stream).toList();
  }

  private List<Diagnostic> explanations(long lost, long dropped, long duplicates) {
    List<Diagnostic> found = new ArrayList<>();
    if (isNotableShare(dropped, lost)) {
      found.add(
          QUEUE_LIMIT.of(
              "the broker acknowledged and dropped messages beyond max_queued_messages, "
                  + config.mosquitto().maxQueued()
                  + " for each subscriber"));
    }
    if (isNotableShare(lost - dropped, lost) && history.hasLostSessions()) {
      found.add(
          LOST_SESSIONS
              .of(
                  "the broker lost sessions, with their subscriptions and queued messages: "
                      + sessionLossCause())
              .withSubject("lost"));
    }
    if (duplicates > 0 && config.deliveryQos() == 2 && history.hasLostSessions()) {
      found.add(
          LOST_SESSIONS
              .of(
                  "QoS 2 does not prevent duplicates after the broker has forgotten what it accepted or delivered: "
                      + sessionLossCause())
              .withSubject("duplicates"));
    }
    return found;
  }

  private List<Diagnostic> warnings(long lost, long dropped) {
    List<Diagnostic> found = new ArrayList<>();
    if (lost > 0 || delay.nanos() > LATE_NANOS) {
      found.add(
          FIRST_HOP.of(
              config.qos() == 0
                  ? "at QoS 0 an operation succeeds 1 ms after it is sent, even if it is lost"
                  : "latency, availability and impact are those of the hop from device to broker"));
    }
    long early =
        history.all().stream()
            .filter(each -> each.copies() == 0 && each.precedesSubscription())
            .count();
    if (isNotableShare(early, history.all().size())) {
      found.add(
          BEFORE_SUBSCRIPTION.of(
              "published before the first subscription, so neither delivered nor lost: "
                  + NumberFormats.count(early, "message")));
    }
    if (lost == dropped && restartedWithoutSubscription) {
      found.add(
          SUBSCRIPTION_RACE
              .of(
                  "the broker restarted without its subscriptions ("
                      + sessionLossCause()
                      + "), and lost no message only because the subscribers won a race with the devices")
              .withRemedy("try other seeds"));
    }
    if (resubscribed) {
      found.add(
          RESUBSCRIPTION.of(
              "a subscriber subscribed again when it had lost its session; Paho's clients do not unless the application does, and then get no more messages"));
    }
    if (longestQueue >= SLOW_SAVE_MESSAGES && savesWhileServing()) {
      found.add(
          SAVE_TIME.of(
              "a save took one sync; Mosquitto rewrites all queued messages and serves nobody meanwhile, so it stalls for longer"));
    }
    if (longestDeviceQueue > 0 && config.publishQueue().isEmpty()) {
      found.add(
          PUBLISH_QUEUE
              .of(
                  "a device held up to "
                      + NumberFormats.count(longestDeviceQueue, "publication")
                      + " while it was disconnected or at maxInflight; Paho's Java client fails those by default")
              .withRemedy("set publishQueue, to 0 for that client"));
    }
    return found;
  }

  private boolean savesWhileServing() {
    MosquittoConfig mosquitto = config.mosquitto();
    return !config.cleanSession()
        && mosquitto.persistence() == MosquittoConfig.Persistence.PERIODIC
        && mosquitto.autosaveInterval() > 0
        && (mosquitto.autosaveOnChanges()
            || Duration.ofSeconds(mosquitto.autosaveInterval()).toNanos() < to);
  }

  private String sessionLossCause() {
    if (config.cleanSession()) {
      return "cleanSession is true";
    }
    return switch (config.mosquitto().persistence()) {
      case OFF -> "persistence is false";
      case PERIODIC ->
          "with persistence: true it saves only after autosave_interval and when it is stopped";
      case SYNC -> "its disk was wiped";
    };
  }
}
