package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.isolation.VersionOrderAssumption;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of a {@link HistoryReader}, which changes only fresh copies. */
final class HistoryReaderOptions {
  static final String INITIAL = "--initial";
  static final String ASSUME = "--assume";
  static final String EXHAUSTIVE = "--exhaustive";
  static final String MAX_STEPS = "--max-steps";
  static final String SETTLE_TIME = "--settle-time";
  static final String INDEPENDENT = "--independent";
  static final String COMPLETIONS_ONLY = "--completions-only";
  static final String ORDER = "--order";
  static final String STRICT = "--strict";
  static final String JEPSEN_COMPATIBLE = "--jepsen-compatible";
  static final String TOTAL_AMOUNT = "--total-amount";
  static final String ACCOUNTS = "--accounts";
  static final String NEGATIVE_BALANCES = "--negative-balances";

  /** The names of the options that are set, without the format. */
  final Set<String> given = new LinkedHashSet<>();

  @Nullable HistoryFormat format;
  @Nullable Object initial;
  Set<VersionOrderAssumption> assumptions = Set.of();
  EventOrder order = EventOrder.LINES;
  long maxSteps;
  Duration settleTime = Duration.ZERO;
  OptionalLong totalAmount = OptionalLong.empty();
  Optional<Set<String>> accounts = Optional.empty();

  HistoryReaderOptions copy() {
    HistoryReaderOptions copy = new HistoryReaderOptions();
    copy.given.addAll(given);
    copy.format = format;
    copy.initial = initial;
    copy.assumptions = assumptions;
    copy.order = order;
    copy.maxSteps = maxSteps;
    copy.settleTime = settleTime;
    copy.totalAmount = totalAmount;
    copy.accounts = accounts;
    return copy;
  }

  boolean has(String option) {
    return given.contains(option);
  }

  /** Throws if an option of the bank workload is set. */
  void refuseThoseOfBank(String subject) {
    refuse(subject, TOTAL_AMOUNT, ACCOUNTS, NEGATIVE_BALANCES);
  }

  /** Throws if one of these options is set. */
  void refuse(String subject, String... options) {
    for (String option : options) {
      ParsedValueHelpers.require(!has(option), option + " has no effect on " + subject);
    }
  }
}
