package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tokens of a statement or of a part of one. Unquoted words are in lower case. */
record Tokens(List<String> list) {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<blank>\\s++|--[^\\n]*+|/\\*.*?\\*/)"
              + "|[xX]?'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"|\\$\\$.*?\\$\\$"
              + "|(?<word>[\\p{L}_][\\p{L}\\d_$]*+)"
              + "|\\$\\d++|(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?"
              + "|::|[<>!]=|<>|\\|\\||!?~\\*?|->>?|=>|.",
          Pattern.DOTALL);

  /** Returns the statements of a script, without comments and empty statements. */
  static List<Tokens> statementsOf(String script) {
    List<Tokens> statements = new ArrayList<>();
    List<String> current = new ArrayList<>();
    for (Matcher token = TOKEN.matcher(script + "\n;"); token.find(); ) {
      if (token.group("word") != null) {
        current.add(token.group().toLowerCase(Locale.ROOT));
      } else if (token.group().equals(";")) {
        if (!current.isEmpty()) {
          statements.add(new Tokens(List.copyOf(current)));
        }
        current.clear();
      } else if (token.group("blank") == null) {
        current.add(token.group());
      }
    }
    return statements;
  }

  int size() {
    return list.size();
  }

  /** Returns a token, or the empty string beyond either end. */
  String get(int index) {
    return index >= 0 && index < size() ? list.get(index) : "";
  }

  Tokens between(int from, int to) {
    return new Tokens(list.subList(Math.min(from, to), to));
  }

  Tokens from(int index) {
    return between(index, size());
  }

  boolean hasAt(int index, String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!get(index + i).equals(words[i])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the first index from {@code start} on at which the words stand outside of parentheses.
   * Without one, it returns the index of the enclosing parenthesis' end, or else the size.
   */
  int find(int start, String... words) {
    int depth = 0;
    for (int i = start; i < size(); i++) {
      if (depth == 0 && (hasAt(i, words) || hasAt(i, ")"))) {
        return i;
      }
      depth += nesting(i);
    }
    return size();
  }

  /** Returns the index of the parenthesis that closes the one at an index. */
  int closing(int opening) {
    return find(opening + 1, ")");
  }

  /** Returns the index of the last parenthesis before an index that is still open there, or -1. */
  int opening(int index) {
    int start = index - 1;
    for (int depth = 0; start >= 0 && (depth > 0 || !hasAt(start, "(")); start--) {
      depth -= nesting(start);
    }
    return start;
  }

  /** Returns the parts between the commas that stand outside of parentheses. */
  List<Tokens> items() {
    List<Tokens> items = new ArrayList<>();
    for (int start = 0; start < size(); start = find(start, ",") + 1) {
      items.add(between(start, find(start, ",")));
    }
    return items;
  }

  /** Returns a copy that has other tokens in place of a range. */
  Tokens replace(int from, int to, List<String> others) {
    List<String> copy = new ArrayList<>(between(0, from).list());
    copy.addAll(others);
    copy.addAll(from(to).list());
    return new Tokens(copy);
  }

  private int nesting(int index) {
    return switch (get(index)) {
      case "(", "[" -> 1;
      case ")", "]" -> -1;
      default -> 0;
    };
  }

  @Override
  public String toString() {
    return String.join(" ", list);
  }
}
