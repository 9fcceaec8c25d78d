package dev.faultline.family.services.importer.accounting;

/** What became of an item of the input. */
public sealed interface Disposition {

  /** The item contributes to the scenario. */
  record Imported() implements Disposition {}

  /** The scenario would be the same without the item. */
  record LeftOut(String reason) implements Disposition {}

  /** The scenario lacks the item, although it can change how the real system behaves. */
  record NotSimulated(String reason) implements Disposition {}
}
