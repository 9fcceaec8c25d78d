package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.LogLine;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports a node's log lines, and the facts that the scenario's patterns find in them. */
final class LogFacts {

  record BecameLeader(long term) implements Leadership {}

  record BecameFollower() implements Following {}

  record Logged(String name) implements Fact {}

  private final Context<?> context;
  private final SortedMap<String, Pattern> patterns = new TreeMap<>();

  LogFacts(Context<?> context, ProgramConfig config) {
    this.context = context;
    config.facts().forEach((name, pattern) -> patterns.put(name, Pattern.compile(pattern)));
  }

  void report(String line) {
    context.report(new LogLine(line));
    patterns.forEach((name, pattern) -> {
      Matcher match = pattern.matcher(line);
      if (match.find()) {
        context.report(fact(name, match));
      }
    });
  }

  private static Fact fact(String name, Matcher match) {
    return switch (name) {
      case "leader" -> new BecameLeader(match.groupCount() == 0 ? 0 : Long.decode(match.group(1)));
      case "follower" -> new BecameFollower();
      default -> new Logged(name);
    };
  }
}
