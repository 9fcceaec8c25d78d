package dev.faultline.protocols.coordination;

import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.CoordinationFact.WatchSet;
import dev.faultline.protocols.coordination.DataTree.Entry;
import dev.faultline.protocols.coordination.SessionTable.State;
import dev.faultline.values.NodeId;

/** Applies all changes to the replicated state. Each gets a revision and triggers its watches. */
final class DataTreeMutator {
  private final DataTree tree;
  private final SessionTable sessions;
  private final CoordinationRules rules;
  private final Listener listener;
  private long revision;

  /** Observes changes and triggered watches. It must not modify the state. */
  interface Listener {
    void changed(Step step);

    void fired(NodeId client, long session, Notice notice);
  }

  DataTreeMutator(
      DataTree tree, SessionTable sessions, CoordinationRules rules, Listener listener) {
    this.tree = tree;
    this.sessions = sessions;
    this.rules = rules;
    this.listener = listener;
  }

  long revision() {
    return revision;
  }

  void restoreRevision(long saved) {
    revision = saved;
  }

  /** Opens a session and returns its id. */
  long open(NodeId client) {
    sessions.open(++revision, client);
    listener.changed(new SessionBegan(revision, client));
    return revision;
  }

  /** Closes a session, and deletes its watches and ephemeral entries. */
  void end(State session) {
    sessions.close(session);
    session.owned().forEach(this::delete);
    listener.changed(new SessionEnded(++revision, session.number(), session.client()));
  }

  void create(EntryPath path, String data, long owner) {
    tree.add(new DataTree.Saved(path, data, 0, owner));
    State session = sessions.get(owner);
    if (session != null) {
      session.owned().add(path);
    }
    listener.changed(new EntryCreated(++revision, path, data, owner));
    fireCreatedOrDeleted(path);
  }

  void set(EntryPath path, Entry entry, String data) {
    entry.set(data);
    listener.changed(new EntryChanged(++revision, path, data));
    fire(Watch.entry(path));
  }

  void delete(EntryPath path) {
    Entry entry = tree.remove(path);
    State session = sessions.get(entry.owner());
    if (session != null) {
      session.owned().remove(path);
    }
    listener.changed(new EntryDeleted(++revision, path, entry.data(), entry.owner()));
    fireCreatedOrDeleted(path);
  }

  void watch(State session, Watch watch) {
    if (sessions.watch(session, watch)) {
      listener.changed(new WatchSet(++revision, session.number(), watch));
    }
  }

  private void fireCreatedOrDeleted(EntryPath path) {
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
