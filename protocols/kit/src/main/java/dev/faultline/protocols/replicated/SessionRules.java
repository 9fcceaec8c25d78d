package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;

/** The rules by which a state machine deduplicates commands, which flaws override. */
@API(status = API.Status.STABLE)
public class SessionRules {
  /**
   * Returns whether the session has already executed this command or a later one (Ongaro's
   * dissertation, section 6.3).
   *
   * @param lastExecuted the number of the session's last executed command
   */
  protected boolean isDuplicate(long lastExecuted, long sequence) {
    return sequence <= lastExecuted;
  }

  /**
   * Returns whether a session has expired. Its commands are then rejected, because they may have
   * taken effect before (dissertation, section 6.3).
   *
   * @param kept whether the session is in the table; used only if sessions are registered in the
   *     log
   */
  protected boolean isExpired(boolean kept) {
    return !kept;
  }

  /**
   * Returns whether a session must be evicted. The limit comes from the log, so all servers evict
   * at the same entry (dissertation, section 6.3).
   *
   * @param sessions the current number of sessions
   * @param most the limit
   */
  protected boolean isOneTooMany(int sessions, int most) {
    return sessions > most;
  }

  /** Returns whether snapshots include the session table (dissertation, section 6.3). */
  protected boolean keepsSessions() {
    return true;
  }
}
