package dev.faultline.servicelevel;

/**
 * A period in which no operation of a subject succeeded.
 *
 * @param isOver whether the subject was served again before the fault phase ended
 * @param share the subject's share of all operations of the run, from 0 to 1
 * @param lost how many of its operations were lost; the others waited
 */
public record SubjectOutage(
    OperationSubject subject, long from, long to, boolean isOver, double share, long lost) {
  public long length() {
    return to - from;
  }
}
