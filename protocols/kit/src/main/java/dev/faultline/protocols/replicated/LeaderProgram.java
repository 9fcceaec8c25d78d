package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;

/** What a program that stands on a replicated log does at the server that leads. */
@API(status = API.Status.STABLE)
public interface LeaderProgram {
  /** For a log that only its clients use. */
  LeaderProgram NONE =
      new LeaderProgram() {
        @Override
        public void begin() {}

        @Override
        public void end() {}
      };

  /**
   * The server leads from now on. It may not have executed all that earlier leaders decided, but
   * whatever the program adds to the log comes after that. What they only proposed may still come
   * later: Multi-Paxos takes up what a late promise tells of.
   */
  void begin();

  /** The server leads no more. Another may have begun before it noticed. */
  void end();
}
