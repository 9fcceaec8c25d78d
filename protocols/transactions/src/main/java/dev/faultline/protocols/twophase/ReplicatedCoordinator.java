package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change;
import dev.faultline.protocols.twophase.ReplicatedDecisionLog.Decree;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One of several coordinator replicas; the leader of their replicated log coordinates. A decision
 * is in the log before it is announced, so the next leader continues from it. Entries of a deposed
 * coordinator are fenced off, because its successor may already have presumed those transactions
 * aborted.
 *
 * @param <M> the messages of the log's protocol
 */
final class ReplicatedCoordinator<M> implements Role<TwoPhaseMessage> {
  private final Context<TwoPhaseMessage> context;
  private final Shards shards;
  private final TwoPhaseConfig config;
  private final TwoPhaseRules rules;
  private final Class<M> messages;
  private final LogServer<M> server;

  /** The state after the log entries that this server has applied. */
  private final CoordinatorDurableState decisions = new CoordinatorDurableState();

  /**
   * A random id of this server's proposal to take over as coordinator; 0 while it is not the
   * leader.
   */
  private long claim;

  private @Nullable Term term;

  /** The components that exist only while this server is the coordinator. */
  private record Term(Coordinator coordinator, ReplicatedDecisionLog decrees) {}

  ReplicatedCoordinator(
      Context<TwoPhaseMessage> context,
      DecisionLog<M> log,
      Shards shards,
      TwoPhaseConfig config,
      TwoPhaseRules rules) {
    this.context = context;
    this.shards = shards;
    this.config = config;
    this.rules = rules;
    this.messages = log.messages();
    this.server = log.server(context, new Machine(), new Program());
  }

  private final class Program implements LeaderProgram {
    @Override
    public void begin() {
      claim = context.random().nextLong() | 1;
      proposeTerm();
    }

    @Override
    public void end() {
      claim = 0;
      endTerm();
    }
  }

  private void proposeTerm() {
    server.propose(new Decree(0, new Change.NewLife(context.self(), claim)));
  }

  private final class Machine implements StateMachine<Decree, Boolean> {
    @Override
    public boolean isRead(Decree decree) {
      return false;
    }

    @Override
    public Boolean execute(Decree decree) {
      if (decree.change() instanceof Change.NewLife begun) {
        decisions.apply(decree.change());
        boolean deposed = term != null;
        endTerm();
        if (isLatest(begun)) {
          beginTerm();
        } else if (deposed) {
          // A predecessor's proposal deposed this server. While it leads, no other server will
          // coordinate.
          context.defer(ReplicatedCoordinator.this::proposeTerm);
        }
        return true;
      }
      boolean isCurrent = decree.life() == decisions.incarnation();
      if (isCurrent) {
        decisions.apply(decree.change());
        if (term != null) {
          term.decrees().executed();
        }
      }
      return isCurrent;
    }

    @Override
    public List<Item> snapshot() {
      return decisions.changes().stream().<Item>map(Item.Piece::new).toList();
    }

    /**
     * Restores a snapshot and ends this server's term as coordinator, because the snapshot may
     * include another server's takeover.
     */
    @Override
    public void restore(List<Item> snapshot) {
      endTerm();
      decisions.clear();
      for (Item item : snapshot) {
        if (item instanceof Item.Piece(Change change)) {
          decisions.apply(change);
        }
      }
    }
  }

  /**
   * Returns whether this entry is this server's latest takeover proposal; an older one may still
   * commit.
   */
  private boolean isLatest(Change.NewLife begun) {
    return begun.coordinator().equals(context.self()) && begun.claim() == claim;
  }

  /**
   * Starts this server's term as coordinator. It now knows all decisions, and log entries that
   * earlier coordinators add later have no effect.
   */
  private void beginTerm() {
    CoordinatorDurableState known = new CoordinatorDurableState();
    decisions.changes().forEach(known::apply);
    ReplicatedDecisionLog decrees = new ReplicatedDecisionLog(server, known);
    Coordinator coordinator = new Coordinator(context, shards, config, rules, known, decrees);
    term = new Term(coordinator, decrees);
    coordinator.begin();
  }

  private void endTerm() {
    if (term != null) {
      term.coordinator().stop();
      term = null;
    }
  }

  @Override
  public void start() {
    server.start();
  }

  @Override
  public void receive(NodeId from, TwoPhaseMessage message) {
    if (message instanceof Inner inner) {
      server.receive(from, messages.cast(inner.content()));
    } else if (term != null) {
      term.coordinator().receive(from, message);
    } else if (message instanceof Submit submit) {
      context.send(from, new AskElsewhere(submit.life(), submit.number()));
    }
  }

  /**
   * @param log the view of the replicated log's server
   * @param coordinates the coordinator's view, if this server coordinates
   */
  private record View(Record log, Optional<Record> coordinates) {}

  @Override
  public Record view() {
    return new View(
        server.view(), Optional.ofNullable(term).map(taken -> taken.coordinator().view()));
  }
}
