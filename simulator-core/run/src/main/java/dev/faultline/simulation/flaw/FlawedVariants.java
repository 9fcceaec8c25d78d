package dev.faultline.simulation.flaw;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Evaluates the flawed variants of a rules class next to the correct rules, to find the flaws that
 * would change a run. A subclass of the rules overrides each rule that a variant breaks:
 *
 * <pre>{@code
 * protected boolean mayGrantVote(Optional<NodeId> votedFor, NodeId candidate) {
 *   return variants.compare(
 *       "mayGrantVote",
 *       super.mayGrantVote(votedFor, candidate),
 *       rules -> rules.mayGrantVote(votedFor, candidate));
 * }
 * }</pre>
 *
 * <p>The correct rule is called on {@code super}, so that the rules it calls are compared too. Only
 * variants that override a rule are evaluated, and only until they first differ in it. A rule with
 * side effects cannot be compared, so all of its variants {@linkplain #differAt may differ} once it
 * runs. A variant of a rule that is never compared may differ from the start.
 *
 * @param <R> the class of the rules
 */
public final class FlawedVariants<R> {
  private final Class<R> rules;
  private final SortedMap<String, R> variants;
  private final Consumer<String> differs;

  /** By rule name, the variants that override the rule and have always agreed; never iterated. */
  private final Map<String, SortedMap<String, R>> agreeing = new HashMap<>();

  /**
   * Compares the correct rules with their buggy subclasses (variants), given by flaw id.
   *
   * @param differs receives the id of each flaw whose variant decides differently
   */
  public FlawedVariants(Class<R> rules, SortedMap<String, R> variants, Consumer<String> differs) {
    this.rules = rules;
    this.variants = new TreeMap<>(variants);
    this.differs = differs;
  }

  /**
   * Reports each flaw that overrides a rule which is never compared as possibly changing the run.
   *
   * @param comparing the subclass of the rules that overrides each method that it compares
   */
  public FlawedVariants<R> comparedBy(Class<? extends R> comparing) {
    Set<String> compared = names(comparing);
    variants.forEach((flaw, variant) -> {
      if (!compared.containsAll(overridden(variant))) {
        differs.accept(flaw);
      }
    });
    return this;
  }

  /**
   * Reports the flaws whose version of a rule decides differently from the correct one.
   *
   * @param rule the name of the method that decides
   * @param evaluate evaluates the same rule on a buggy version
   * @return {@code correct}, the correct rule's decision
   */
  public <T> T compare(String rule, T correct, Function<R, T> evaluate) {
    SortedMap<String, R> open = agreeing.computeIfAbsent(rule, this::overriding);
    if (!open.isEmpty()) {
      open.entrySet().removeIf(variant -> differs(variant, correct, evaluate));
    }
    return correct;
  }

  private <T> boolean differs(Map.Entry<String, R> variant, T correct, Function<R, T> evaluate) {
    boolean differs = !Objects.equals(correct, evaluate.apply(variant.getValue()));
    if (differs) {
      this.differs.accept(variant.getKey());
    }
    return differs;
  }

  /** Reports all flaws that override a rule which has side effects, and so cannot be compared. */
  public void differAt(String rule) {
    SortedMap<String, R> open = agreeing.computeIfAbsent(rule, this::overriding);
    open.keySet().forEach(differs);
    open.clear();
  }

  /**
   * Returns the same comparison for a nested rules object, which one of the rules' methods returns.
   *
   * @param rule the name of the method that returns the nested rules
   * @param part the class of the nested rules
   * @param nested calls that method
   */
  public <S> FlawedVariants<S> of(String rule, Class<S> part, Function<R, S> nested) {
    SortedMap<String, S> parts = new TreeMap<>();
    overriding(rule).forEach((flaw, variant) -> parts.put(flaw, nested.apply(variant)));
    return new FlawedVariants<>(part, parts, differs);
  }

  private SortedMap<String, R> overriding(String rule) {
    SortedMap<String, R> overriding = new TreeMap<>(variants);
    overriding.values().removeIf(variant -> !overridden(variant).contains(rule));
    return overriding;
  }

  /** Returns the names of the rule methods that a buggy subclass overrides. */
  private Set<String> overridden(R variant) {
    Set<String> overridden = new TreeSet<>();
    for (Class<?> type = variant.getClass(); type != rules; type = type.getSuperclass()) {
      overridden.addAll(names(type));
    }
    return overridden;
  }

  private static Set<String> names(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> !method.isSynthetic() && !Modifier.isPrivate(method.getModifiers()))
        .map(Method::getName)
        .collect(Collectors.toSet());
  }
}
