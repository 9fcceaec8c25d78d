package dev.faultline.scenario.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses paths into a tree, such as {@code faults[0].at}. */
public final class YamlPath {
  private static final Pattern STEP = Pattern.compile("([^.\\[\\]=]+)|\\[([0-9]{1,6})]");

  YamlPath() {}

  /** Splits a path into keys and indices, {@code faults, [0], at}; empty if it is malformed. */
  public static List<String> steps(String path) {
    List<String> steps = new ArrayList<>();
    Matcher matcher = STEP.matcher(path);
    int position = 0;
    while (position < path.length()) {
      boolean dot = path.charAt(position) == '.' && !steps.isEmpty();
      matcher.region(position + (dot ? 1 : 0), path.length());
      if (!matcher.lookingAt() || (dot == matcher.group().startsWith("[") && position > 0)) {
        return List.of();
      }
      steps.add(matcher.group());
      position = matcher.end();
    }
    return steps;
  }

  /** Returns the index in a step such as {@code [0]}. */
  public static int index(String step) {
    return Integer.parseInt(step.substring(1, step.length() - 1));
  }

  /** Returns how many leading steps spell the longest dotted key of a tree; 1 if none do. */
  public static int keyLength(List<String> steps, Tree tree) {
    int length = steps.size();
    while (length > 1
        && !(tree instanceof Tree.Mapping mapping
            && mapping.find(String.join(".", steps.subList(0, length))).isPresent())) {
      length--;
    }
    return length;
  }
}
