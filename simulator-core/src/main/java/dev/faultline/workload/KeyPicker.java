package dev.faultline.workload;

import dev.faultline.random.Draws;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** Draws keys {@code k1}, {@code k2}, … by popularity. */
final class KeyPicker {
  private final String[] names;

  /** The cumulative probability of each key, in (0, 1]. */
  private final double[] upTo;

  KeyPicker(WorkloadSettings.Keys keys) {
    names = new String[keys.count()];
    upTo = new double[keys.count()];
    double total = 0;
    for (int i = 0; i < names.length; i++) {
      names[i] = "k" + (i + 1);
      total +=
          switch (keys.distribution()) {
            case UNIFORM -> 1;
            case ZIPF -> 1.0 / (i + 1);
          };
      upTo[i] = total;
    }
    for (int i = 0; i < names.length; i++) {
      upTo[i] /= total;
    }
  }

  String pick(long bits) {
    double share = Draws.unit(bits);
    // This guess is right for uniform keys, and saves the binary search.
    int guess = Math.min((int) (share * names.length), names.length - 1);
    if (share < upTo[guess] && (guess == 0 || upTo[guess - 1] <= share)) {
      return names[guess];
    }
    int found = Arrays.binarySearch(upTo, share);
    int place = found >= 0 ? found + 1 : -found - 1;
    return names[Math.min(place, names.length - 1)];
  }

  /** Returns a key not chosen yet, ignoring popularity; empty if there is none. */
  Optional<String> pickOther(Set<String> chosen, long bits) {
    if (chosen.size() >= names.length) {
      return Optional.empty();
    }
    int place = (int) Long.remainderUnsigned(bits, names.length);
    while (chosen.contains(names[place])) {
      place = (place + 1) % names.length;
    }
    return Optional.of(names[place]);
  }
}
