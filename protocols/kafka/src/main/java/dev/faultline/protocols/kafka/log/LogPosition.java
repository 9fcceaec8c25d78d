package dev.faultline.protocols.kafka.log;

/**
 * The end of a log prefix. Each epoch has one leader, so a position identifies the whole prefix.
 *
 * @param epoch the leader epoch of the last record
 * @param offset the offset after the last record
 */
public record LogPosition(int epoch, long offset) {
  public static final LogPosition START = new LogPosition(-1, 0);
}
