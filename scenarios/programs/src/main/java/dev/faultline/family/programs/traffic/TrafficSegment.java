package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TcpSegment;
import dev.faultline.trace.DecodedSegment;
import java.util.List;

/**
 * A TCP segment with what it says. It is no record, because reports print the components of
 * records, and its bytes are not masked.
 */
public final class TrafficSegment implements DecodedSegment {
  private final TcpSegment segment;
  private final int connection;
  private final boolean isFromClient;
  private final String label;
  private final String text;
  private final List<Exchange> exchanges;

  TrafficSegment(
      TcpSegment segment,
      int connection,
      boolean isFromClient,
      String label,
      String text,
      List<Exchange> exchanges) {
    this.segment = segment;
    this.connection = connection;
    this.isFromClient = isFromClient;
    this.label = label;
    this.text = text;
    this.exchanges = exchanges;
  }

  public boolean isFromClient() {
    return isFromClient;
  }

  /** Returns the exchanges of which it has a part. */
  public List<Exchange> exchanges() {
    return exchanges;
  }

  /** Returns its requests or answers, short enough for a sentence. */
  public String brief() {
    return ShownText.shortened(text, ShownText.MAX_IN_SENTENCE);
  }

  @Override
  public String describe() {
    return label;
  }

  @Override
  public String payload() {
    return segment.payload();
  }

  @Override
  public String toString() {
    return segment.getClass().getSimpleName() + "[connection " + connection + ": " + text + "]";
  }
}
