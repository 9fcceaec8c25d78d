package dev.faultline.cli.shard;

import dev.faultline.campaign.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of several contiguous slices of a command's work. Their sizes differ by at most one.
 *
 * @param index from 1 to {@code count}
 */
public record WorkShard(int index, int count) {
  private static final int MAX_COUNT = 10_000;
  private static final Pattern TEXT = Pattern.compile(" *([0-9]{1,9}) */ *([0-9]{1,9}) *");

  public WorkShard {
    if (count < 1 || count > MAX_COUNT) {
      throw new IllegalArgumentException("expected 1 to " + MAX_COUNT + " shards, got " + count);
    }
    if (index < 1 || index > count) {
      String last = count + "/" + count;
      throw new IllegalArgumentException(
          "expected a shard from 1/" + count + " to " + last + ", got " + index + "/" + count);
    }
  }

  /** Parses a text such as {@code 3/16}. */
  static WorkShard parse(String text) {
    Matcher numbers = TEXT.matcher(text);
    if (!numbers.matches()) {
      throw new IllegalArgumentException("expected a shard such as 3/16, got '" + text + "'");
    }
    return new WorkShard(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
  }

  /** Returns this shard's seeds; empty if the shards before it have taken them all. */
  public Optional<Seeds> slice(Seeds all) {
    long from = start(index, all.count());
    long size = start(index + 1, all.count()) - from;
    return size == 0 ? Optional.empty() : Optional.of(new Seeds(all.first() + from, size));
  }

  /** Returns this shard's elements. */
  public <T> List<T> slice(List<T> all) {
    return all.subList((int) start(index, all.size()), (int) start(index + 1, all.size()));
  }

  private long start(int shard, long total) {
    return (shard - 1) * (total / count) + Math.min(shard - 1, total % count);
  }

  @Override
  public String toString() {
    return index + "/" + count;
  }
}
