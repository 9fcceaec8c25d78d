package dev.faultline.diagnostic;

import java.util.List;

/**
 * What the model of a real system covers. A question outside it gets no warning of its own, so
 * every run shows this statement.
 *
 * @param system with its version: {@code Kafka 4.3 and its Java clients}
 * @param notModelled the most important first; a run's summary has as many as fit on a line
 */
public record ModelScope(String system, List<String> modelled, List<String> notModelled) {
  /** A protocol that models a real system. */
  public interface Provider {
    ModelScope scope();
  }

  public ModelScope {
    modelled = List.copyOf(modelled);
    notModelled = List.copyOf(notModelled);
  }

  /** Returns the system and what is modelled of it, as a clause. */
  public String describeModelled() {
    return system + ": " + String.join("; ", modelled);
  }

  public String describeNotModelled() {
    return String.join("; ", notModelled);
  }

  /** Returns the first omissions and the number of the others, within a width if possible. */
  public String mainOmissions(int width) {
    for (int count = notModelled.size(); ; count--) {
      int others = notModelled.size() - count;
      String line =
          String.join("; ", notModelled.subList(0, count))
              + (others == 0 ? "" : "; " + others + " more");
      if (line.length() <= width || count == 1) {
        return line;
      }
    }
  }
}
