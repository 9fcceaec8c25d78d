package com.example.vr;

import com.example.vr.Message.DoViewChange;
import com.example.vr.Message.Request;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;

/** The decisions on which safety depends. Each flaw overrides one. */
class VrRules {
  /**
   * How much of its log a replica keeps in a view whose start it missed: the rest may be replaced.
   */
  int trustedPrefix(int commit, int op) {
    return commit;
  }

  /** The requests that a new primary treats as in progress, because their clients will retry. */
  List<Request> inProgress(List<Request> uncommitted) {
    return uncommitted;
  }

  /** A restarted primary resumes its view, so it must remember each op-number that it has used. */
  boolean syncsBeforePrepare() {
    return true;
  }

  /** Only the primary is sure to have all that the recovering replica once acknowledged (§4.3). */
  boolean mayRecoverFrom(NodeId responder, NodeId primary) {
    return responder.equals(primary);
  }

  /** Unlike in §5.2, the old log stays until the new one arrives: a view change may need it. */
  boolean truncatesBeforeTransfer() {
    return false;
  }

  /** Orders the logs of a view change; the greatest has every committed operation (§4.2). */
  Comparator<DoViewChange> logOrder() {
    return Comparator.comparingLong(DoViewChange::lastNormalView)
        .thenComparingInt(vote -> vote.log().size());
  }

  static final class KeepsStaleSuffix extends VrRules {
    @Override
    int trustedPrefix(int commit, int op) {
      return op;
    }
  }

  static final class ForgetsRequestsInProgress extends VrRules {
    @Override
    List<Request> inProgress(List<Request> uncommitted) {
      return List.of();
    }
  }

  static final class PreparesDuringSync extends VrRules {
    @Override
    boolean syncsBeforePrepare() {
      return false;
    }
  }

  static final class RecoversFromBackup extends VrRules {
    @Override
    boolean mayRecoverFrom(NodeId responder, NodeId primary) {
      return true;
    }
  }

  static final class TruncatesBeforeTransfer extends VrRules {
    @Override
    boolean truncatesBeforeTransfer() {
      return true;
    }
  }

  static final class LongestLogWins extends VrRules {
    @Override
    Comparator<DoViewChange> logOrder() {
      return Comparator.<DoViewChange>comparingInt(vote -> vote.log().size())
          .thenComparingLong(DoViewChange::lastNormalView);
    }
  }
}
