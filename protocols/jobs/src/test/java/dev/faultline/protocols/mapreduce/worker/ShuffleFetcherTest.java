package dev.faultline.protocols.mapreduce.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.flow.FlowHandle;
import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchRequest;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchResponse;
import dev.faultline.protocols.mapreduce.OutputLocation;
import dev.faultline.protocols.mapreduce.SmallCluster;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShuffleFetcherTest {
  private final FakeContext<MapReduceMessage> context = new FakeContext<>("n1");
  private final ManualHardware hardware = new ManualHardware();
  private final List<KeyValue> input = new ArrayList<>();
  private final List<OutputLocation> log = new ArrayList<>();
  private final ShuffleFetcher shuffle =
      new ShuffleFetcher(
          context,
          SmallCluster.of(SmallCluster.withHadoop("parallelCopies", 2L)),
          hardware,
          new AttemptId(SmallCluster.MASTER, 3, 1),
          (records, outputs) -> input.addAll(records));

  /** Its activities end when the test says so. */
  private static final class ManualHardware implements NodeHardwareModel {
    private final List<Runnable> running = new ArrayList<>();

    @Override
    public FlowHandle compute(long nanos, Runnable done) {
      running.add(done);
      return new FlowHandle() {
        @Override
        public double progress() {
          return 0.5;
        }

        @Override
        public void cancel() {
          running.remove(done);
        }
      };
    }

    @Override
    public FlowHandle transfer(
        BulkTransfer transfer, long timeoutNanos, Runnable done, Consumer<NodeId> failed) {
      return compute(0, done);
    }

    void finishAll() {
      while (!running.isEmpty()) {
        running.removeFirst().run();
      }
    }
  }

  /** Announces the workers of the maps from 0 on, after repeating all earlier announcements. */
  private void announce(int... workers) {
    for (int task = 0; task < workers.length; task++) {
      log.add(new OutputLocation(task, workers[task]));
    }
    shuffle.update(0, log);
  }

  private List<FetchRequest> requests() {
    return context.takeSent().stream().map(sent -> (FetchRequest) sent.message()).toList();
  }

  private List<FetchRequest> requestsAfter(long seconds) {
    context.takeSent();
    context.pass(Duration.ofSeconds(seconds));
    announce();
    return requests();
  }

  private void respond(FetchRequest request) {
    shuffle.onResponse(
        new FetchResponse(
            request.reader(),
            request.fetch(),
            true,
            request.tasks().stream().map(task -> new KeyValue("map" + task, "")).toList()));
  }

  @Test
  void oneFetchTakesAllOutputsOfAWorker() {
    announce(1, 2, 1);
    assertThat(requests())
        .extracting(FetchRequest::tasks)
        .containsExactlyInAnyOrder(List.of(0, 2), List.of(1));
  }

  @Test
  void parallelCopiesAreLimited() {
    announce(0, 1, 2);
    List<FetchRequest> first = requests();
    assertThat(first).hasSize(2);
    respond(first.getFirst());
    assertThat(shuffle.progress()).isEqualTo(0.5 / 3);
    hardware.finishAll();
    assertThat(requests()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOutputThatIsRecomputedArrivesOnce(boolean fetchedBeforeLoss) {
    announce(1, 1);
    FetchRequest first = requests().getFirst();
    respond(first);
    respond(first);
    if (fetchedBeforeLoss) {
      hardware.finishAll();
    }
    announce(OutputLocation.LOST);
    log.add(new OutputLocation(2, 2));
    announce(2);
    requests().forEach(this::respond);
    hardware.finishAll();
    assertThat(input).extracting(KeyValue::key).containsExactlyInAnyOrder("map0", "map1", "map2");
  }

  @Test
  void aRequestIsRepeatedUntilItsTimeoutAndRetriedAfterADelay() {
    announce(1);
    assertThat(requestsAfter(179)).extracting(FetchRequest::fetch).containsExactly(1);
    assertThat(shuffle.failures()).isEmpty();
    assertThat(requestsAfter(1)).isEmpty();
    assertThat(shuffle.failures()).containsExactly(new OutputLocation(0, 1));
    assertThat(requestsAfter(12)).isEmpty();
    assertThat(requestsAfter(1)).extracting(FetchRequest::fetch).containsExactly(2);
  }
}
