package dev.faultline.family.programs.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the messages in one direction of a Redis connection, in RESP2 or RESP3. */
final class RedisMessageReader {
  /** The rest of a longer string or line is ignored. */
  private static final int MAX_KEPT = 1_000;

  private static final Pattern LENGTH = Pattern.compile("-1|\\d{1,10}");

  /**
   * A value that is no aggregate.
   *
   * @param type its first byte, and {@code _} for each kind of null
   * @param start at most its first {@link #MAX_KEPT} bytes
   */
  record Scalar(char type, String start, long length) {
    boolean isError() {
      return type == '-' || type == '!';
    }
  }

  /**
   * A command or a reply.
   *
   * @param scalars the first of its values, without their nesting
   */
  record Message(char type, List<Scalar> scalars, boolean hasMore) {
    boolean isAggregate() {
      return "*~>%".indexOf(type) >= 0;
    }

    boolean isError() {
      return !isAggregate() && scalars.getFirst().isError();
    }
  }

  private final Predicate<Message> listener;
  private final StringBuilder kept = new StringBuilder();
  private final List<Scalar> scalars = new ArrayList<>();
  private char messageType;
  private boolean hasMore;

  /** The values that the message still lacks, in all of its aggregates; 0 between messages. */
  private long missingValues;

  private char stringType;
  private long stringLength;

  /** The bytes that the current string still lacks, with its line end; 0 outside a string. */
  private long missingBytes;

  /**
   * @param listener returns false if the stream cannot be decoded from there on
   */
  RedisMessageReader(Predicate<Message> listener) {
    this.listener = listener;
  }

  /** Returns false if the stream cannot be decoded. */
  boolean read(String bytes) {
    for (int at = 0; at < bytes.length(); ) {
      boolean isInString = missingBytes > 0;
      int lineEnd = isInString ? -1 : bytes.indexOf('\n', at);
      int end =
          isInString
              ? (int) Math.min(bytes.length(), at + missingBytes)
              : lineEnd < 0 ? bytes.length() : lineEnd + 1;
      kept.append(bytes, at, Math.min(end, at + MAX_KEPT - kept.length()));
      missingBytes -= isInString ? end - at : 0;
      at = end;
      if (isInString ? missingBytes == 0 && !endString() : lineEnd >= 0 && !endLine()) {
        return false;
      }
    }
    return true;
  }

  private boolean endLine() {
    char type = kept.charAt(0);
    String line = kept.substring(1).strip();
    kept.setLength(0);
    if (missingValues == 0) {
      missingValues = 1;
      messageType = (type == '$' || type == '*') && line.equals("-1") ? '_' : type;
    }
    return switch (type) {
      case '+', '-', ':', '_', '#', ',', '(' -> endValue(new Scalar(type, line, line.length()));
      case '$', '!', '=', '*', '~', '>', '%' ->
          LENGTH.matcher(line).matches() && begin(type, Long.parseLong(line));
      default -> false;
    };
  }

  private boolean begin(char type, long length) {
    if (length < 0) {
      return endValue(new Scalar('_', "", 0));
    }
    if (type == '$' || type == '!' || type == '=') {
      stringType = type;
      stringLength = length;
      missingBytes = length + 2;
      return true;
    }
    missingValues += type == '%' ? 2 * length : length;
    return endValue();
  }

  private boolean endString() {
    String start = kept.substring(0, (int) Math.min(stringLength, kept.length()));
    kept.setLength(0);
    return endValue(new Scalar(stringType, start, stringLength));
  }

  private boolean endValue(Scalar scalar) {
    if (scalars.size() < Transcript.MAX_LINES) {
      scalars.add(scalar);
    } else {
      hasMore = true;
    }
    return endValue();
  }

  private boolean endValue() {
    if (--missingValues > 0) {
      return true;
    }
    Message message = new Message(messageType, List.copyOf(scalars), hasMore);
    scalars.clear();
    hasMore = false;
    return listener.test(message);
  }
}
