package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.twophase.Decisions.Change;
import dev.faultline.protocols.twophase.Decrees.Decree;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One of several servers that may coordinate: the one that leads the log does. A decision is in the
 * log before anybody hears of it, so that the next leader goes on where this one ended. What this
 * one adds after another has begun has no effect: by then the other may have said that it knows
 * nothing of a transaction, which means that it was aborted.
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

  /** As far as this server knows the log. */
  private final Decisions decisions = new Decisions();

  /** What this server, which leads, began to coordinate with; 0 while it does not lead. */
  private long claim;

  private @Nullable Office office;

  /** A time during which this server coordinates. */
  private record Office(Coordinator coordinator, Decrees decrees) {}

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
      askForOffice();
    }

    @Override
    public void end() {
      claim = 0;
      leaveOffice();
    }
  }

  private void askForOffice() {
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
        boolean ousted = office != null;
        leaveOffice();
        if (isLatest(begun)) {
          takeOffice();
        } else if (ousted) {
          // By what a predecessor had proposed: while this server leads, nobody else will
          // coordinate.
          context.defer(ReplicatedCoordinator.this::askForOffice);
        }
        return true;
      }
      boolean isPresent = decree.life() == decisions.life();
      if (isPresent) {
        decisions.apply(decree.change());
        if (office != null) {
          office.decrees().executed();
        }
      }
      return isPresent;
    }

    @Override
    public List<Item> snapshot() {
      return decisions.changes().stream().<Item>map(Item.Piece::new).toList();
    }

    /** Somebody else may have begun to coordinate in what the snapshot stands for. */
    @Override
    public void restore(List<Item> snapshot) {
      leaveOffice();
      decisions.clear();
      for (Item item : snapshot) {
        if (item instanceof Item.Piece(Change change)) {
          decisions.apply(change);
        }
      }
    }
  }

  /** An earlier one may still be on its way: other decisions come between. */
  private boolean isLatest(Change.NewLife begun) {
    return begun.coordinator().equals(context.self()) && begun.claim() == claim;
  }

  /** It knows all that was decided: whatever earlier coordinators add from now on is void. */
  private void takeOffice() {
    Decisions known = new Decisions();
    decisions.changes().forEach(known::apply);
    Decrees decrees = new Decrees(server, known);
    Coordinator coordinator = new Coordinator(context, shards, config, rules, known, decrees);
    office = new Office(coordinator, decrees);
    coordinator.begin();
  }

  private void leaveOffice() {
    if (office != null) {
      office.coordinator().stop();
      office = null;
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
    } else if (office != null) {
      office.coordinator().receive(from, message);
    } else if (message instanceof Submit submit) {
      context.send(from, new AskElsewhere(submit.life(), submit.number()));
    }
  }

  /**
   * A server of the log.
   *
   * @param log as its protocol shows it
   * @param coordinates what it is at, if it coordinates
   */
  private record View(Record log, Optional<Record> coordinates) {}

  @Override
  public Record view() {
    return new View(
        server.view(), Optional.ofNullable(office).map(taken -> taken.coordinator().view()));
  }
}
