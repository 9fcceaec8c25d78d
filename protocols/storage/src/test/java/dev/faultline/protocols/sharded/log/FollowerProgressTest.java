package dev.faultline.protocols.sharded.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.Entry;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FollowerProgressTest {
  private static AppendEntries entries(long previous, int count) {
    Entry entry = new Entry(1, new Command.Write(new Session(NodeId.of("n1"), 0), 1, "value"));
    return new AppendEntries(1, 0, previous, 1, Collections.nCopies(count, entry), 0, 0);
  }

  private static InstallSnapshot chunk(long offset) {
    return new InstallSnapshot(
        1, 0, 9, 1, Configuration.NONE, 0, offset, List.of(new Item.Piece("cell")), false, 0);
  }

  @Test
  void dataIsChargedOnce() {
    FollowerProgress follower = new FollowerProgress();
    assertThat(
            Stream.of(entries(0, 2), entries(0, 2), entries(1, 2), chunk(0), chunk(0), chunk(1))
                .map(message -> follower.charge(message, data -> 100)))
        .containsExactly(200L, 0L, 100L, 100L, 0L, 100L);
  }
}
