package dev.faultline.histories.model;

/** The operations of a lock; both return {@link Done}. */
public sealed interface MutexOperation {
  /** Takes the lock, which must be free. */
  record Acquire() implements MutexOperation {}

  /** Frees the lock, which must be held; as in Knossos, it does not matter by whom. */
  record Release() implements MutexOperation {}
}
