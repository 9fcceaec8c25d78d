package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.consensus.system.ConsensusProtocol;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.paxos.system.PaxosProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeDisk;
import dev.faultline.values.NodeId;
import java.util.List;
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
    Ballot first = new Ballot(1, NodeId.of("n1"), 1);
    AcceptorState accepted =
        new AcceptorState(Optional.of(first), Optional.of(new Proposal(first, "apple")));
    storage.save("early", accepted);
    for (int round = 1; round <= 100; round++) {
      storage.save("contended", promised(round));
      storage.whenDurable(() -> {});
      disk.completeSyncs();
    }

    assertThat(disk.wal().size() - disk.wal().first()).isLessThanOrEqualTo(COMPACT_EVERY + 1);
    Storage recovered = restart();
    assertThat(recovered.incarnation()).isOne();
    assertThat(recovered.state("early")).isEqualTo(accepted);
    assertThat(recovered.state("contended")).isEqualTo(promised(100));
  }

  @Test
  void bothProtocolsCompactWithTheSetting() {
    assertThat(recordsAfterRestarts(new PaxosProtocol(), 0)).isEqualTo(10);
    assertThat(recordsAfterRestarts(new PaxosProtocol(), 2)).isLessThan(3);
    assertThat(recordsAfterRestarts(new ConsensusProtocol(), 2)).isLessThan(3);
  }

  private static <C extends Record> long recordsAfterRestarts(
      Protocol<C> protocol, int compactEvery) {
    C config = ConfigOverrides.with(protocol.defaults(), "compactEvery", Optional.of(compactEvery));
    return recordsAfterRestarts(
        protocol.deploy(config, List.of(NodeId.of("n1")), Optional.empty()));
  }

  /** Each start logs a new incarnation. */
  private static <M> long recordsAfterRestarts(Deployment<M> deployment) {
    FakeContext<M> context = new FakeContext<>("n1");
    for (int start = 0; start < 10; start++) {
      deployment.node(context).start();
      context.fakeDisk().completeSyncs();
    }
    return context.fakeDisk().wal().size() - context.fakeDisk().wal().first();
  }
}
