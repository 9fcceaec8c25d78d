package dev.faultline.protocols.coordination;

import static java.util.Objects.requireNonNull;

import dev.faultline.protocols.coordination.SessionTable.State;
import dev.faultline.protocols.coordination.TreeAnswer.Expired;
import dev.faultline.protocols.coordination.TreeAnswer.News;
import dev.faultline.protocols.coordination.TreeAnswer.Noted;
import dev.faultline.protocols.coordination.TreeAnswer.Opened;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeAnswer.Served;
import dev.faultline.protocols.coordination.TreeCommand.Call;
import dev.faultline.protocols.coordination.TreeCommand.Expire;
import dev.faultline.protocols.coordination.TreeCommand.KeepAlive;
import dev.faultline.protocols.coordination.TreeCommand.Open;
import dev.faultline.protocols.coordination.TreeCommand.TakeOffice;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The replicated state machine: the tree, sessions, watches and undelivered notifications, all of
 * which survive a leader change. Lease timers are not replicated; see {@link SessionExpiry}.
 */
final class DataTreeStateMachine implements StateMachine<TreeCommand, TreeAnswer> {
  private final DataTree tree;
  private final SessionTable sessions = new SessionTable();
  private final DataTreeMutator mutator;
  private final RequestProcessor requests;
  private long office;

  /** The first item of a snapshot: the current revision and the number of leader takeovers. */
  private record Counts(long revision, long office) {}

  DataTreeStateMachine(
      int initialEntries, CoordinationRules rules, DataTreeMutator.Listener listener) {
    tree = new DataTree(initialEntries);
    mutator = new DataTreeMutator(tree, sessions, rules, listener);
    requests = new RequestProcessor(tree, mutator);
  }

  @Override
  public boolean isRead(TreeCommand command) {
    return command instanceof KeepAlive
        || (command instanceof Call call && call.request().isRead());
  }

  @Override
  public TreeAnswer execute(TreeCommand command) {
    return switch (command) {
      case Open(NodeId client) -> new Opened(mutator.open(client));
      case KeepAlive heartbeat -> keepAlive(heartbeat);
      case Call call -> serve(call);
      case TakeOffice taken -> {
        office++;
        yield new Noted();
      }
      case Expire expiry -> expire(expiry);
    };
  }

  private TreeAnswer keepAlive(KeepAlive heartbeat) {
    State session = sessions.get(heartbeat.session());
    return session == null ? new Expired() : new Renewed(news(session, heartbeat.delivered()));
  }

  private TreeAnswer serve(Call call) {
    State session = sessions.get(call.session());
    if (session == null) {
      return new Expired();
    }
    if (!call.request().isRead()) {
      session.acknowledge(call.delivered());
    }
    Response response = requests.serve(session, call.request());
    return new Served(news(session, call.delivered()), response);
  }

  private News news(State session, long delivered) {
    return new News(mutator.revision(), session.after(delivered));
  }

  /**
   * Ignores an expiry by a deposed leader, which Multi-Paxos may choose after the new leader has
   * renewed the session.
   */
  private TreeAnswer expire(Expire expiry) {
    State session = sessions.get(expiry.session());
    if (session != null && expiry.office() == office) {
      mutator.end(session);
    }
    return new Noted();
  }

  /**
   * Returns the leader epoch: the number of takeovers. Session expiries of earlier epochs are
   * ignored.
   */
  long office() {
    return office;
  }

  long revision() {
    return mutator.revision();
  }

  /** Returns the ids of the sessions, in ascending order. */
  Set<Long> sessions() {
    return sessions.numbers();
  }

  int entries() {
    return tree.size();
  }

  @Override
  public List<Item> snapshot() {
    List<Item> items = new ArrayList<>();
    items.add(new Item.Piece(new Counts(mutator.revision(), office)));
    sessions.save(session -> items.add(new Item.Piece(session)));
    tree.save(entry -> items.add(new Item.Piece(entry)));
    return items;
  }

  @Override
  public void restore(List<Item> snapshot) {
    tree.clear();
    sessions.clear();
    for (Item item : snapshot) {
      switch (item) {
        case Item.Piece(Counts counts) -> {
          mutator.restoreRevision(counts.revision());
          office = counts.office();
        }
        case Item.Piece(SessionTable.Saved session) -> sessions.add(session);
        case Item.Piece(DataTree.Saved entry) -> restore(entry);
        default ->
            throw new IllegalArgumentException(
                "unexpected record in a snapshot of the data tree: " + item);
      }
    }
  }

  private void restore(DataTree.Saved entry) {
    tree.add(entry);
    if (entry.owner() != DataTree.NO_OWNER) {
      requireNonNull(sessions.get(entry.owner())).owned().add(entry.path());
    }
  }
}
