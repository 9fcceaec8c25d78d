package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvResult;
import java.util.List;

/** All that a log amounts to, up to its end. */
public record Snapshot(Position end, List<Item> pairs, List<Used> sessions) {
  public Snapshot {
    pairs = List.copyOf(pairs);
    sessions = List.copyOf(sessions);
  }

  /**
   * The writes of a session that took effect.
   *
   * @param result of the one with the highest number
   * @param latest where the last one to take effect stands
   */
  public record Used(Session session, List<Run> runs, KvResult result, Position latest) {
    public Used {
      runs = List.copyOf(runs);
    }
  }

  /** Consecutive numbers, both included. */
  public record Run(long first, long last) {}
}
