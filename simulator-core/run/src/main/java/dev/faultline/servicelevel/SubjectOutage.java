package dev.faultline.servicelevel;

/**
 * A period in which no operation of a subject succeeded.
 *
 * @param isOver whether the subject was served again before the fault phase ended
 * @param share the subject's share of all operations of the run, from 0 to 1
 * @param lost how many of its operations were lost; the others waited
 * @param margin by how much it may have been longer: the rest of the time between its successes
 */
public record SubjectOutage(
    OperationSubject subject,
    long from,
    long to,
    boolean isOver,
    double share,
    long lost,
    long margin) {
  public long length() {
    return to - from;
  }

  long overlap(SubjectOutage other) {
    return Math.max(0, Math.min(to, other.to) - Math.max(from, other.from));
  }

  /** Returns its part in a period that it overlaps; {@link #lost} stays that of the whole. */
  public SubjectOutage within(long start, long end) {
    return new SubjectOutage(
        subject, Math.max(start, from), Math.min(end, to), isOver || end < to, share, lost, margin);
  }
}
