package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learn;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Piece;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SnapshotPart;
import dev.faultline.protocols.replicated.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotTransferTest {
  @Test
  void resumesWithTheLargestChunkSize() {
    Item second = new Item.Pair("b", "2");
    Snapshot snapshot = new Snapshot(5, List.of(), List.of(new Item.Pair("a", "1"), second));

    SnapshotPart rest =
        new SnapshotTransfer(Integer.MAX_VALUE).part(snapshot, new Learn(1, 1, new Piece(5, 1)), 5);

    assertThat(rest.part().items()).containsExactly(second);
    assertThat(rest.complete()).isTrue();
  }
}
