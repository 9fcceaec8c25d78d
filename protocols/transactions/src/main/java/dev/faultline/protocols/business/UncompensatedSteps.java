package dev.faultline.protocols.business;

import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Executions of steps whose resources were not returned, with their totals and descriptions. */
record UncompensatedSteps(List<Effect> all) {
  /** An execution of a step that took a resource from the balance {@code shelf}. */
  record Effect(Step step, String shelf, long time, boolean unmatched) {
    Amount amount() {
      return step.take().orElseThrow();
    }
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  /** Returns the effects that took from a customer. */
  UncompensatedSteps charges() {
    return ofSteps(Step::charges);
  }

  private UncompensatedSteps ofSteps(Predicate<Step> selected) {
    return new UncompensatedSteps(
        all.stream().filter(effect -> selected.test(effect.step())).toList());
  }

  long total() {
    return all.stream().mapToLong(effect -> effect.amount().count()).sum();
  }

  long owners() {
    return all.stream().map(effect -> effect.step().ownerOf(effect.shelf())).distinct().count();
  }

  /** Returns the total of each resource, such as {@code 240 money and 8 points}. */
  String amounts() {
    Map<String, Long> totals = new LinkedHashMap<>();
    all.forEach(effect -> totals.merge(effect.amount().what(), effect.amount().count(), Long::sum));
    return totals.entrySet().stream()
        .map(each -> NumberFormats.count(each.getValue()) + " " + each.getKey())
        .collect(Collectors.joining(" and "));
  }

  /** Returns a phrase such as {@code charge keeps 240 money of 8 customers} for each step. */
  String bySteps(Plan plan) {
    List<String> phrases = new ArrayList<>();
    for (Step step : plan.steps()) {
      UncompensatedSteps own = ofSteps(step::equals);
      if (!own.isEmpty()) {
        String owner = step.of().orElse(Owner.ITEM).name().toLowerCase(Locale.ROOT);
        phrases.add(
            step.name()
                + " keeps "
                + own.amounts()
                + " of "
                + NumberFormats.count(own.owners(), owner));
      }
    }
    return String.join("; ", phrases);
  }
}
