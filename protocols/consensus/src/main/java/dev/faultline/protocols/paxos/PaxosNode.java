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
  private final @Nullable ThriftyQuorum thrifty;

  public PaxosNode(
      Context<PaxosMessage> context, Roles roles, PaxosConfig config, PaxosRules rules) {
    thrifty = config.thrifty() ? new ThriftyQuorum(roles.quorums(), context.self()) : null;
    PaxosTransport wires = new DirectTransport(context, roles, config.learning(), thrifty);
    synod = new Synod(context, roles, config.pace(), rules, wires, config.compactEvery().orElse(0));
  }

  @Override
  public void start() {
    synod.start();
  }

  @Override
  public void receive(NodeId from, PaxosMessage message) {
    if (thrifty != null) {
      observe(thrifty, from, message);
    }
    synod.receive(from, message);
  }

  private static void observe(ThriftyQuorum thrifty, NodeId from, PaxosMessage message) {
    switch (message) {
      case FromAcceptor answer -> thrifty.onResponse(from, answer.key());
      case Decided decided -> thrifty.onDecided(decided.key());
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
      Context<PaxosMessage> context,
      Roles roles,
      Learning learning,
      @Nullable ThriftyQuorum thrifty)
      implements PaxosTransport {
    @Override
    public void ask(ToAcceptor request) {
      List<NodeId> asked = thrifty == null ? roles.acceptors() : thrifty.recipients(request);
      asked.forEach(acceptor -> context.send(acceptor, request));
    }

    @Override
    public void silent(String key) {
      if (thrifty != null) {
        thrifty.onTimeout(key);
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
      if (thrifty != null) {
        thrifty.onDecided(key);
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
