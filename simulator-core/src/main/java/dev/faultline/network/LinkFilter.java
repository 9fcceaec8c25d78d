package dev.faultline.network;

/** A predicate that selects one-way links. */
public interface LinkFilter {
  /** Returns whether the link from {@code from} to {@code to} is selected. */
  boolean covers(Endpoint from, Endpoint to);
}
