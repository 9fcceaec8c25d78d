package dev.faultline.simulation.external;

import dev.faultline.node.Context;
import dev.faultline.node.NodeFailureException;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.values.Require;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports the log lines of an external process, and the facts that the patterns of the setting
 * {@code facts} find in them.
 */
public final class LogLineFactExtractor {
  /** The pattern whose lines say that a node leads. Its first group, if any, is the term. */
  public static final String LEADER = "leader";

  public static final String FOLLOWER = "follower";

  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  record BecameLeader(long term) implements Leadership {}

  record BecameFollower() implements Following {}

  record Logged(String name) implements ScenarioDefinedFact {
    @Override
    public String describe() {
      return "reported " + name;
    }
  }

  private final Context<?> context;
  private final String failureName;
  private final SortedMap<String, Pattern> patterns = new TreeMap<>();

  /**
   * @param failureName the violation for a term that is no number
   */
  public LogLineFactExtractor(
      Context<?> context, Map<String, String> facts, boolean canLead, String failureName) {
    this.context = context;
    this.failureName = failureName;
    facts.forEach((name, pattern) -> patterns.put(name, Pattern.compile(pattern)));
    if (!canLead) {
      patterns.remove(LEADER);
      patterns.remove(FOLLOWER);
    }
  }

  /** Validates the setting. */
  public static void check(Map<String, String> facts) {
    facts.forEach((name, pattern) -> {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "facts: expected a name of letters, digits, - and _, got '" + name + "'");
      }
      Require.regularExpression("facts." + name, pattern);
    });
  }

  /** Returns the names by which triggers know the facts. */
  public static Stream<String> factNames(Map<String, String> facts) {
    return facts.keySet().stream()
        .map(name ->
            switch (name) {
              case LEADER -> BecameLeader.class.getSimpleName();
              case FOLLOWER -> BecameFollower.class.getSimpleName();
              default -> name;
            });
  }

  public void report(String line) {
    context.report(new LogLine(line));
    patterns.forEach((name, pattern) -> {
      Matcher match = pattern.matcher(line);
      if (match.find()) {
        context.report(fact(name, match));
      }
    });
  }

  private Fact fact(String name, Matcher match) {
    return switch (name) {
      case LEADER ->
          new BecameLeader(
              match.groupCount() == 0
                  ? 0
                  : term(Objects.requireNonNullElse(match.group(1), ""), failureName));
      case FOLLOWER -> new BecameFollower();
      default -> new Logged(name);
    };
  }

  static long term(String text, String failureName) {
    try {
      return text.startsWith("0x") || text.startsWith("0X")
          ? Long.parseLong(text.substring(2), 16)
          : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new NodeFailureException(
          failureName,
          "logged a line in which the first group of facts.leader is '"
              + text
              + "'; expected a term such as 7 or 0x1f, so write other groups as (?:...)",
          "");
    }
  }
}
