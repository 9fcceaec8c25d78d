package dev.faultline.check;

/** An invariant of the quiescent state that is checked only once replicas stop catching up. */
public interface ReplicationLagAwareInvariant {
  /** Returns how many log entries the replicas are behind, in total. */
  long lag();
}
