package dev.faultline.workload;

import dev.faultline.random.RandomValues;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Draws keys {@code k1}, {@code k2}, … by popularity. */
final class KeyPicker {
  /**
   * With unlimited keys, the share of writes that use the newest key instead of a new one, so that
   * some compete for a key.
   */
  private static final double CONTENDING_SHARE = 0.25;

  /** Keeps the unlimited keys of the load after the faults apart from all earlier ones. */
  private static final long FIRST_AFTER_FAULTS = 1_000_000_000_000L;

  private final String[] names;

  /** The cumulative probability of each key, in (0, 1]. */
  private final double[] upTo;

  private final boolean isSequential;
  private final boolean isUnlimited;

  /** How many keys the writes of a sequential or unlimited workload have added. */
  private long added;

  KeyPicker(WorkloadSettings.Keys keys) {
    isUnlimited = keys.isUnlimited();
    isSequential = isUnlimited || keys.distribution() == WorkloadSettings.Popularity.SEQUENTIAL;
    names = new String[isUnlimited ? 1 : keys.count()];
    upTo = new double[names.length];
    double total = 0;
    for (int i = 0; i < names.length; i++) {
      names[i] = "k" + (i + 1);
      total +=
          switch (keys.distribution()) {
            case UNIFORM -> 1;
            case ZIPF, SEQUENTIAL -> 1.0 / (i + 1);
            case HOT -> i == 0 ? Math.max(1, names.length - 1) : 1;
          };
      upTo[i] = total;
    }
    for (int i = 0; i < names.length; i++) {
      upTo[i] /= total;
    }
  }

  String pick(long bits, boolean writes) {
    if (isSequential && writes && !(isUnlimited && RandomValues.unit(bits) < CONTENDING_SHARE)) {
      added++;
      return name(0);
    }
    return name(rank(bits));
  }

  /** Starts the sequence of added keys again. */
  void reset() {
    added = isUnlimited ? FIRST_AFTER_FAULTS : 0;
  }

  /** Returns the key of a rank; 0 is the most popular one. */
  private String name(int rank) {
    return isSequential ? "k" + (names.length + added - rank) : names[rank];
  }

  private int rank(long bits) {
    double share = RandomValues.unit(bits);
    // This guess is right for uniform keys, and saves the binary search.
    int guess = Math.min((int) (share * names.length), names.length - 1);
    if (share < upTo[guess] && (guess == 0 || upTo[guess - 1] <= share)) {
      return guess;
    }
    int found = Arrays.binarySearch(upTo, share);
    int place = found >= 0 ? found + 1 : -found - 1;
    return Math.min(place, names.length - 1);
  }

  /** Returns a key not chosen yet, ignoring popularity; empty if there is none. */
  Optional<String> pickOther(Set<String> chosen, long bits) {
    if (isUnlimited) {
      added++;
      return Optional.of(name(0));
    }
    if (chosen.size() >= names.length) {
      return Optional.empty();
    }
    int place = (int) Long.remainderUnsigned(bits, names.length);
    while (chosen.contains(name(place))) {
      place = (place + 1) % names.length;
    }
    return Optional.of(name(place));
  }
}
