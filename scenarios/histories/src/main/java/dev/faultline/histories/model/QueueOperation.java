package dev.faultline.histories.model;

/** The operations of a queue. */
public sealed interface QueueOperation {
  /** Adds an element and returns {@link Done}. */
  record Enqueue(Object element) implements QueueOperation {}

  /** Removes an element and returns it as {@link Elements}; none if the queue is empty. */
  record Dequeue() implements QueueOperation {}

  /** Dequeues until the queue is empty, and returns the {@link Elements}. It is not atomic. */
  record Drain() implements QueueOperation {}
}
