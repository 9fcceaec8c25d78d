package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;

/** The rules by which a state machine tells repeated commands from new ones. */
@API(status = API.Status.STABLE)
public class SessionRules {
  /**
   * A command that its session has executed, or overtaken by a later one, is not executed (Ongaro's
   * dissertation, section 6.3).
   *
   * @param lastExecuted number of the session's last command that took effect
   */
  protected boolean isDuplicate(long lastExecuted, long sequence) {
    return sequence <= lastExecuted;
  }

  /**
   * No command is executed in a session that is not kept: it may be one that took effect before the
   * session expired (dissertation, section 6.3).
   *
   * @param kept does the state machine know the session? Asked only where the log opens sessions
   */
  protected boolean isExpired(boolean kept) {
    return !kept;
  }

  /**
   * Sessions expire as the log says, on every server at the same entry (dissertation, section 6.3).
   *
   * @param sessions how many are kept
   * @param most as many as the log allows
   */
  protected boolean isOneTooMany(int sessions, int most) {
    return sessions > most;
  }

  /** A snapshot tells what sessions have executed (dissertation, section 6.3). */
  protected boolean keepsSessions() {
    return true;
  }
}
