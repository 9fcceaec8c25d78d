package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.ClusterMembership.IndexedConfiguration;
import dev.faultline.protocols.raft.RaftLeaderReads.Read;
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
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles admin requests on a server: membership queries and changes, and leadership transfer. */
final class AdminHandler {
  private final Context<RaftMessage> context;
  private final ClusterMembership cluster;
  private final Storage storage;
  private final ServerState state;
  private final MembershipChange change;
  private final LeadershipTransfer transfer;
  private final RaftLeaderReads reads;

  private long highestRequestNumber;

  /** The latest transfer request, kept until this server hears from a new leader. */
  private @Nullable TransferRequest transferRequest;

  private record TransferRequest(NodeId operator, long number, NodeId to) {}

  AdminHandler(
      Context<RaftMessage> context,
      ClusterMembership cluster,
      Storage storage,
      ServerState state,
      MembershipChange change,
      LeadershipTransfer transfer,
      RaftLeaderReads reads) {
    this.context = context;
    this.cluster = cluster;
    this.storage = storage;
    this.state = state;
    this.change = change;
    this.transfer = transfer;
    this.reads = reads;
  }

  void receive(NodeId operator, FromOperator request) {
    if (request.number() < highestRequestNumber) {
      return;
    }
    highestRequestNumber = request.number();
    if (request instanceof AskDisk(long number)) {
      storage.whenIdentified(disk -> context.send(operator, new DiskIs(number, disk)));
    } else if (!state.leads()) {
      context.send(operator, new AskElsewhere(request.number(), state.hint()));
    } else {
      receiveAsLeader(operator, request);
    }
  }

  private void receiveAsLeader(NodeId operator, FromOperator request) {
    switch (request) {
      case AskDisk ask -> {}
      case AskMembers(long number, boolean certain) -> {
        if (certain) {
          whenLeadershipConfirmed(() -> sendMembers(operator, number));
        } else {
          sendMembers(operator, number);
        }
      }
      case ChangeMembers wanted -> change.receive(operator, wanted);
      case TransferLead(long number, NodeId to) -> transfer(operator, number, to);
    }
  }

  /**
   * Sends a response once a majority has confirmed this leader. The admin client treats the
   * response as final, so a deposed leader must not send it.
   */
  private void whenLeadershipConfirmed(Runnable answer) {
    reads.add(new Read.OfOperator(answer));
  }

  private IndexedConfiguration committed() {
    return cluster.at(state.commitIndex());
  }

  private void sendMembers(NodeId operator, long number) {
    IndexedConfiguration members = committed();
    context.send(operator, new MembersAre(number, members.configuration(), members.index()));
  }

  private void transfer(NodeId operator, long number, NodeId to) {
    if (to.equals(context.self())) {
      whenLeadershipConfirmed(() -> context.send(operator, new OrderDone(number)));
      return;
    }
    voter(cluster.configuration(), to)
        .ifPresentOrElse(
            successor -> startTransfer(new TransferRequest(operator, number, to), successor),
            () -> whenLeadershipConfirmed(() -> refuse(operator, number, to)));
  }

  /** Starts a transfer. A retry of the same request does not restart it, but gets its outcome. */
  private void startTransfer(TransferRequest wanted, Member successor) {
    if (!wanted.equals(transferRequest)) {
      transferRequest = wanted;
      transfer.to(successor, () -> reportTransferAborted(wanted));
    } else if (!transfer.isInProgress()) {
      reportTransferAborted(wanted);
    }
  }

  private void reportTransferAborted(TransferRequest aborted) {
    String why = aborted.to() + " did not take over in time";
    whenLeadershipConfirmed(
        () -> context.send(aborted.operator(), new OrderRefused(aborted.number(), why)));
  }

  /** Answers a pending transfer request as soon as another server is known to lead. */
  void follow(NodeId leader) {
    if (transferRequest != null) {
      long number = transferRequest.number();
      context.send(
          transferRequest.operator(),
          leader.equals(transferRequest.to())
              ? new OrderDone(number)
              : new AskElsewhere(number, Optional.of(leader)));
      transferRequest = null;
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
