package dev.faultline.family.programs.traffic;

/** Parses the two streams of a connection, in pieces of any size. */
interface Conversation {

  /** Returns false if the bytes are malformed, or belong to another protocol such as TLS. */
  boolean fromClient(String bytes);

  /** Returns false in the same cases. */
  boolean fromServer(String bytes);
}
