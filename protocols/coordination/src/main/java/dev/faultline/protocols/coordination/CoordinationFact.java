package dev.faultline.protocols.coordination;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;

/** The facts that the leader of the coordination service and its clients report. */
public sealed interface CoordinationFact extends Fact {
  /** A change of the replicated state. Leaders report it, so a later leader may repeat it. */
  sealed interface Step extends CoordinationFact {
    /** Returns the revision, which increases with every change. */
    long revision();
  }

  /** A session was opened; its id is the revision. */
  record SessionBegan(long revision, NodeId client) implements Step {
    @Override
    public String describe() {
      return "opened session " + revision + " for " + client;
    }
  }

  /** A session expired; its ephemeral entries were deleted in the preceding revisions. */
  record SessionEnded(long revision, long session, NodeId suspect) implements Step, Detection {
    @Override
    public String describe() {
      return "ended session " + session + " of " + suspect;
    }
  }

  /** An entry was created; {@code owner} is its session if it is ephemeral, otherwise 0. */
  record EntryCreated(long revision, EntryPath path, String data, long owner) implements Step {
    @Override
    public String describe() {
      return "created " + path + ownerSuffix(data, owner);
    }
  }

  record EntryChanged(long revision, EntryPath path, String data) implements Step {
    @Override
    public String describe() {
      return "set " + path + " = " + data;
    }
  }

  /** An entry was deleted; {@code owner} was its session if it was ephemeral, otherwise 0. */
  record EntryDeleted(long revision, EntryPath path, String data, long owner) implements Step {
    @Override
    public String describe() {
      return "deleted " + path + ownerSuffix(data, owner);
    }
  }

  /** Names the owner of an ephemeral entry: recipes store the client's name as its data. */
  private static String ownerSuffix(String data, long owner) {
    return owner == 0 || data.isEmpty() ? "" : " (" + data + ")";
  }

  /** A session set a watch, and will be notified of the next change. */
  record WatchSet(long revision, long session, Watch watch) implements Step {
    @Override
    public String describe() {
      return "set a watch of session " + session + " on " + watch;
    }
  }

  /** A client delivered a watch notification to the application. */
  record Notified(long session, Watch watch, long revision) implements CoordinationFact {
    @Override
    public String describe() {
      return "heard of the change of " + watch + " at revision " + revision;
    }
  }

  /** A client with pending watches observed the tree at a revision. */
  record SawRevision(long session, long revision) implements CoordinationFact {
    @Override
    public String describe() {
      return "saw the tree as of revision " + revision;
    }
  }

  /** A client learned that its session has expired. */
  record SessionLost(long session) implements CoordinationFact {
    @Override
    public String describe() {
      return "learnt that session " + session + " has ended";
    }
  }

  /**
   * A client believes that it holds a lock or has won an election. {@code line} is the queue's
   * path, and the fencing token is the revision at which the client's entry was created.
   */
  record CameFirst(EntryPath line, long token) implements CoordinationFact {
    @Override
    public String describe() {
      return "took its turn at " + line + " with token " + token;
    }
  }

  /** The winner of an election performed an action that only the leader may perform. */
  record ActedAsLeader(EntryPath line, long token) implements CoordinationFact {
    @Override
    public String describe() {
      return "acted as leader of " + line + " with token " + token;
    }
  }

  /** A client passed a barrier for {@code parties} clients. */
  record PassedBarrier(EntryPath barrier, int parties) implements CoordinationFact {
    @Override
    public String describe() {
      return "passed " + barrier;
    }
  }

  /** A gauge: the number of sessions that the leader knows of; 0 after it steps down. */
  record LiveSessions(long value) implements CoordinationFact, Level {
    @Override
    public String level() {
      return "sessions";
    }

    @Override
    public boolean isOpinion() {
      return true;
    }
  }
}
