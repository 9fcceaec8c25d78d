package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.Books.Entry;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * @deprecated Use {@link StepExecutor}.
 */
@Deprecated
public final class Desk extends StepExecutor {
  public Desk(
      Context<?> context,
      Books books,
      StepRules rules,
      Collection<Countermeasure> countermeasures,
      Consumer<Entry> write) {
    super(context, books, rules, countermeasures, write);
  }
}
