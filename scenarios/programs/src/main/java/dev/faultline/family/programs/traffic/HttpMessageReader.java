package dev.faultline.family.programs.traffic;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the messages in one direction of an HTTP/1 connection (RFC 9112), and skips bodies. */
final class HttpMessageReader {
  /** The rest of a longer line is ignored. */
  private static final int MAX_LINE = 16_384;

  private static final Pattern CONTENT_LENGTH = Pattern.compile("content-length:\\s*(\\d{1,18})");
  private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,15})\\s*(?:;.*)?");

  /** What follows a header section. */
  enum Body {
    NONE,
    /** As long as the headers say, and otherwise empty. */
    DECLARED,
    /** As long as the headers say, and otherwise the rest of the stream. */
    DECLARED_OR_REST,
    /** The stream is not HTTP from here on. */
    UNKNOWN
  }

  interface Listener {
    Body startLine(String line);

    /** Called for bytes of the latest message that follow its start line. */
    void continued();
  }

  private enum State {
    START_LINE,
    HEADERS,
    CHUNK_SIZE,
    TRAILERS,
    FAILED
  }

  private final Listener listener;
  private final StringBuilder line = new StringBuilder();
  private State state = State.START_LINE;
  private Body body = Body.NONE;
  private long contentLength;
  private boolean isChunked;
  private long toSkip;

  HttpMessageReader(Listener listener) {
    this.listener = listener;
  }

  /** Returns false if the stream is not HTTP. */
  boolean read(String bytes) {
    int at = 0;
    while (at < bytes.length() && state != State.FAILED) {
      if (toSkip > 0 || state != State.START_LINE) {
        listener.continued();
      }
      if (toSkip > 0) {
        int skipped = (int) Math.min(toSkip, bytes.length() - at);
        toSkip -= skipped;
        at += skipped;
        continue;
      }
      int newline = bytes.indexOf('\n', at);
      int end = newline < 0 ? bytes.length() : newline + 1;
      line.append(bytes, at, Math.min(end, at + MAX_LINE - line.length()));
      at = end;
      if (newline >= 0) {
        state = after(line.toString().strip());
        line.setLength(0);
      }
    }
    return state != State.FAILED;
  }

  private State after(String text) {
    return switch (state) {
      case START_LINE -> text.isEmpty() ? state : afterStartLine(text);
      case HEADERS -> text.isEmpty() ? afterHeaders() : afterHeader(text.toLowerCase(Locale.ROOT));
      // An empty line ends the previous chunk.
      case CHUNK_SIZE -> text.isEmpty() ? state : afterChunkSize(text);
      case TRAILERS -> text.isEmpty() ? State.START_LINE : state;
      case FAILED -> state;
    };
  }

  private State afterStartLine(String text) {
    body = listener.startLine(text);
    contentLength = body == Body.DECLARED_OR_REST ? Long.MAX_VALUE : 0;
    isChunked = false;
    return body == Body.UNKNOWN ? State.FAILED : State.HEADERS;
  }

  private State afterHeader(String header) {
    Matcher length = CONTENT_LENGTH.matcher(header);
    if (length.matches()) {
      contentLength = Long.parseLong(length.group(1));
    }
    isChunked |= header.startsWith("transfer-encoding:") && header.endsWith("chunked");
    return State.HEADERS;
  }

  private State afterHeaders() {
    if (body == Body.NONE) {
      return State.START_LINE;
    }
    toSkip = isChunked ? 0 : contentLength;
    return isChunked ? State.CHUNK_SIZE : State.START_LINE;
  }

  private State afterChunkSize(String text) {
    Matcher size = CHUNK_SIZE.matcher(text);
    if (!size.matches()) {
      return State.FAILED;
    }
    toSkip = Long.parseLong(size.group(1), 16);
    return toSkip == 0 ? State.TRAILERS : State.CHUNK_SIZE;
  }
}
