package dev.faultline.network;

/** A predicate that selects one-way links. */
public interface LinkFilter {
  boolean covers(Endpoint from, Endpoint to);

  /** Like {@link #covers}, for a question that concerns no message. */
  default boolean includes(Endpoint from, Endpoint to) {
    return covers(from, to);
  }
}
