package dev.faultline.protocols.coordination;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;

/** What the leader of the coordination service and its clients report. */
public sealed interface CoordinationFact extends Fact {
  /**
   * A step of the replicated state, which whoever leads reports. A later leader may come to the
   * same step and report it again.
   */
  sealed interface Step extends CoordinationFact {
    /** Counts the steps. */
    long revision();
  }

  /** A session began; its number is the revision. */
  record SessionBegan(long revision, NodeId client) implements Step {
    @Override
    public String inWords() {
      return "opened session " + revision + " for " + client;
    }
  }

  /** A session expired; its ephemeral entries were deleted in the steps before. */
  record SessionEnded(long revision, long session, NodeId suspect) implements Step, Detection {
    @Override
    public String inWords() {
      return "ended session " + session + " of " + suspect;
    }
  }

  /**
   * @param owner the session that it ends with; 0 for none
   */
  record EntryCreated(long revision, EntryPath path, String data, long owner) implements Step {
    @Override
    public String inWords() {
      return "created " + path + whose(data, owner);
    }
  }

  /** The data of an entry were replaced. */
  record EntryChanged(long revision, EntryPath path, String data) implements Step {
    @Override
    public String inWords() {
      return "set " + path + " = " + data;
    }
  }

  /**
   * @param owner the session that it would have ended with, or did; 0 for none
   */
  record EntryDeleted(long revision, EntryPath path, String data, long owner) implements Step {
    @Override
    public String inWords() {
      return "deleted " + path + whose(data, owner);
    }
  }

  /** The entries of recipes hold the name of their client. */
  private static String whose(String data, long owner) {
    return owner == 0 || data.isEmpty() ? "" : " (" + data + ")";
  }

  /** A session will hear of the next change. */
  record WatchSet(long revision, long session, Watch watch) implements Step {
    @Override
    public String inWords() {
      return "set a watch of session " + session + " on " + watch;
    }
  }

  /** A client handed on a notice. */
  record Notified(long session, Watch watch, long revision) implements CoordinationFact {
    @Override
    public String inWords() {
      return "heard of the change of " + watch + " at revision " + revision;
    }
  }

  /** A client with watches that have not fired saw the tree as of a revision. */
  record SawRevision(long session, long revision) implements CoordinationFact {
    @Override
    public String inWords() {
      return "saw the tree as of revision " + revision;
    }
  }

  /** A client learnt that its session has ended. */
  record SessionLost(long session) implements CoordinationFact {
    @Override
    public String inWords() {
      return "learnt that session " + session + " has ended";
    }
  }

  /**
   * A client takes itself for the holder of a lock, or the winner of an election.
   *
   * @param line the entry below which the contenders stand
   * @param token the revision at which its own entry was made
   */
  record CameFirst(EntryPath line, long token) implements CoordinationFact {
    @Override
    public String inWords() {
      return "took its turn at " + line + " with token " + token;
    }
  }

  /** The winner of an election did what only one may do at a time. */
  record ActedAsLeader(EntryPath line, long token) implements CoordinationFact {
    @Override
    public String inWords() {
      return "acted as leader of " + line + " with token " + token;
    }
  }

  /** A client went past a barrier that waits for so many. */
  record PassedBarrier(EntryPath barrier, int parties) implements CoordinationFact {
    @Override
    public String inWords() {
      return "passed " + barrier;
    }
  }

  /** How many sessions a leader knows of; 0 once it leads no more. */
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
