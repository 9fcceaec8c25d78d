package dev.faultline.published;

import dev.faultline.check.Invariant;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.raft.RaftClientCodec;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftNode;
import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Storage;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A Raft of five servers whose candidates ask for votes while their own is still on its way to the
 * disk, with election timeouts of 150 to 155 ms.
 */
record Hasty(Deployment<?> base) implements Deployment<RaftMessage> {
  private static final List<NodeId> SERVERS =
      IntStream.rangeClosed(1, 5).mapToObj(i -> NodeId.of("n" + i)).toList();
  private static final RaftConfig CONFIG =
      new RaftConfig(
          DurationRange.parse("150ms..155ms"), Duration.ofMillis(75), 1, Duration.ofSeconds(10));

  static Deployment<?> of(Deployment<?> base) {
    return new Hasty(base);
  }

  private static final class Rules extends RaftRules {
    @Override
    protected void whenCandidacyDurable(Storage storage, Runnable action) {
      storage.whenDurable(() -> {});
      action.run();
    }
  }

  @Override
  public Node<RaftMessage> node(Context<RaftMessage> context) {
    return new RaftNode(context, CONFIG, new Rules());
  }

  @Override
  public void format(NodeId server, Disk disk) {
    base.format(server, disk);
  }

  @Override
  public Client<RaftMessage, ?, ?> client(String service, Context<RaftMessage> context) {
    return new KvClient<>(
        context, SERVERS, new RaftClientCodec(CONFIG), RaftClientCodec.timeouts(CONFIG));
  }

  @Override
  public List<Invariant> invariants() {
    return base.invariants();
  }

  @Override
  public FaultBudget budget() {
    return base.budget();
  }

  @Override
  public Recovery recovery() {
    return base.recovery();
  }
}
