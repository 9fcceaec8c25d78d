package dev.faultline.scenario.search;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A text that is compared regardless of case, punctuation, spaces and a final plural ending. */
final class NormalizedSearchText {
  private static final String ALPHANUMERIC = "[\\p{L}\\p{N}&&[^\\p{IsHan}]]+";
  private static final Pattern WORD = Pattern.compile("\\p{IsHan}+|" + ALPHANUMERIC);

  /** Chinese has no spaces, so a match may begin and end at any of its characters. */
  private static final Pattern TOKEN = Pattern.compile("\\p{IsHan}|" + ALPHANUMERIC);

  private final String text;
  private final List<String> tokens;
  private final String joined;

  NormalizedSearchText(String text) {
    // NFKC converts the full-width letters of Chinese input methods.
    this.text = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    this.tokens = TOKEN.matcher(this.text).results().map(MatchResult::group).toList();
    this.joined = String.join("", tokens);
  }

  List<String> words() {
    return WORD.matcher(text).results().map(MatchResult::group).toList();
  }

  boolean matches(NormalizedSearchText other) {
    return matches(other.joined);
  }

  private boolean matches(String other) {
    return joined.equals(other) || isPlural(joined, other) || isPlural(other, joined);
  }

  /** Returns whether consecutive tokens match: "lock" is in "file-lock", but not in "clock". */
  boolean contains(NormalizedSearchText part) {
    for (int start = 0; start < tokens.size(); start++) {
      StringBuilder span = new StringBuilder();
      for (int end = start; end < tokens.size() && span.length() < part.joined.length(); end++) {
        if (part.matches(span.append(tokens.get(end)).toString())) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isPlural(String plural, String singular) {
    if (singular.length() < 3 || !plural.endsWith("s") || plural.charAt(0) != singular.charAt(0)) {
      return false;
    }
    return plural.equals(singular + "s")
        || (plural.equals(singular + "es") && singular.matches(".*(ss|x|ch|sh)"))
        || (singular.endsWith("y")
            && plural.equals(singular.substring(0, singular.length() - 1) + "ies"));
  }
}
