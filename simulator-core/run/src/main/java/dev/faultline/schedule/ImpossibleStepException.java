package dev.faultline.schedule;

/** A step of a schedule cannot be taken in the state that the earlier steps have led to. */
public final class ImpossibleStepException extends RuntimeException {
  public ImpossibleStepException(String reason) {
    super(reason, null, false, false);
  }

  /** Describes it for the step with this index, counted from 0. */
  public String describe(int index) {
    return "step " + (index + 1) + " of the schedule is impossible: " + getMessage();
  }
}
