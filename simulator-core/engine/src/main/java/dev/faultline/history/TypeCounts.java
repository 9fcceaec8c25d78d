package dev.faultline.history;

import java.util.Map;

/** How often the facts and messages that gates name occurred in a run, by type. */
public record TypeCounts(Map<String, Long> facts, Map<String, Long> messages) {
  public static final TypeCounts NONE = new TypeCounts(Map.of(), Map.of());

  public TypeCounts {
    facts = Map.copyOf(facts);
    messages = Map.copyOf(messages);
  }
}
