package dev.faultline.network;

import org.apiguardian.api.API;

/**
 * A message of a protocol that detects bit errors itself. When it is corrupted, the network
 * delivers it whatever {@link NetworkSettings#checksums} says; only TCP's own checksum comes first.
 */
@API(status = API.Status.STABLE)
public interface CorruptibleMessage {
  /** Returns the message of the same class that arrives in its place. */
  Object corrupted();
}
