package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;

/** Application logic that runs on the leader of a replicated log. */
@API(status = API.Status.STABLE)
public interface LeaderProgram {
  /** The program for a log that only clients write to. */
  LeaderProgram NONE =
      new LeaderProgram() {
        @Override
        public void begin() {}

        @Override
        public void end() {}
      };

  /**
   * Called when the server becomes leader. It may not have applied all that earlier leaders
   * committed, but the program's proposals are ordered after that. Uncommitted proposals of earlier
   * leaders may still follow, because Multi-Paxos adopts values from late promises.
   */
  void begin();

  /** Called when the server steps down. Another leader may already have started. */
  void end();
}
