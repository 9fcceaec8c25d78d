package dev.faultline.bisect;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The result of running the failing scenario on one revision. */
public sealed interface Outcome {
  /** Returns the text that is printed after the commit hash. */
  String describe();

  /** The run violates these checks. */
  record Fails(List<String> checks) implements Outcome {
    public Fails {
      checks = List.copyOf(checks);
    }

    @Override
    public String describe() {
      return "fails: " + String.join(", ", checks);
    }
  }

  /** The run violates no check. */
  record Passes() implements Outcome {
    @Override
    public String describe() {
      return "passes";
    }
  }

  /** The revision could not be tested. */
  record Skipped(String why) implements Outcome {
    @Override
    public String describe() {
      return "skipped: " + why;
    }
  }

  /**
   * Restricts the outcome to one check. A revision that violates only other checks is skipped,
   * because a run stops at its first violation.
   */
  default Outcome about(String check) {
    return this instanceof Fails(List<String> checks) && !checks.contains(check)
        ? new Skipped("breaks " + String.join(", ", checks) + " instead")
        : this;
  }

  /** Reads the result of {@code run --json}. */
  static Outcome of(String json) {
    try {
      JsonNode result = JsonMapper.shared().readTree(json);
      return switch (result.path("verdict").asString("")) {
        case "pass" -> new Passes();
        case "violation" -> new Fails(checks(result));
        case "undecided" -> new Skipped("undecided" + reasons(result));
        default -> new Skipped("its program prints no result");
      };
    } catch (JacksonException e) {
      return new Skipped("its program prints no result");
    }
  }

  private static List<String> checks(JsonNode result) {
    return result.path("violations").values().stream()
        .map(violation -> violation.path("check").asString(""))
        .toList();
  }

  private static String reasons(JsonNode result) {
    JsonNode impossible = result.path("schedule").path("impossible");
    if (impossible.isString()) {
      return " (" + impossible.asString() + ")";
    }
    JsonNode ofRun = result.path("undecided").path(0);
    if (ofRun.isString()) {
      return " (" + ofRun.asString() + ")";
    }
    String checks =
        result.path("checks").values().stream()
            .filter(check -> check.path("verdict").asString("").equals("undecided"))
            .map(check -> check.path("name").asString(""))
            .collect(Collectors.joining(", "));
    return checks.isEmpty() ? "" : " (" + checks + ")";
  }
}
