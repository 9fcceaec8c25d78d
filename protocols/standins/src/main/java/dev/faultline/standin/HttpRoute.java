package dev.faultline.standin;

import dev.faultline.standin.support.ConfigurationError;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of the script of {@link Http}: {@code METHOD PATH STATUS [OPTION=VALUE ...] [BODY]}.
 *
 * @param chance the probability that the route takes a request that it matches
 * @param delay the time between the effect and the response
 */
record HttpRoute(
    String method,
    Pattern path,
    int status,
    double chance,
    Duration delay,
    boolean hasEffect,
    String body) {
  private static final Pattern LINE =
      Pattern.compile(
          "([A-Z]+) +(/\\S*) +([2-5]\\d\\d)((?: +[a-z]+=\\S*)*)(?:\\s+(.*))?", Pattern.DOTALL);
  private static final Pattern OPTION =
      Pattern.compile(
          "chance=(?<percent>100|\\d{1,2}(\\.\\d+)?)%|delay=(?<delay>\\d{1,9})(?<unit>ms|s)"
              + "|effect=(?<effect>true|false)");

  static HttpRoute parse(String line) {
    Matcher parts = LINE.matcher(line.strip());
    if (!parts.matches()) {
      throw new ConfigurationError(
          "expected a route 'METHOD /PATH STATUS [OPTION=VALUE ...] [BODY]', got '" + line + "'");
    }
    String method = parts.group(1);
    int status = Integer.parseInt(parts.group(3));
    double chance = 1;
    Duration delay = Duration.ZERO;
    boolean hasEffect = status < 300 && !method.matches("GET|HEAD|OPTIONS");
    for (String text : parts.group(4).split(" +")) {
      if (text.isEmpty()) {
        continue;
      }
      Matcher option = OPTION.matcher(text);
      if (!option.matches()) {
        throw new ConfigurationError(
            "expected an option such as chance=5%, delay=200ms or effect=true, got '" + text + "'");
      } else if (option.group("percent") != null) {
        chance = Double.parseDouble(option.group("percent")) / 100;
      } else if (option.group("delay") != null) {
        long count = Long.parseLong(option.group("delay"));
        delay = Duration.ofMillis(option.group("unit").equals("s") ? 1000 * count : count);
      } else {
        hasEffect = Boolean.parseBoolean(option.group("effect"));
      }
    }
    if (parts.group(2).contains("?")) {
      throw new ConfigurationError("a route's path must have no query, got '" + line + "'");
    }
    Pattern path = Pattern.compile(Pattern.quote(parts.group(2)).replace("*", "\\E[^/]*\\Q"));
    String body = parts.group(5) == null ? "" : parts.group(5);
    return new HttpRoute(method, path, status, chance, delay, hasEffect, body);
  }

  /** Returns whether the status asks the client to repeat its request. */
  boolean isTransient() {
    return status >= 500 || status == 408 || status == 409 || status == 425 || status == 429;
  }

  boolean matches(String requestMethod, String requestPath) {
    return method.equals(requestMethod) && path.matcher(requestPath).matches();
  }
}
