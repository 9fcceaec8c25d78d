package dev.faultline.network;

/** A predicate that selects one-way links. */
public interface LinkFilter {
  boolean covers(Endpoint from, Endpoint to);
}
