package com.example.handoff;

import com.example.handoff.Message.Freeze;
import com.example.handoff.Message.Staged;
import com.example.handoff.Message.Transfer;
import com.example.handoff.Shard.Phase;
import java.util.List;

/** The decisions on which safety depends. Each flaw overrides one. */
class HandoffRules {
  /** The replies move with the values, because a client may retry at the new owner. */
  Transfer handedOver(Transfer contents) {
    return contents;
  }

  /** Even an absent shard does: recovery starts from the initial assignment. */
  boolean belongsInSnapshot(Phase phase) {
    return true;
  }

  /** A source that restarts must not serve a shard of which a copy is on its way. */
  boolean logsFreeze() {
    return true;
  }

  /** The source deletes its copy on the strength of Staged. */
  boolean syncsBeforeStaged() {
    return true;
  }

  /** The copy that an aborted attempt left behind is out of date. */
  boolean confirms(Staged staged, Freeze move) {
    return staged.epoch() == move.epoch();
  }

  /** A coordinator that restarts resumes any move whose outcome is not in its log. */
  boolean logsAbort() {
    return true;
  }

  static final class RepliesStayBehind extends HandoffRules {
    @Override
    Transfer handedOver(Transfer contents) {
      return new Transfer(contents.shard(), contents.epoch(), contents.values(), List.of());
    }
  }

  static final class SnapshotSkipsAbsentShards extends HandoffRules {
    @Override
    boolean belongsInSnapshot(Phase phase) {
      return phase != Phase.ABSENT;
    }
  }

  static final class VolatileFreeze extends HandoffRules {
    @Override
    boolean logsFreeze() {
      return false;
    }
  }

  static final class StagedBeforeSync extends HandoffRules {
    @Override
    boolean syncsBeforeStaged() {
      return false;
    }
  }

  static final class ConfirmsByShard extends HandoffRules {
    @Override
    boolean confirms(Staged staged, Freeze move) {
      return staged.shard() == move.shard();
    }
  }

  static final class VolatileAbort extends HandoffRules {
    @Override
    boolean logsAbort() {
      return false;
    }
  }
}
