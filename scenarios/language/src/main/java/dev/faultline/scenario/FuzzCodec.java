package dev.faultline.scenario;

import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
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

  static Form<FuzzSection> of(
      FuzzConfigCodec config, List<Service> services, Form<Drift> drift, Forms forms) {
    return forms
        .record(FuzzSection.class)
        .with("nodes", integers(1, SystemCodec.MAX_NODES))
        .with("duration", ValueRangeCodec.of(Duration.class, Forms.LENGTH))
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
        .with("rate", ValueRangeCodec.of(Rate.class, Forms.RATE))
        .with("keys", integers(1, WorkloadCodec.MAX_KEYS))
        .with("mix", ValueRangeCodec.of(SortedMap.class, new OperationMixCodec(services)))
        .with("timeout", ValueRangeCodec.of(Duration.class, Forms.LENGTH))
        .with("faults", faultKinds())
        .orElse("keep", List.of());
  }

  /** Returns the codec for {@code any}, or a list such as {@code [crash, pause]}. */
  private static Form<List<String>> faultKinds() {
    List<String> all = List.copyOf(Glossary.faults().keySet());
    return new UnionCodec<>(
        "any, or a list of kinds of fault such as [crash, partition]",
        EnumForm.of(List.of("any")).as(any -> all, kinds -> "any"),
        Forms.listOrNone(EnumForm.of(all), "any, or a list of kinds of fault"),
        value -> value.tree() instanceof Tree.Scalar,
        all::equals);
  }

  private static Form<Possible<Integer>> integers(int least, int most) {
    return ValueRangeCodec.of(Integer.class, Forms.count(least, most));
  }

  private static Form<Possible<Duration>> durations() {
    return ValueRangeCodec.of(Duration.class, Forms.DURATION);
  }

  private static Form<Possible<Share>> shares() {
    return ValueRangeCodec.of(Share.class, Forms.SHARE);
  }

  private static Form<Possible<Boolean>> booleans() {
    return ValueRangeCodec.of(Boolean.class, Forms.BOOLEAN);
  }
}
