package dev.faultline.maelstrom.workload.set;

import dev.faultline.values.About;

/** The operations of a grow-only set. */
public sealed interface SetOperation {
  /** An operation that adds an element. */
  sealed interface Insertion extends SetOperation {
    long element();
  }

  @About("Adds an element to the set.")
  record Add(@About("the element, a number that no other add has") long element)
      implements Insertion {}

  @About("Asks a node to deliver a message to all nodes.")
  record Broadcast(@About("the message, a number that no other broadcast has") long message)
      implements Insertion {
    @Override
    public long element() {
      return message;
    }
  }

  @About("Reads everything that a node has.")
  record Read() implements SetOperation {}
}
