package dev.faultline.values;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a real system writes values of one type, such as Flink's {@code 10 min}. A {@link
 * PropertySection} accepts it beside the syntax of scenarios.
 *
 * @param pattern matches a whole value; it also goes into the JSON schema
 * @param translation gives the same value in the syntax of scenarios
 */
public record RealSystemValueSyntax(Pattern pattern, Function<MatchResult, String> translation) {
  /** Returns the translation of a text, if it has this syntax. */
  public Optional<String> translate(String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.matches() ? Optional.of(translation.apply(matcher)) : Optional.empty();
  }
}
