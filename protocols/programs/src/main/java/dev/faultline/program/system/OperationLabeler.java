package dev.faultline.program.system;

import dev.faultline.history.Outcome;
import dev.faultline.servicelevel.OperationLabels;

/** Labels the operations of one incarnation of a client. Labels do not change a run. */
public interface OperationLabeler {
  OperationLabeler NONE = new OperationLabeler() {};

  default void invoked(Object operation, OperationLabels labels) {}

  default void completed(Outcome<?> outcome, OperationLabels labels) {}
}
