package dev.faultline.engine;

import org.jspecify.annotations.Nullable;

/**
 * An entry of the event queue. Entries are pooled, so a receiver must not retain one after it has
 * fired unless it calls {@link #keep}.
 */
public final class Event {
  final int slot;
  boolean kept;

  /** Counts how often this object was recycled, to distinguish a new use from the previous one. */
  short uses;

  @Nullable Receiver receiver;

  /** The payload: a message, a timer or a callback. */
  public @Nullable Object subject;

  /** The id of the sending node, if any. */
  public @Nullable Object origin;

  /** The hash of the sender's name, cached to avoid dereferencing {@link #origin}. */
  public long originKey;

  /** The node or timer that the event is for, if its {@link Receiver} only forwards it. */
  public @Nullable Object destination;

  /** The node incarnations that this event belongs to, as its {@link Receiver} encodes them. */
  public int life;

  /** The number of the event that caused this one; 0 if the scenario itself caused it. */
  public long cause;

  /** A sequence number that the receiver assigns, such as the number of a message. */
  public long number;

  /** A tag whose meaning the receiver defines. */
  public byte code;

  Event(int slot) {
    this.slot = slot;
  }

  /** Keeps this event from being recycled after it fires, until {@link Engine#release}. */
  public void keep() {
    kept = true;
  }

  /** Prefetches this event, which may span two cache lines, and the objects that it refers to. */
  int prefetch() {
    return slot
        + Prefetchable.touch(subject)
        + Prefetchable.touch(origin)
        + Prefetchable.touch(destination);
  }

  void clear() {
    receiver = null;
    subject = null;
    origin = null;
    destination = null;
    cause = 0;
    number = 0;
    kept = false;
    uses++;
  }
}
