package dev.faultline.family.programs;

import dev.faultline.fault.Effect;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.MessageTrigger;
import dev.faultline.program.wire.UdpPacket;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Draws periods of loss, duplication and reordering, in addition to a seed's other faults. Sending
 * a datagram triggers them, so a program without UDP runs exactly as it would without them.
 */
final class DatagramFaultGenerator {
  private static final EventTrigger DATAGRAM_SENT =
      new MessageTrigger(UdpPacket.Datagram.class.getSimpleName(), MessageTrigger.Point.SENT);

  // The bits of a combination of impairments.
  private static final int LOSS = 1;
  private static final int DUPLICATION = 2;
  private static final int REORDERING = 4;

  private DatagramFaultGenerator() {}

  static Optional<Fault> draw(
      FaultGenerationContext scene, FaultPeriod period, SeededRandom random) {
    if (random.at("calm").chance(0.25)) {
      return Optional.empty();
    }
    double length = random.at("for").pick(List.of(0.02, 0.05, 0.15));
    FaultRule.Each schedule =
        new FaultRule.Each(
            new FaultRule.EventOccurred(
                DATAGRAM_SENT, Optional.empty(), DurationRange.of(Duration.ZERO)),
            new Share(0.5),
            period.share(0.1),
            period.at(0.5 * random.at("from").uniform()),
            Optional.of(period.at(1 - length)));
    return Optional.of(
        new Fault.Repeated(
            new FaultRule(
                "datagrams",
                schedule,
                Optional.of(DurationRange.of(period.share(length))),
                noise(scene, random.at("effect")))));
  }

  private static Effect noise(FaultGenerationContext scene, SeededRandom random) {
    int kinds = random.at("kinds").between(1, LOSS | DUPLICATION | REORDERING);
    List<Share> shares = List.of(new Share(0.05), new Share(0.2), new Share(0.5));
    Duration jitter = Duration.ofMillis(random.at("jitter").pick(List.of(5, 50, 500)));
    List<NodeId> receivers =
        random.at("oneServer").chance(0.3)
            ? List.of(random.at("server").pick(scene.servers()))
            : List.of();
    return new Effect.Noise(
        LinkEnd.any(),
        LinkEnd.of(receivers),
        Optional.<Distribution>of(
                new Distribution.Uniform(new DurationRange(Duration.ZERO, jitter)))
            .filter(latency -> (kinds & REORDERING) != 0),
        Optional.of(random.at("loss").pick(shares)).filter(loss -> (kinds & LOSS) != 0),
        Optional.of(random.at("copies").pick(shares)).filter(copies -> (kinds & DUPLICATION) != 0),
        Optional.empty(),
        Optional.empty());
  }
}
