package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvResult;
import java.util.List;

/** A snapshot of a replica's data and deduplication table, up to a log position. */
public record Snapshot(Position end, List<Item> pairs, List<Used> sessions) {
  public Snapshot {
    pairs = List.copyOf(pairs);
    sessions = List.copyOf(sessions);
  }

  /**
   * The executed writes of one session, with the result of the highest-numbered write and the log
   * position of the one that was executed last.
   */
  public record Used(Session session, List<Run> runs, KvResult result, Position latest) {
    public Used {
      runs = List.copyOf(runs);
    }
  }

  /** An inclusive range of sequence numbers. */
  public record Run(long first, long last) {}
}
