package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;

/**
 * A cluster member: a server with one particular disk. A server that has lost its disk is a
 * different member, because it has forgotten its promises (Kafka, KIP-853, "directory id").
 *
 * @param disk 0 for a disk that was formatted before the run; otherwise the random id that the
 *     server drew when it found its disk blank
 */
public record Member(NodeId server, long disk) {
  /** The disk id of every initial member. */
  public static final long FORMATTED = 0;

  /** Returns the initial member on this server. */
  public static Member initial(NodeId server) {
    return new Member(server, FORMATTED);
  }

  @Override
  public String toString() {
    return disk == FORMATTED ? server.name() : server + " with disk " + disk;
  }
}
