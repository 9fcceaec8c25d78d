package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import java.util.function.LongUnaryOperator;

/**
 * R14: a leader scans forward from its commit index for entries to commit, and stops at the first
 * entry of an earlier term. It therefore never commits anything after that entry (raftos pull
 * request 30).
 */
final class StopsCommitScanAtOlderTerm extends RaftRules {
  @Override
  protected long commitByCounting(
      long commitIndex, long indexOnMajority, LongUnaryOperator termAt, long currentTerm) {
    long index = commitIndex;
    while (index < indexOnMajority && mayCommit(termAt.applyAsLong(index + 1), currentTerm)) {
      index++;
    }
    return index;
  }
}
