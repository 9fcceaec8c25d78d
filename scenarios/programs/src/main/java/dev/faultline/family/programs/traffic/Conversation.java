package dev.faultline.family.programs.traffic;

import java.util.List;

/** Parses the two streams of a connection, in pieces of any size. */
interface Conversation {

  /** Returns false if the bytes are malformed, or belong to another protocol such as TLS. */
  boolean fromClient(String bytes);

  /** Returns false in the same cases. */
  boolean fromServer(String bytes);

  /** Returns the first two of the requests for which the server may be waiting for a lock. */
  default List<Exchange> inProgress() {
    return List.of();
  }
}
