package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.UnknownWordException;
import java.util.List;
import java.util.Locale;

/** The names that nginx, Envoy and HAProxy have for balancing policies, for error messages. */
public final class OtherSystemsPolicyNames {
  /**
   * @param spellings a pattern for the names, in lower case and with only letters and digits
   * @param advice follows the name of the policy
   */
  private record Counterpart(String spellings, String policy, String advice) {}

  private static final String HASHED_KEY = ", which hashes a lookup's key or else the client";

  private static final List<Counterpart> COUNTERPARTS =
      List.of(
          new Counterpart(
              "(weighted)?leastconn(ection)?s?|leastoutstandingrequests", "least-requests", ""),
          new Counterpart("(weighted)?leastrequest", "p2c", ", as in Envoy, or 'least-requests'"),
          new Counterpart(
              "roundrobin|staticrr|w?rr",
              "weighted-round-robin",
              ", as in nginx, Envoy and HAProxy, or 'round-robin'"),
          new Counterpart("randomtwo(leastconn)?", "random-two", ""),
          new Counterpart("random2|poweroftwo(choices)?", "p2c", ""),
          new Counterpart(
              "leasttime.*", "peak-ewma", ", which also compares latency and active requests"),
          new Counterpart(
              "ringhash|ketama|consistent(hash(ing)?)?|hash.*consistent", "ring", HASHED_KEY),
          new Counterpart(
              "iphash|source|uri|urlparam.*|hdr.*|hash.*|mapbased",
              "modulo",
              HASHED_KEY + ", or 'ring' for consistent hashing"),
          new Counterpart("sticky(cookie|sessions?)|cookie|sticktable", "sticky", ""));

  private OtherSystemsPolicyNames() {}

  /**
   * Returns the error for a policy that is not among the known ones.
   *
   * @param advice is shown if the name is neither a misspelling nor that of another system
   */
  public static UnknownWordException unknown(
      String where, PolicyName name, List<String> known, String advice) {
    String word = name.word();
    String plain = word.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    return COUNTERPARTS.stream()
        .filter(each -> plain.matches(each.spellings()) && known.contains(each.policy()))
        .findFirst()
        .map(each ->
            UnknownWordException.withMessage(
                where + ": there is no policy '" + word + "'",
                word,
                List.of(),
                "did you mean '" + each.policy() + "'" + each.advice() + "?"))
        .orElseGet(() -> new UnknownWordException(where, word, known, advice));
  }
}
