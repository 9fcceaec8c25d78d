package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A member of a replicated system: a server with one particular disk. A server that has lost its
 * disk is not the member that it was: it has forgotten its promises (Kafka, KIP-853, "directory
 * id").
 *
 * @param disk 0 for a disk that was formatted before the system's start; else the number that the
 *     server drew when it found its disk blank
 */
@API(status = API.Status.STABLE)
public record Member(NodeId server, long disk) {
  /** The disk of every initial member. */
  public static final long FORMATTED = 0;

  /** An initial member. */
  public static Member initial(NodeId server) {
    return new Member(server, FORMATTED);
  }

  @Override
  public String toString() {
    return disk == FORMATTED ? server.name() : server + " with disk " + disk;
  }
}
