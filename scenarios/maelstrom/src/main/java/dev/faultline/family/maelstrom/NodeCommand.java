package dev.faultline.family.maelstrom;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The program of a node and its arguments, as {@code --bin} gives them. */
record NodeCommand(List<String> words) {
  static final String SETTING = "system.config.command";

  /** A part of a word: text in single or double quotes, an escaped character, or plain text. */
  private static final Pattern PART =
      Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\\\(.)|([^\\s'\"\\\\]+)");

  private static final int MAX_NAME_LENGTH = 60;

  /** Takes the text as the path of a file if there is one, and otherwise splits it into words. */
  static NodeCommand of(String text, List<String> arguments) {
    List<String> words = new ArrayList<>(exists(text) ? List.of(text) : split(text.strip()));
    if (words.isEmpty() || words.getFirst().isEmpty()) {
      throw OptionValues.expected(MaelstromOption.BIN, "the program of a node", text);
    }
    words.addAll(arguments);
    return new NodeCommand(words);
  }

  /** Returns a text that {@link #of} splits into these words. */
  String text() {
    return words.stream()
        .map(word -> word.matches("[^\\s'\"\\\\]+") ? word : "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  private static List<String> split(String text) {
    List<String> words = new ArrayList<>();
    Matcher part = PART.matcher(text);
    int position = 0;
    while (position < text.length()) {
      if (Character.isWhitespace(text.charAt(position))) {
        position++;
        continue;
      }
      StringBuilder word = new StringBuilder();
      while (position < text.length() && !Character.isWhitespace(text.charAt(position))) {
        if (!part.region(position, text.length()).lookingAt()) {
          throw OptionValues.expected(
              MaelstromOption.BIN, "an existing file, or a command whose quotes are closed", text);
        }
        word.append(matchedGroup(part));
        position = part.end();
      }
      words.add(word.toString());
    }
    return words;
  }

  private static String matchedGroup(Matcher part) {
    int group = 1;
    while (part.start(group) < 0) {
      group++;
    }
    return part.group(group);
  }

  private static boolean exists(String word) {
    try {
      return !word.isEmpty() && Files.exists(Path.of(word));
    } catch (InvalidPathException notAPath) {
      return false;
    }
  }

  /**
   * Returns a name for the results: that of the script of an interpreter, or else the program's.
   */
  String name() {
    String program = words.getFirst();
    boolean isLocal = exists(program) && !Path.of(program).isAbsolute();
    String file =
        words.stream().skip(1).filter(word -> !isLocal && exists(word)).findFirst().orElse(program);
    String name =
        file.replaceFirst("(?s).*/", "")
            .replaceFirst("\\.[A-Za-z]+$", "")
            .replaceAll("[^A-Za-z0-9_.]+", "-")
            .replaceAll("^[^A-Za-z0-9]+|[^A-Za-z0-9]+$", "");
    return name.isEmpty() ? "node" : name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
  }
}
