package dev.faultline.family.programs.traffic;

/** Finds the messages in one direction of a PostgreSQL connection. */
final class PostgresMessageReader {
  /** The rest of a longer message is ignored. */
  static final int MAX_MESSAGE = 1 << 20;

  /** The type that is reported for the messages of the start-up, which have none. */
  static final char UNTYPED = 0;

  interface Listener {
    /** Returns false if the stream cannot be decoded from here on. */
    boolean message(char type, PostgresFields fields);
  }

  private final Listener listener;
  private final StringBuilder header = new StringBuilder();
  private final StringBuilder body = new StringBuilder();
  private int headerSize = 5;
  private char type;
  private int missing;

  PostgresMessageReader(Listener listener) {
    this.listener = listener;
  }

  /** Sets whether the following messages begin with a type. */
  void expectTypes(boolean isTyped) {
    headerSize = isTyped ? 5 : 4;
  }

  /** Returns false if the stream cannot be decoded. */
  boolean read(String bytes) {
    int at = 0;
    while (at < bytes.length()) {
      if (header.length() < headerSize) {
        header.append(bytes.charAt(at++));
        if (header.length() == headerSize && !readHeader()) {
          return false;
        }
      } else {
        int length = Math.min(missing, bytes.length() - at);
        body.append(bytes, at, at + Math.min(length, MAX_MESSAGE - body.length()));
        at += length;
        missing -= length;
      }
      if (header.length() == headerSize && missing == 0 && !deliver()) {
        return false;
      }
    }
    return true;
  }

  private boolean readHeader() {
    PostgresFields fields = new PostgresFields(header.toString());
    type = headerSize == 5 ? fields.code() : UNTYPED;
    int length = fields.int32();
    missing = length - 4;
    return length >= 4 && (headerSize == 4 || Character.isLetterOrDigit(type));
  }

  private boolean deliver() {
    PostgresFields fields = new PostgresFields(body.toString());
    header.setLength(0);
    body.setLength(0);
    return listener.message(type, fields);
  }
}
