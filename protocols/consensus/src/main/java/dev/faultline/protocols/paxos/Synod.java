package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.paxos.PaxosFact.FoundDamage;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.protocols.paxos.PaxosMessage.Accepted;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The proposer, acceptor and learner of one server in single-decree Paxos, independent of the
 * transport. A server gets requests only for its own roles, with one exception: clients keep
 * contacting a server that stopped being a proposer in an upgrade.
 */
public final class Synod {
  private final Context<?> context;
  private final PaxosRules rules;
  private final Storage storage;
  private final PaxosTransport wires;
  private final Acceptor acceptor;
  private final Proposer proposer;
  private final Learner learner;
  private boolean proposes;
  private State state = State.RUNNING;

  private enum State {
    /** The proposer's new incarnation number is not durable yet. */
    STARTING,
    RUNNING,
    /** The disk lost synced data, so the server no longer participates. */
    HALTED
  }

  /**
   * Creates a server that takes a snapshot after every {@code compactEvery} records, or never for
   * 0.
   */
  public Synod(
      Context<?> context,
      Roles roles,
      ProposerBackoff pace,
      PaxosRules rules,
      PaxosTransport wires,
      int compactEvery) {
    this.context = context;
    this.rules = rules;
    this.wires = wires;
    proposes = roles.proposers().contains(context.self());
    storage = new Storage(context.disk(), compactEvery);
    acceptor = new Acceptor(context, rules, storage, wires);
    proposer =
        new Proposer(
            context,
            first -> new KeyProposer(context, rules, roles.quorums(), pace, storage, wires, first));
    learner = new Learner(context, rules, roles.quorums(), wires, proposer::decided);
  }

  public void start() {
    try {
      storage.recover(rules);
    } catch (LostWriteException lost) {
      context.report(new FoundDamage(lost.position()));
      state = State.HALTED;
      return;
    }
    context.report(new Started(storage.instances()));
    if (proposes) {
      startIncarnation();
    }
  }

  /** Persists a new incarnation number before proposing, so that no ballot is ever reused. */
  private void startIncarnation() {
    state = State.STARTING;
    storage.startIncarnation();
    storage.whenDurable(() -> state = State.RUNNING);
  }

  /** Returns whether this server has halted because of disk damage. */
  public boolean isHalted() {
    return state == State.HALTED;
  }

  public void receive(NodeId from, PaxosMessage message) {
    if (state == State.HALTED) {
      return;
    }
    switch (message) {
      case ToAcceptor request -> acceptor.receive(from, request);
      case Promise promise -> proposer.receive(from, promise);
      case Refused refused -> proposer.receive(refused);
      case Accepted accepted -> learner.receive(from, accepted);
      case Decided decided -> learner.receive(decided);
      case ClientRequest request -> receive(from, request);
      case Answer answer -> {} // for clients
    }
  }

  /**
   * Answers a client at once if the key is decided, or else proposes its value. Drops the request
   * until the incarnation number is durable; the client retries.
   */
  private void receive(NodeId client, ClientRequest request) {
    Optional<String> decision = learner.decision(request.key());
    if (decision.isPresent()) {
      wires.answer(client, new Answer(request.key(), request.value(), decision.get()));
    } else if (!proposes) {
      proposes = true;
      startIncarnation();
    } else if (state == State.RUNNING) {
      proposer.receive(client, request);
    }
  }

  public SynodView view() {
    return new SynodView(
        storage.incarnation(),
        storage.instances(),
        proposer.attempts(),
        learner.decisions(),
        isHalted());
  }
}
