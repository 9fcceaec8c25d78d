package dev.faultline.histories.syntax;

import java.io.PushbackReader;

/**
 * The input of the EDN parser. It bounds nesting and the length of tokens, which the parser does
 * not. It also turns keywords into strings, which are cheaper to parse, and likewise vars such as
 * {@code #'user/f}, which Clojure prints but does not read as EDN. Only single characters can be
 * read.
 */
final class EdnInput extends PushbackReader {
  private static final int NONE = -2;

  private final CharacterSource text;

  /** The current token, with room for two quotes. */
  private final char[] token = new char[HistoryInputLimits.TOKEN_LENGTH + 2];

  private int position;
  private int limit;
  private int unread = NONE;
  private int depth;
  private boolean inString;
  private boolean escaped;

  EdnInput(CharacterSource text) {
    super(nullReader());
    this.text = text;
  }

  /** Skips white space and comments, and returns the next character without consuming it. */
  int peekToken() {
    int next = read();
    while (next == ',' || Character.isWhitespace(next)) {
      next = read();
    }
    unread(next);
    return next;
  }

  /** Consumes the next token if it is {@code #_}, and returns whether it was. */
  boolean skipDiscardMark() {
    boolean found = peekToken() == '#' && position < limit && token[position] == '_';
    if (found) {
      unread = NONE;
      position++;
    }
    return found;
  }

  @Override
  public int read() {
    if (unread != NONE) {
      int next = unread;
      unread = NONE;
      return next;
    }
    return position < limit ? token[position++] : advance(text.next());
  }

  private int advance(int next) {
    if (escaped || next == '\\') {
      escaped = !escaped;
    } else if (next == '"') {
      inString = !inString;
    } else if (!inString) {
      return isDelimiter(next) ? delimiter(next) : startToken((char) next);
    }
    return next;
  }

  private int delimiter(int next) {
    switch (next) {
      case '(', '[', '{' ->
          ParsedValueHelpers.require(
              ++depth <= HistoryInputLimits.NESTING, HistoryInputLimits.TOO_DEEP);
      case ')', ']', '}' -> depth--;
      case 0 -> throw new IllegalArgumentException("expected text, got a zero byte");
      case ';' -> {
        text.restOfLine();
        return '\n';
      }
      default -> {}
    }
    return next;
  }

  private char startToken(char first) {
    position = 1;
    limit = 1;
    token[limit++] = first;
    while (!isDelimiter(text.peek())) {
      ParsedValueHelpers.require(
          limit <= HistoryInputLimits.TOKEN_LENGTH,
          "expected a number or name of at most "
              + HistoryInputLimits.TOKEN_LENGTH
              + " characters");
      token[limit++] = (char) text.next();
    }
    if (first == ':' && limit > 2) {
      quoteFrom(1);
    } else if (isVar() || isQualifiedSymbol()) {
      quoteFrom(0);
    }
    return token[position++];
  }

  private boolean isVar() {
    return limit > 3 && token[1] == '#' && token[2] == '\'';
  }

  /** Includes the names of hidden classes, such as {@code A$$Lambda/0x1f}, which are not EDN. */
  private boolean isQualifiedSymbol() {
    return Character.isLetter(token[1]) && String.valueOf(token, 1, limit - 1).contains("/");
  }

  private void quoteFrom(int start) {
    position = start;
    token[start] = '"';
    token[limit++] = '"';
  }

  private static boolean isDelimiter(int c) {
    return switch (c) {
      case '(', ')', '[', ']', '{', '}', ',', ';', '"', '\\' -> true;
      default -> c <= ' ';
    };
  }

  @Override
  public void unread(int character) {
    unread = character;
  }
}
