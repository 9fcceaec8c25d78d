package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.Cluster.Placed;
import dev.faultline.protocols.raft.RaftMessage.AskDisk;
import dev.faultline.protocols.raft.RaftMessage.AskElsewhere;
import dev.faultline.protocols.raft.RaftMessage.AskMembers;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.DiskIs;
import dev.faultline.protocols.raft.RaftMessage.FromOperator;
import dev.faultline.protocols.raft.RaftMessage.MembersAre;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.TransferLead;
import dev.faultline.protocols.raft.Reads.Read;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a server does for the operator of the system. */
final class Administration {
  private final Context<RaftMessage> context;
  private final Cluster cluster;
  private final Storage storage;
  private final ServerState state;
  private final MembershipChange change;
  private final Transfer transfer;
  private final Reads reads;

  /** Late copies of earlier requests are not heard. */
  private long newest;

  /** The latest order to hand over, until this server hears who leads instead. */
  private @Nullable Handover handover;

  private record Handover(NodeId operator, long number, NodeId to) {}

  Administration(
      Context<RaftMessage> context,
      Cluster cluster,
      Storage storage,
      ServerState state,
      MembershipChange change,
      Transfer transfer,
      Reads reads) {
    this.context = context;
    this.cluster = cluster;
    this.storage = storage;
    this.state = state;
    this.change = change;
    this.transfer = transfer;
    this.reads = reads;
  }

  void receive(NodeId operator, FromOperator request) {
    if (request.number() < newest) {
      return;
    }
    newest = request.number();
    if (request instanceof AskDisk(long number)) {
      storage.whenIdentified(disk -> context.send(operator, new DiskIs(number, disk)));
    } else if (!state.leads()) {
      context.send(operator, new AskElsewhere(request.number(), state.hint()));
    } else {
      lead(operator, request);
    }
  }

  private void lead(NodeId operator, FromOperator request) {
    switch (request) {
      case AskDisk ask -> {}
      case AskMembers(long number, boolean certain) -> {
        if (certain) {
          whenSure(() -> tellMembers(operator, number));
        } else {
          tellMembers(operator, number);
        }
      }
      case ChangeMembers wanted -> change.receive(operator, wanted);
      case TransferLead(long number, NodeId to) -> transfer(operator, number, to);
    }
  }

  /** Answers once it is sure that this server still leads: the answers decide an order. */
  private void whenSure(Runnable answer) {
    reads.add(new Read.OfOperator(answer));
  }

  private Placed committed() {
    return cluster.at(state.commitIndex());
  }

  private void tellMembers(NodeId operator, long number) {
    Placed members = committed();
    context.send(operator, new MembersAre(number, members.configuration(), members.index()));
  }

  private void transfer(NodeId operator, long number, NodeId to) {
    if (to.equals(context.self())) {
      whenSure(() -> context.send(operator, new OrderDone(number)));
      return;
    }
    voter(cluster.configuration(), to)
        .ifPresentOrElse(
            successor -> handOver(new Handover(operator, number, to), successor),
            () -> whenSure(() -> refuse(operator, number, to)));
  }

  /** Each order is tried once, however often the operator asks what became of it. */
  private void handOver(Handover wanted, Member successor) {
    if (!wanted.equals(handover)) {
      handover = wanted;
      transfer.to(successor, () -> tellGivenUp(wanted));
    } else if (!transfer.isUnderWay()) {
      tellGivenUp(wanted);
    }
  }

  private void tellGivenUp(Handover vain) {
    String why = vain.to() + " did not take over in time";
    whenSure(() -> context.send(vain.operator(), new OrderRefused(vain.number(), why)));
  }

  /** Another server leads: whoever wanted this one to hand over hears of it at once. */
  void follow(NodeId leader) {
    if (handover != null) {
      long number = handover.number();
      context.send(
          handover.operator(),
          leader.equals(handover.to())
              ? new OrderDone(number)
              : new AskElsewhere(number, Optional.of(leader)));
      handover = null;
    }
  }

  private void refuse(NodeId operator, long number, NodeId to) {
    if (voter(committed().configuration(), to).isEmpty()) {
      context.send(operator, new OrderRefused(number, to + " has no vote"));
    }
  }

  private static Optional<Member> voter(Configuration configuration, NodeId server) {
    return configuration.voters().stream()
        .filter(voter -> voter.server().equals(server))
        .findFirst();
  }
}
