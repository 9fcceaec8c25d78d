package dev.faultline.histories.syntax;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Streams Jepsen's text logs: process, type, function, value, and an error after a tab. */
public final class JepsenTextLogReader {
  private static final String PREFIX = "(INFO\\s++jepsen\\.util\\s++-\\s++)?";

  /** The function is a keyword, but that of a composed nemesis may be any value. */
  private static final Pattern LINE =
      Pattern.compile(
          PREFIX
              + "(?<process>\\S++)\\s++:(?<type>\\S++)\\s++(:(?<f>\\S++)|[^\\t]++)"
              + "\\s++(?<value>[^\\t]++)(\\t(?<error>.*))?",
          Pattern.DOTALL);

  /** The start of a line that is meant as an event, even if it is malformed. */
  private static final Pattern EVENT_START =
      Pattern.compile(
          PREFIX
              + "(\\d++(\\t|\\s++:|\\s++(invoke|ok|fail|info)\\s|$)|(\\S++\\s++)?:(invoke|ok|fail|info)\\s)");

  private JepsenTextLogReader() {}

  /** Reads all entries, or throws a {@link MalformedLineException}. */
  public static void read(CharacterSource text, HistoryEntrySink sink) {
    EdnEntryReader edn = new EdnEntryReader();
    boolean inError = false;
    while (text.peek() != CharacterSource.END) {
      long line = text.line();
      String content = text.restOfLine().strip();
      // Jepsen prints an error unescaped, so its message may continue on further lines.
      boolean continuesError = inError && !EVENT_START.matcher(content).lookingAt();
      if (!content.isEmpty() && !continuesError) {
        Map<String, @Nullable Object> entry = entry(content, line, edn);
        inError = entry.get("error") != null;
        sink.accept(entry, line);
        text.startEntry();
      }
    }
  }

  private static Map<String, @Nullable Object> entry(
      String content, long line, EdnEntryReader edn) {
    Matcher columns = LINE.matcher(content);
    if (!columns.matches()) {
      throw new MalformedLineException(
          line,
          "expected process, type, function and value, as in '3 :invoke :write 1', got "
              + ParsedValueHelpers.show(content));
    }
    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put("process", edn.parse(columns.group("process"), line));
    entry.put("type", columns.group("type"));
    entry.put("f", columns.group("f"));
    if (entry.get("process") instanceof Long) {
      entry.put("value", edn.parse(columns.group("value"), line));
    }
    entry.put("error", columns.group("error"));
    return entry;
  }
}
