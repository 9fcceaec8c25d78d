package dev.faultline.scenario.file;

import dev.faultline.fault.FaultKind;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.service.Service;
import dev.faultline.values.Drift;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** Builds the codec of the {@code fuzz} section, which gives the ranges of swarm testing. */
final class FuzzCodec {
  private static final int MAX_LINKS = 1000;

  private FuzzCodec() {}

  static Codec<FuzzSection> of(
      FuzzConfigCodec config, List<Service> services, Codec<Drift> drift, Codecs codecs) {
    return codecs
        .record(FuzzSection.class)
        .with("nodes", integers(1, SystemCodec.MAX_NODES))
        .with("duration", ValueRangeCodec.of(Duration.class, Codecs.LENGTH))
        .with("config", config)
        .with("serviceTime", durations())
        .with("latency", durations())
        .with("loss", shares())
        .with("duplicate", shares())
        .with("corrupt", shares())
        .with("burst", booleans())
        .with("fifo", booleans())
        .with("links", integers(0, MAX_LINKS))
        .with("sync", durations())
        .with("damage", shares())
        .with("holes", booleans())
        .with("drift", ValueRangeCodec.of(Drift.class, drift))
        .with("offset", durations())
        .with("clients", integers(1, WorkloadCodec.MAX_CLIENTS))
        .with("rate", ValueRangeCodec.of(Rate.class, Codecs.RATE))
        .with("keys", integers(1, WorkloadCodec.MAX_KEYS))
        .with("mix", ValueRangeCodec.of(SortedMap.class, new OperationMixCodec(services)))
        .with("timeout", ValueRangeCodec.of(Duration.class, Codecs.LENGTH))
        .with("faults", faultKinds())
        .orElse("keep", List.of());
  }

  /** Returns the codec for {@code any}, or a list such as {@code [crash, pause]}. */
  private static Codec<List<String>> faultKinds() {
    List<String> all =
        FaultKind.ofEffects().stream()
            .filter(kind -> kind.listedAs() == kind)
            .map(FaultKind::word)
            .toList();
    return new UnionCodec<>(
        "any, or a list of kinds of fault such as [crash, partition]",
        EnumCodec.of(List.of("any")).as(any -> all, kinds -> "any"),
        Codecs.listOrNone(EnumCodec.of(all), "any, or a list of kinds of fault"),
        value -> value.tree() instanceof Tree.Scalar,
        all::equals);
  }

  private static Codec<ValueRange<Integer>> integers(int least, int most) {
    return ValueRangeCodec.of(Integer.class, Codecs.count(least, most));
  }

  private static Codec<ValueRange<Duration>> durations() {
    return ValueRangeCodec.of(Duration.class, Codecs.DURATION);
  }

  private static Codec<ValueRange<Share>> shares() {
    return ValueRangeCodec.of(Share.class, Codecs.SHARE);
  }

  private static Codec<ValueRange<Boolean>> booleans() {
    return ValueRangeCodec.of(Boolean.class, Codecs.BOOLEAN);
  }
}
