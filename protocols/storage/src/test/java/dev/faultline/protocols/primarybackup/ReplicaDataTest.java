package dev.faultline.protocols.primarybackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.values.NodeId;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReplicaDataTest {
  private static WriteId id(long sequence) {
    return new WriteId(new Session(NodeId.of("c1"), 0), 1, sequence);
  }

  @Test
  void writesInAnyOrderAreRememberedAsRuns() {
    ReplicaData data = new ReplicaData();
    LongStream.of(3, 5, 1, 2)
        .forEach(i ->
            data.execute(new Command(id(i), new KvOperation.Append("k", "v")), Position.START));
    Snapshot snapshot = data.snapshot(Position.START);
    ReplicaData copy = new ReplicaData();
    copy.restore(snapshot);

    assertThat(snapshot.sessions().getFirst().runs())
        .containsExactly(new Snapshot.Run(1, 3), new Snapshot.Run(5, 5));
    assertThat(LongStream.range(0, 7).filter(i -> copy.hasExecuted(id(i))))
        .containsExactly(1L, 2L, 3L, 5L);
    assertThat(copy.digest()).isEqualTo(data.digest()).isNotZero();
  }
}
