package com.example.abd;

import com.example.abd.Message.Serial;
import dev.faultline.disk.Journal;
import dev.faultline.values.NodeId;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The rules on which safety depends. Each flaw overrides one. */
class AbdRules {
  /** A minority may have missed a completed write, however long one waits. */
  boolean readsAfterTimeout(int answers) {
    return false;
  }

  /** Under a second tag, a write could take effect a second time. */
  boolean retryKeepsTag() {
    return true;
  }

  /** A read may return only what a majority has, or a later read could return something older. */
  boolean needsWriteBack(Version newest, Map<NodeId, Version> answers, NodeId self) {
    return answers.values().stream().anyMatch(newest::isNewerThan);
  }

  /** A client's next write may overlap one that it abandoned, so each write is its own writer. */
  Serial writer(Serial operation) {
    return operation;
  }

  /** Answers to the phases of an earlier incarnation may still be in flight. */
  long incarnation(RandomGenerator random) {
    return random.nextLong();
  }

  /** The next recovery would stop at the same record, and miss all that is appended after it. */
  void discardTail(Journal<?> journal, long torn) {
    journal.truncate(torn);
  }

  /** Kind: a timeout that yields a partial result. */
  static final class PartialRead extends AbdRules {
    @Override
    boolean readsAfterTimeout(int answers) {
      return answers > 0;
    }
  }

  /** Kind: a retry that is not idempotent. */
  static final class RetryFromStart extends AbdRules {
    @Override
    boolean retryKeepsTag() {
      return false;
    }
  }

  /** Kind: a read repair that is skipped. */
  static final class RepairOnlySelf extends AbdRules {
    @Override
    boolean needsWriteBack(Version newest, Map<NodeId, Version> answers, NodeId self) {
      return newest.isNewerThan(answers.getOrDefault(self, Version.INITIAL));
    }
  }

  /** Kind: two values with the same timestamp. */
  static final class WriterIsClient extends AbdRules {
    @Override
    Serial writer(Serial operation) {
      return new Serial(operation.incarnation(), 0);
    }
  }

  /** Kind: identifiers that are reused after a restart. */
  static final class NoIncarnation extends AbdRules {
    @Override
    long incarnation(RandomGenerator random) {
      return 0;
    }
  }

  /** Kind: a log that is extended behind a torn record. */
  static final class KeepTornTail extends AbdRules {
    @Override
    void discardTail(Journal<?> journal, long torn) {}
  }
}
