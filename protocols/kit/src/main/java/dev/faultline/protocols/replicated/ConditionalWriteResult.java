package dev.faultline.protocols.replicated;

import dev.faultline.service.KvResult;

/** A result of a {@link StateMachine} whose commands do not always change users' data. */
public interface ConditionalWriteResult {
  boolean changedData();

  /** Returns whether the command that had this result changed users' data. */
  static boolean changedData(Object result) {
    return switch (result) {
      case ConditionalWriteResult conditional -> conditional.changedData();
      case KvResult.Swapped(boolean matched) -> matched;
      default -> true;
    };
  }
}
