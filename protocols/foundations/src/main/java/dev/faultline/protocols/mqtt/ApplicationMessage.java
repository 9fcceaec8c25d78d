package dev.faultline.protocols.mqtt;

/**
 * What a device publishes.
 *
 * @param id distinguishes equal payloads for checks and figures; no node deduplicates by it
 */
public record ApplicationMessage(long id, String payload) {
  @Override
  public String toString() {
    return payload;
  }
}
