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
 * What all servers agree on: the tree, the sessions, their watches and the notices that they have
 * yet to hear. So a new leader loses none of it. Time is no part of it; see {@link Timekeeper}.
 */
final class TreeMachine implements StateMachine<TreeCommand, TreeAnswer> {
  private final Tree tree;
  private final SessionTable sessions = new SessionTable();
  private final Changes changes;
  private final Requests requests;
  private long office;

  /** What a snapshot begins with. */
  private record Counts(long revision, long office) {}

  /**
   * @param entries how many there are from the start, {@code /k1} onwards
   */
  TreeMachine(int entries, CoordinationRules rules, Changes.Listener listener) {
    tree = new Tree(entries);
    changes = new Changes(tree, sessions, rules, listener);
    requests = new Requests(tree, changes);
  }

  @Override
  public boolean isRead(TreeCommand command) {
    return command instanceof KeepAlive
        || (command instanceof Call call && call.request().isRead());
  }

  @Override
  public TreeAnswer execute(TreeCommand command) {
    return switch (command) {
      case Open(NodeId client) -> new Opened(changes.open(client));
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
      session.forget(call.delivered());
    }
    Response response = requests.serve(session, call.request());
    return new Served(news(session, call.delivered()), response);
  }

  private News news(State session, long delivered) {
    return new News(changes.revision(), session.after(delivered));
  }

  /**
   * Multi-Paxos may choose what a deposed leader proposed after its successor has renewed the
   * session. By then that one has taken office.
   */
  private TreeAnswer expire(Expire expiry) {
    State session = sessions.get(expiry.session());
    if (session != null && expiry.office() == office) {
      changes.end(session);
    }
    return new Noted();
  }

  /** How many leaders have taken office. */
  long office() {
    return office;
  }

  long revision() {
    return changes.revision();
  }

  /** The numbers of the sessions, ascending. */
  Set<Long> sessions() {
    return sessions.numbers();
  }

  int entries() {
    return tree.size();
  }

  @Override
  public List<Item> snapshot() {
    List<Item> items = new ArrayList<>();
    items.add(new Item.Piece(new Counts(changes.revision(), office)));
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
          changes.goOnFrom(counts.revision());
          office = counts.office();
        }
        case Item.Piece(SessionTable.Saved session) -> sessions.add(session);
        case Item.Piece(Tree.Saved entry) -> restore(entry);
        default -> throw new IllegalArgumentException("no part of a tree: " + item);
      }
    }
  }

  private void restore(Tree.Saved entry) {
    tree.add(entry);
    if (entry.owner() != Tree.NOBODY) {
      requireNonNull(sessions.get(entry.owner())).owned().add(entry.path());
    }
  }
}
