package dev.faultline.histories.syntax;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;

/** The characters of the input. It counts lines, and bounds the length of entries and the heap. */
public final class CharacterSource extends Reader {
  static final int END = -1;

  private static final int BUFFER_LENGTH = 1 << 16;

  private final Reader reader;
  private final char[] buffer;
  private int position;
  private int limit;
  private long bufferOffset;
  private long entryOffset;
  private long line = 1;

  /** Reads the bytes of a file. */
  public CharacterSource(InputStream file) throws IOException {
    reader = new HistoryFileDecoder(file);
    buffer = new char[BUFFER_LENGTH];
  }

  CharacterSource(String text, long line) {
    this.line = line;
    reader = Reader.nullReader();
    buffer = text.toCharArray();
    limit = buffer.length;
  }

  /** Skips white space and returns the text that follows, as far as it is buffered. */
  public String preview() {
    while (Character.isWhitespace(peek())) {
      next();
    }
    return new String(buffer, position, limit - position);
  }

  /** Returns the line of the next character. */
  public long line() {
    return line;
  }

  void startEntry() {
    entryOffset = bufferOffset + position;
  }

  int peek() {
    return position < limit || fill() ? buffer[position] : END;
  }

  int next() {
    if (position == limit && !fill()) {
      return END;
    }
    char next = buffer[position++];
    if (next < ' ' || next == HistoryFileDecoder.UNDECODABLE) {
      passSpecial(next);
    }
    return next;
  }

  private void passSpecial(char special) {
    if (special == '\n' || (special == '\r' && peek() != '\n')) {
      line++;
    } else if (special == HistoryFileDecoder.UNDECODABLE) {
      throw new MalformedLineException(line, "expected text in UTF-8");
    }
  }

  /** Returns the text up to the next CR or LF, and consumes that character too. */
  String restOfLine() {
    StringBuilder text = new StringBuilder();
    for (int c = next(); c != END && c != '\n' && c != '\r'; c = next()) {
      text.append((char) c);
    }
    return text.toString();
  }

  private boolean fill() {
    bufferOffset += limit;
    position = 0;
    limit = 0;
    if (bufferOffset - entryOffset > HistoryInputLimits.ENTRY_LENGTH) {
      throw new MalformedLineException(
          line, "expected an entry of at most " + HistoryInputLimits.ENTRY_LENGTH + " characters");
    }
    if (bufferOffset > BUFFER_LENGTH && HistoryInputLimits.isHeapShort()) {
      throw new MalformedLineException(line, HistoryInputLimits.heapTooSmall());
    }
    try {
      // A pipe or gzip may deliver less than the preview needs.
      int count = reader.read(buffer);
      while (count > 0) {
        limit += count;
        count = reader.read(buffer, limit, buffer.length - limit);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return limit > 0;
  }

  @Override
  public int read(char[] target, int offset, int length) {
    int count = peek() == END ? END : Math.min(length, limit - position);
    for (int i = 0; i < count; i++) {
      target[offset + i] = (char) next();
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
