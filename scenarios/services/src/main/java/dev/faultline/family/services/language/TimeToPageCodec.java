package dev.faultline.family.services.language;

import dev.faultline.metrics.Threshold;
import dev.faultline.protocols.services.metrics.TimeToPageThreshold;
import dev.faultline.scenario.ThresholdCodecs;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.About;
import java.util.Optional;

/** Codec for {@code timeToPage}: a limit for all faults, or {@code { fault: ID, within: … }}. */
final class TimeToPageCodec {

  static final String FAULT = "fault";

  private record PageForFault(
      @About("The id of a fault of the scenario.") String fault,
      @About("The limit on the time to its first page.") Threshold within) {}

  private TimeToPageCodec() {}

  static Codec<TimeToPageThreshold> of(Codecs codecs) {
    return new UnionCodec<>(
        ThresholdCodecs.DURATION.what() + ", or { fault, within }",
        ThresholdCodecs.DURATION.as(
            limit -> new TimeToPageThreshold(Optional.empty(), limit),
            TimeToPageThreshold::threshold),
        codecs
            .record(PageForFault.class)
            .with("within", ThresholdCodecs.DURATION)
            .as(
                keys -> new TimeToPageThreshold(Optional.of(keys.fault()), keys.within()),
                gate -> new PageForFault(gate.fault().orElseThrow(), gate.threshold())),
        value -> !(value.tree() instanceof Tree.Mapping),
        gate -> gate.fault().isEmpty());
  }
}
