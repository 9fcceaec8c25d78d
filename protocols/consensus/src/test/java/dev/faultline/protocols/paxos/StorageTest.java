package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.testkit.FakeDisk;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StorageTest {
  private static final int COMPACT_EVERY = 4;

  private final FakeDisk disk = new FakeDisk();

  private Storage restart() throws LostWriteException {
    disk.crash();
    Storage storage = new Storage(disk, COMPACT_EVERY);
    storage.recover(new PaxosRules());
    return storage;
  }

  private static AcceptorState promised(long round) {
    return new AcceptorState(Optional.of(new Ballot(round, NodeId.of("n1"), 1)), Optional.empty());
  }

  @Test
  void aCompactedLogStaysShortAndKeepsTheIncarnationAndEveryKey() throws LostWriteException {
    Storage storage = restart();
    storage.startIncarnation();
    storage.save("early", promised(1));
    for (int round = 1; round <= 100; round++) {
      storage.save("contended", promised(round));
      storage.whenDurable(() -> {});
      disk.completeSyncs();
    }

    assertThat(disk.wal().size() - disk.wal().first()).isLessThanOrEqualTo(COMPACT_EVERY + 1);
    Storage recovered = restart();
    assertThat(recovered.life()).isOne();
    assertThat(recovered.state("early")).isEqualTo(promised(1));
    assertThat(recovered.state("contended")).isEqualTo(promised(100));
  }
}
