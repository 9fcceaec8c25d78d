package dev.faultline.protocols.coordination;

import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.CoordinationFact.WatchSet;
import dev.faultline.protocols.coordination.SessionTable.State;
import dev.faultline.protocols.coordination.Tree.Entry;
import dev.faultline.values.NodeId;

/**
 * Makes every change of the replicated state: each gets a revision, is told, and fires its watches.
 */
final class Changes {
  private final Tree tree;
  private final SessionTable sessions;
  private final CoordinationRules rules;
  private final Listener listener;
  private long revision;

  /** Hears of what happens; nothing that it does changes the state. */
  interface Listener {
    void stepped(Step step);

    void fired(NodeId client, long session, Notice notice);
  }

  Changes(Tree tree, SessionTable sessions, CoordinationRules rules, Listener listener) {
    this.tree = tree;
    this.sessions = sessions;
    this.rules = rules;
    this.listener = listener;
  }

  /** Of the latest change. */
  long revision() {
    return revision;
  }

  /** Goes on after the revision of a snapshot. */
  void goOnFrom(long saved) {
    revision = saved;
  }

  /** Opens a session, and tells its number. */
  long open(NodeId client) {
    sessions.open(++revision, client);
    listener.stepped(new SessionBegan(revision, client));
    return revision;
  }

  /** Ends a session, and all that ends with it. */
  void end(State session) {
    sessions.close(session);
    session.owned().forEach(this::delete);
    listener.stepped(new SessionEnded(++revision, session.number(), session.client()));
  }

  void create(EntryPath path, String data, long owner) {
    tree.add(new Tree.Saved(path, data, 0, owner));
    State session = sessions.get(owner);
    if (session != null) {
      session.owned().add(path);
    }
    listener.stepped(new EntryCreated(++revision, path, data, owner));
    fireAround(path);
  }

  void set(EntryPath path, Entry entry, String data) {
    entry.set(data);
    listener.stepped(new EntryChanged(++revision, path, data));
    fire(Watch.entry(path));
  }

  void delete(EntryPath path) {
    Entry entry = tree.remove(path);
    State session = sessions.get(entry.owner());
    if (session != null) {
      session.owned().remove(path);
    }
    listener.stepped(new EntryDeleted(++revision, path, entry.data(), entry.owner()));
    fireAround(path);
  }

  void watch(State session, Watch watch) {
    if (sessions.watch(session, watch)) {
      listener.stepped(new WatchSet(++revision, session.number(), watch));
    }
  }

  /** An entry has come or gone. */
  private void fireAround(EntryPath path) {
    fire(Watch.entry(path));
    fire(Watch.children(path));
    fire(Watch.children(path.parent()));
  }

  private void fire(Watch watch) {
    for (State session : sessions.fire(watch)) {
      Notice notice = session.nextNotice(watch, revision);
      if (rules.keepsNotices()) {
        session.keep(notice);
      }
      listener.fired(session.client(), session.number(), notice);
    }
  }
}
