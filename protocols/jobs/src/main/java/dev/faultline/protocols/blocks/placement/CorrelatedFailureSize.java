package dev.faultline.protocols.blocks.placement;

import dev.faultline.values.AsText;
import dev.faultline.values.Share;

/** How many data nodes fail at once in the figures of loss: a number, or a share of all. */
@AsText(
    what = "a number of data nodes such as 3, or a share such as 1%",
    pattern = "^([0-9]+|[0-9.]+ ?%)$",
    allowsNumbers = true)
public record CorrelatedFailureSize(int count, Share share) {
  public CorrelatedFailureSize {
    if (count < 0 || (count == 0) == share.isNone()) {
      throw new IllegalArgumentException("expected at least 1 data node, or a share above 0%");
    }
  }

  public static CorrelatedFailureSize parse(String text) {
    String trimmed = text.strip();
    if (trimmed.endsWith("%")) {
      return new CorrelatedFailureSize(0, Share.parse(trimmed));
    }
    if (!trimmed.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "expected a number of data nodes such as 3, or a share such as 1%, got '" + text + "'");
    }
    return new CorrelatedFailureSize(Integer.parseInt(trimmed), Share.NONE);
  }

  /** Returns the number of nodes; a share is rounded to the nearest, but is at least one. */
  public int of(int dataNodes) {
    return count > 0 ? count : (int) Math.max(1, Math.round(share.value() * dataNodes));
  }

  @Override
  public String toString() {
    return count > 0 ? Integer.toString(count) : share.toString();
  }
}
