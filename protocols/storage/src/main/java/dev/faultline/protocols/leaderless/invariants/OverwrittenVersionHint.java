package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.values.Durations;
import java.util.Comparator;
import java.util.Optional;

/** For violation messages: a version whose timestamp may explain why another one is missing. */
record OverwrittenVersionHint(Version winner, Version missing) {
  static Optional<OverwrittenVersionHint> in(Row row, Version missing) {
    return row.versions().stream()
        .max(Comparator.comparingLong(Version::timestamp))
        .filter(winner -> winner.timestamp() > missing.timestamp())
        .map(winner -> new OverwrittenVersionHint(winner, missing));
  }

  String clause() {
    long leadNanos = 1_000 * (winner.timestamp() - missing.timestamp());
    return "whose timestamp "
        + winner.timestamp()
        + "us is "
        + Durations.format(leadNanos)
        + " higher";
  }
}
