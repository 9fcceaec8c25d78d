package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.paxos.PaxosMessage.Accepted;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Paxos server that sends its messages directly to their recipients. */
public final class PaxosNode implements Node<PaxosMessage> {
  private final Synod synod;
  private final @Nullable ThriftyQuorum thrift;

  public PaxosNode(
      Context<PaxosMessage> context, Roles roles, PaxosConfig config, PaxosRules rules) {
    thrift = config.thrifty() ? new ThriftyQuorum(roles.quorums(), context.self()) : null;
    Wires wires = new DirectTransport(context, roles, config.learning(), thrift);
    synod = new Synod(context, roles, config.pace(), rules, wires);
  }

  @Override
  public void start() {
    synod.start();
  }

  @Override
  public void receive(NodeId from, PaxosMessage message) {
    if (thrift != null) {
      observe(thrift, from, message);
    }
    synod.receive(from, message);
  }

  private static void observe(ThriftyQuorum thrift, NodeId from, PaxosMessage message) {
    switch (message) {
      case FromAcceptor answer -> thrift.heard(from, answer.key());
      case Decided decided -> thrift.end(decided.key());
      case ToAcceptor request -> {}
      case ClientRequest request -> {}
      case Answer answer -> {}
    }
  }

  @Override
  public SynodView view() {
    return synod.view();
  }

  private record DirectTransport(
      Context<PaxosMessage> context, Roles roles, Learning learning, @Nullable ThriftyQuorum thrift)
      implements Wires {
    @Override
    public void ask(ToAcceptor request) {
      List<NodeId> asked = thrift == null ? roles.acceptors() : thrift.recipients(request);
      asked.forEach(acceptor -> context.send(acceptor, request));
    }

    @Override
    public void silent(String key) {
      if (thrift != null) {
        thrift.silent(key);
      }
    }

    @Override
    public void answer(NodeId proposer, ToAcceptor request, FromAcceptor answer) {
      context.send(proposer, answer);
      if (answer instanceof Accepted && learning == Learning.FROM_ACCEPTORS) {
        for (NodeId learner : roles.learners()) {
          if (!learner.equals(proposer)) {
            context.send(learner, answer);
          }
        }
      }
    }

    @Override
    public void chosen(String key, Proposal proposal) {
      if (thrift != null) {
        thrift.end(key);
      }
      if (learning == Learning.FROM_PROPOSER) {
        for (NodeId learner : roles.learners()) {
          if (!learner.equals(context.self())) {
            context.send(learner, new Decided(key, proposal));
          }
        }
      }
    }

    @Override
    public void answer(NodeId client, Answer answer) {
      context.send(client, answer);
    }
  }
}
