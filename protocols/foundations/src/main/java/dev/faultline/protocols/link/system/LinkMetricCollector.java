package dev.faultline.protocols.link.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.LinkFact.FrameCorrupted;
import dev.faultline.protocols.link.LinkFact.FrameLate;
import dev.faultline.protocols.link.LinkFact.FrameTransmitted;
import dev.faultline.protocols.link.LinkFact.MessageDelivered;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.protocols.link.LinkFact.SendDropped;
import dev.faultline.protocols.link.SlidingWindowRules;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures how links use their time, from the end of the warm-up to the end of the load. */
final class LinkMetricCollector implements MetricCollector {
  private static final Metric UTILIZATION =
      new Metric("utilization", "link utilization", MetricUnit.SHARE);
  private static final Metric RETRANSMITTED =
      new Metric("retransmissions", "retransmissions among data frames", MetricUnit.SHARE);
  private static final Metric DROPPED =
      new Metric("droppedSends", "sends timed out while waiting for the link", MetricUnit.COUNT);
  private static final Metric LATE =
      new Metric("lateFrames", "frames discarded as late", MetricUnit.COUNT);
  private static final Metric CORRUPT =
      new Metric("corruptFrames", "corrupt frames received", MetricUnit.COUNT);
  private static final Metric UNDETECTED =
      new Metric("undetectedErrors", "corrupt frames accepted", MetricUnit.COUNT);

  static final DiagnosticType SEQUENCE_NUMBERS =
      new DiagnosticType(
          "link/sequence-numbers",
          Diagnostic.Kind.EXPLANATION,
          "The links carried at least half of what their reserved sequence numbers allow.");

  private final LinkConfig config;
  private final SlidingWindowRules rules;
  private final long from;
  private final long until;

  /** For each sender, whether the frame that it is transmitting is a new one. */
  private final NodeIdMap<Boolean> startedNewFrame = new NodeIdMap<>();

  private long delivered;
  private long transmitted;
  private long retransmitted;
  private long dropped;
  private long late;
  private long corrupt;
  private long undetected;

  LinkMetricCollector(LinkConfig config, SlidingWindowRules rules, long from, long until) {
    this.config = config;
    this.rules = rules;
    this.from = from;
    this.until = until;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(UTILIZATION, RETRANSMITTED, DROPPED, LATE, CORRUPT, UNDETECTED);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= until) {
      return;
    }
    int weight = time >= from ? 1 : 0;
    if (fact instanceof MessageSent) {
      startedNewFrame.put(node, true);
    } else if (fact instanceof FrameTransmitted) {
      transmitted += weight;
      retransmitted += startedNewFrame.getOrDefault(node, false) ? 0 : weight;
      startedNewFrame.put(node, false);
    } else if (fact instanceof MessageDelivered) {
      delivered += weight;
    } else if (fact instanceof SendDropped) {
      dropped += weight;
    } else if (fact instanceof FrameLate) {
      late += weight;
    } else if (fact instanceof FrameCorrupted frame) {
      corrupt += weight;
      undetected += frame.detected() ? 0 : weight;
    }
  }

  @Override
  public Measurements measure(long end) {
    double linkNanos = (double) (Math.min(end, until) - from) * startedNewFrame.size();
    String idle = "nothing was sent in the measured time";
    List<Metric> hidden = new ArrayList<>(corrupt == 0 ? List.of(CORRUPT, UNDETECTED) : List.of());
    if (late == 0) {
      hidden.add(LATE);
    }
    if (dropped == 0) {
      hidden.add(DROPPED);
    }
    return new Measurements(
            List.of(
                linkNanos > 0
                    ? UTILIZATION.exactly(
                        (double) delivered * config.frameTime().toNanos() / linkNanos)
                    : UTILIZATION.unmeasured(idle),
                RETRANSMITTED.ratio(retransmitted, transmitted, idle),
                DROPPED.exactly(dropped),
                LATE.exactly(late),
                CORRUPT.exactly(corrupt),
                UNDETECTED.exactly(undetected)),
            List.of())
        .withDiagnostics(diagnostics(linkNanos))
        .withInapplicable(hidden);
  }

  private List<Diagnostic> diagnostics(double linkNanos) {
    int numbers = rules.usableNumbers(config);
    Duration reserved = rules.reuseDelay(config);
    if (config.frameTime().multipliedBy(numbers).compareTo(reserved) >= 0
        || 2.0 * (double) delivered * (double) reserved.toNanos() <= numbers * linkNanos) {
      return List.of();
    }
    return List.of(
        SEQUENCE_NUMBERS
            .of(
                "reserved sequence numbers limit the messages of a link to "
                    + numbers
                    + " per "
                    + Durations.format(reserved))
            .withRemedy("see sequenceBits, frameLifetime and ordered"));
  }
}
