package dev.faultline.diagnostic;

import java.util.List;

/**
 * What a protocol covers of the real systems that it stands for.
 *
 * @param system with its version: {@code Kafka 4.3 and its Java clients}
 * @param notModelled the most important first; a run's summary has as many as fit on a line
 */
public record ModelScope(String system, List<String> modelled, List<String> notModelled) {
  /** A protocol that declares its scope. */
  public interface Provider {
    ModelScope scope();
  }

  /**
   * A protocol that models no single product. Its runs do not show the whole scope: a diagnostic
   * names an omission if the scenario meets it.
   */
  public interface General extends Provider {}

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
