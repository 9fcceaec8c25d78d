package dev.faultline.protocols.stream;

import dev.faultline.protocols.kafka.config.SettingsBuilder;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.values.NodeId;
import java.util.Map;
import java.util.stream.Stream;

/** Settings and events for unit tests. */
public final class TestJobs {
  private TestJobs() {}

  /** Returns the defaults with some of Flink's options changed. */
  public static StreamConfig config(Map<String, ?> options) {
    SettingsBuilder<FlinkConfig> flink = SettingsBuilder.from(FlinkConfig.DEFAULT);
    options.forEach(flink::set);
    return SettingsBuilder.from(StreamConfig.DEFAULT).set("flink", flink.build()).build();
  }

  /** Returns a job on two task managers. */
  public static StreamJobSetup setup(Map<String, ?> options) {
    return StreamJobSetup.of(
        config(options),
        Stream.of("t1", "t2", "j1", "b1", "k1").map(NodeId::of).toList(),
        new StreamProcessingRules());
  }

  public static Event event(long timestamp) {
    return new Event("k", timestamp, 0, timestamp);
  }
}
