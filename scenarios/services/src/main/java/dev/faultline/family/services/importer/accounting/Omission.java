package dev.faultline.family.services.importer.accounting;

/**
 * A part of the input that the scenario lacks, and that can change a result.
 *
 * @param item a short name, which each run of the scenario shows
 * @param remark the reason or the consequence; may be empty
 */
public record Omission(String item, String remark) {}
