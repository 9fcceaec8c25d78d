package dev.faultline.scenario;

import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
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
        .with("duration", possible(Duration.class, Forms.LENGTH))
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
        .with("drift", possible(Drift.class, drift))
        .with("offset", durations())
        .with("clients", integers(1, WorkloadCodec.MAX_CLIENTS))
        .with("rate", possible(Rate.class, Forms.RATE))
        .with("keys", integers(1, WorkloadCodec.MAX_KEYS))
        .with("mix", possible(SortedMap.class, new OperationMixCodec(services)))
        .with("timeout", possible(Duration.class, Forms.LENGTH))
        .with("faults", new FaultKindsCodec())
        .orElse("keep", List.of());
  }

  private static <T> Form<Possible<T>> possible(Class<?> type, Form<T> item) {
    return ValueRangeCodec.of(type, item);
  }

  private static Form<Possible<Integer>> integers(int least, int most) {
    return possible(Integer.class, Forms.count(least, most));
  }

  private static Form<Possible<Duration>> durations() {
    return possible(Duration.class, Forms.DURATION);
  }

  private static Form<Possible<Share>> shares() {
    return possible(Share.class, Forms.SHARE);
  }

  private static Form<Possible<Boolean>> booleans() {
    return possible(Boolean.class, Forms.BOOLEAN);
  }
}
