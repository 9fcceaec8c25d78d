package dev.faultline.protocols.generals;

import dev.faultline.values.NodeId;

/**
 * Identifies one execution of the algorithm.
 *
 * @param epoch 0 in the client's first incarnation, and random in later ones
 */
public record AgreementId(NodeId client, long epoch, long number) {
  @Override
  public String toString() {
    return client + "-" + number + (epoch == 0 ? "" : "-" + epoch);
  }
}
