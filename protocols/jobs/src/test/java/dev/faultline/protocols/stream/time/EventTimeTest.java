package dev.faultline.protocols.stream.time;

import static dev.faultline.protocols.stream.TestJobs.event;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.config.SettingsBuilder;
import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.config.WindowConfig;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.protocols.stream.rpc.StreamElement;
import dev.faultline.protocols.stream.rpc.StreamElement.Watermark;
import dev.faultline.protocols.stream.rpc.StreamElement.WatermarkStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EventTimeTest implements SourceWatermarks.Source {
  private static final long SECOND = 1_000_000_000;
  private final List<WindowResult> results = new ArrayList<>();
  private final List<Long> late = new ArrayList<>();
  private final List<StreamElement> emitted = new ArrayList<>();
  private final List<Integer> idle = new ArrayList<>();
  private boolean backlogged;

  @Override
  public boolean isBacklogged(int partition) {
    return backlogged;
  }

  @Override
  public void becameIdle(int partition, long silentNanos) {
    idle.add(partition);
  }

  @Override
  public void broadcast(StreamElement element) {
    emitted.add(element);
  }

  private static WindowOperator windows(long size, long slide, List<WindowResult> restored) {
    return new WindowOperator(
        new WindowConfig(Duration.ofMillis(size), Optional.of(Duration.ofMillis(slide))),
        new StreamProcessingRules(),
        restored);
  }

  private SourceWatermarks source(Integer... partitions) {
    StreamConfig config =
        SettingsBuilder.from(StreamConfig.DEFAULT)
            .set("outOfOrderness", Duration.ofMillis(10))
            .set("idleness", Duration.ofSeconds(1))
            .build();
    return new SourceWatermarks(config, new StreamProcessingRules(), List.of(partitions), this);
  }

  @Test
  void aWindowFiresAtItsLastMillisecondAndThenDropsRecords() {
    WindowOperator operator = windows(10, 10, List.of());
    operator.advanceTo(8, results::add);
    LongStream.of(0, 9, 10).forEach(time -> operator.add(event(time), late::add));
    operator.advanceTo(9, results::add);
    operator.add(event(5), late::add);
    assertThat(results).containsExactly(new WindowResult("k", 0, 10, List.of(event(0), event(9))));
    assertThat(late).containsExactly(10L);
  }

  @Test
  void aRecordCanBeLateForOnlySomeOfItsSlidingWindows() {
    WindowOperator operator = windows(10, 4, List.of());
    operator.advanceTo(-3, results::add);
    operator.add(event(-3), late::add);
    assertThat(late).containsExactly(-2L);
    assertThat(operator.snapshot()).extracting(WindowResult::end).containsExactly(2L, 6L);
  }

  @Test
  void aSnapshotHasNoLaterRecords() {
    WindowOperator operator = windows(10, 10, List.of());
    operator.add(event(1), late::add);
    List<WindowResult> snapshot = operator.snapshot();
    operator.add(event(2), late::add);
    windows(10, 10, snapshot).advanceTo(9, results::add);
    assertThat(results).containsExactly(new WindowResult("k", 0, 10, List.of(event(1))));
  }

  @Test
  void aChannelThatWasIdleCountsAgainOnceItHasCaughtUp() {
    List<Long> combined = new ArrayList<>();
    WatermarkValve valve = new WatermarkValve(2, combined::add);
    valve.onWatermark(0, 20);
    valve.onWatermark(1, 10);
    valve.onStatus(1, true);
    valve.onStatus(1, false);
    valve.onWatermark(0, 30);
    valve.onWatermark(1, 35);
    valve.onWatermark(0, 50);
    assertThat(combined).containsExactly(10L, 20L, 30L, 35L);
    valve.onStatus(0, true);
    valve.onStatus(1, true);
    assertThat(combined).endsWith(35L, 50L);
  }

  @Test
  void aSilentPartitionHoldsTheWatermarkUntilItIsIdle() {
    SourceWatermarks source = source(0, 1);
    source.onEvent(event(100));
    source.onEvent(event(95));
    source.onPeriodicEmit(0);
    source.onPeriodicEmit(SECOND);
    assertThat(emitted).isEmpty();
    source.onPeriodicEmit(SECOND + 1);
    source.onPeriodicEmit(3 * SECOND);
    source.onEvent(event(200));
    source.onPeriodicEmit(4 * SECOND);
    assertThat(idle).containsExactly(1, 0);
    assertThat(emitted)
        .containsExactly(
            new Watermark(89),
            new WatermarkStatus(true),
            new WatermarkStatus(false),
            new Watermark(189));
  }

  @Test
  void backPressureIsNotIdleness() {
    SourceWatermarks source = source(0);
    backlogged = true;
    source.onPeriodicEmit(0);
    source.onPeriodicEmit(5 * SECOND);
    assertThat(emitted).isEmpty();
  }

  @Test
  void aSourceWithoutPartitionsBecomesIdle() {
    SourceWatermarks source = source();
    source.onPeriodicEmit(0);
    source.onPeriodicEmit(2 * SECOND);
    assertThat(emitted).containsExactly(new WatermarkStatus(true));
  }
}
