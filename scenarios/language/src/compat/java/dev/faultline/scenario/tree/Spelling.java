package dev.faultline.scenario.tree;

/**
 * @deprecated Use {@link SpellingSuggester}.
 */
@Deprecated
public final class Spelling extends SpellingSuggester {
  private Spelling() {}
}
