package dev.faultline.protocols.coap.system;

import static dev.faultline.figures.MetricUnit.COUNT;
import static dev.faultline.figures.MetricUnit.RATIO;
import static dev.faultline.figures.MetricUnit.SHARE;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.ExchangeFact;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.OutOfMessageIds;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures retransmissions and duplicates, from the end of the warm-up to the end of the load. */
final class CoapMetricCollector implements MetricCollector {
  private static final Metric TRANSMISSIONS =
      new Metric("transmissionsPerExchange", "transmissions per exchange", RATIO);
  private static final Metric GIVEN_UP = new Metric("givenUp", "exchanges given up", SHARE);
  private static final Metric RETRANSMISSIONS =
      new Metric("retransmissions", "retransmissions", COUNT);
  private static final Metric DUPLICATES =
      new Metric("duplicatesDetected", "duplicates detected", COUNT);
  private static final Metric STORED_AGAIN =
      new Metric("duplicatesStored", "duplicates stored", COUNT);
  private static final Metric COLLISIONS =
      new Metric("messageIdCollisions", "message ID collisions", COUNT);
  private static final Metric ID_WAITS =
      new Metric("messageIdWaits", "waits for a message ID", COUNT);

  private final long from;
  private final long until;

  /** Later exchanges are not sampled: the end of the load would cut off only the slow ones. */
  private final long lastSampledStart;

  /** The transmissions so far of each outstanding exchange in the sample, by token. */
  private final Map<Long, Integer> sampled = new HashMap<>();

  private final Map<NodeId, List<Reading>> readings = new LinkedHashMap<>();

  /** The number of acknowledged exchanges, by their retransmissions. */
  private final long[] acknowledged;

  private long exchanges;
  private long transmissions;
  private long givenUp;
  private long retransmissions;
  private long duplicates;
  private long collisions;
  private long idWaits;

  private record Reading(long token, long time) {}

  CoapMetricCollector(CoapConfig config, long from, long until) {
    this.from = from;
    this.until = until;
    this.acknowledged = new long[config.maxRetransmit() + 1];
    this.lastSampledStart = until - config.maxTransmitWait().toNanos();
  }

  @Override
  public List<Metric> metrics() {
    return List.of(
        TRANSMISSIONS, GIVEN_UP, RETRANSMISSIONS, DUPLICATES, STORED_AGAIN, COLLISIONS, ID_WAITS);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    boolean measured = time >= from && time < until;
    switch (fact) {
      case Transmitted sent when measured -> onTransmitted(sent, time);
      case ReadingStored stored -> readingsOf(node).add(new Reading(stored.token(), time));
      case Acknowledged end -> onEnd(end);
      case GaveUp end -> onEnd(end);
      case DuplicateDetected copy when measured -> onDuplicate(copy, readingsOf(node));
      case OutOfMessageIds wait when measured -> idWaits++;
      case ServerStarted started -> {
        List<Reading> known = readingsOf(node);
        known.subList(Math.min(started.readings(), known.size()), known.size()).clear();
      }
      default -> {}
    }
  }

  private List<Reading> readingsOf(NodeId server) {
    return readings.computeIfAbsent(server, id -> new ArrayList<>());
  }

  private void onTransmitted(Transmitted sent, long time) {
    if (sent.retransmission() > 0) {
      retransmissions++;
      sampled.replace(sent.token(), sent.retransmission() + 1);
    } else if (time <= lastSampledStart) {
      sampled.put(sent.token(), 1);
    }
  }

  private void onEnd(ExchangeFact end) {
    Integer count = sampled.remove(end.token());
    if (count == null) {
      return;
    }
    exchanges++;
    transmissions += count;
    if (end instanceof GaveUp) {
      givenUp++;
    } else if (count <= acknowledged.length) {
      acknowledged[count - 1]++;
    }
  }

  private void onDuplicate(DuplicateDetected copy, List<Reading> known) {
    int index = copy.reading() - 1;
    if (index >= 0 && index < known.size() && known.get(index).token() == copy.token()) {
      duplicates++;
    } else {
      collisions++;
    }
  }

  /** Includes the recovery phase, where the retransmissions after a late restart arrive. */
  private long duplicatesStored() {
    long count = 0;
    for (List<Reading> ofServer : readings.values()) {
      Set<Long> tokens = HashSet.newHashSet(ofServer.size());
      for (Reading reading : ofServer) {
        if (!tokens.add(reading.token()) && reading.time() >= from) {
          count++;
        }
      }
    }
    return count;
  }

  @Override
  public Measurements measure(long end) {
    String noSample = "no finished exchange began MAX_TRANSMIT_WAIT or more before the load ended";
    long storedAgain = duplicatesStored();
    return new Measurements(
            List.of(
                TRANSMISSIONS.ratio(transmissions, exchanges, noSample),
                GIVEN_UP.ratio(givenUp, exchanges, noSample),
                RETRANSMISSIONS.exactly(retransmissions),
                DUPLICATES.exactly(duplicates),
                STORED_AGAIN.exactly(storedAgain),
                COLLISIONS.exactly(collisions),
                ID_WAITS.exactly(idWaits)),
            exchanges == 0 ? List.of() : List.of(outcomes()))
        .withProblems(
            STORED_AGAIN.problemIfAny(storedAgain, "duplicate", "stored").stream().toList());
  }

  private Panel outcomes() {
    List<Panel.Bar> bars = new ArrayList<>();
    for (int count = 1; count <= acknowledged.length; count++) {
      double share = (double) acknowledged[count - 1] / exchanges;
      bars.add(new Panel.Bar(Integer.toString(count), share));
    }
    bars.add(new Panel.Bar("given up", (double) givenUp / exchanges));
    return new Panel.Bars("Exchanges by transmissions until the acknowledgement", SHARE, bars);
  }
}
