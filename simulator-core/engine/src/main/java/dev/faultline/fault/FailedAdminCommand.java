package dev.faultline.fault;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An admin command of a scenario that did not complete, so its change may not have been tested.
 *
 * @param command its label: {@code remove n3}
 * @param outcome {@code refused} or {@code given up}
 * @param reason why the system refused it
 */
public record FailedAdminCommand(String command, String outcome, Optional<String> reason) {
  static final String REFUSED = "refused";
  static final String GIVEN_UP = "given up";

  /** Returns those among the faults of a run. A repeated command counts if it never completed. */
  public static List<FailedAdminCommand> among(List<FaultSpan> faults) {
    Map<String, Optional<FailedAdminCommand>> byId = new LinkedHashMap<>();
    for (FaultSpan fault : faults) {
      if (fault.skipped().isEmpty()) {
        byId.merge(
            FaultRule.idOf(fault.id()),
            fault.failedCommand(),
            (first, later) -> later.isEmpty() ? later : first);
      }
    }
    return byId.values().stream().flatMap(Optional::stream).toList();
  }

  /** Returns how it ended, and what to change. */
  String withRemedy() {
    return "it was "
        + outcome
        + reason.map(why -> " (" + why + ")").orElse("")
        + (outcome.equals(REFUSED) ? "; change the command" : "; raise its 'for', or 'duration'");
  }

  /** Returns the command with this label, unless it has completed. */
  static Optional<FailedAdminCommand> of(String command, FaultEnd end) {
    return switch (end.kind()) {
      case COMPLETED -> Optional.empty();
      case REFUSED ->
          Optional.of(new FailedAdminCommand(command, REFUSED, Optional.of(end.detail())));
      case GIVEN_UP -> Optional.of(new FailedAdminCommand(command, GIVEN_UP, Optional.empty()));
    };
  }
}
